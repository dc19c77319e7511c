// Real shells read each word as the value that it was written for.
import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { shellWord } from '../../../shared/lib/shell-word.ts';

const letters = [...Array.from({ length: 170 }, (_, at) => String.fromCharCode(at + 1)), '\u2028', '😀'];
const values = [
  '',
  '-a\nb',
  ...letters.flatMap((letter) => [`${letter}1`, `a${letter}${letter}b`, `\`${letter}7`]),
];

test.each(['/bin/sh', '/bin/bash'])('%s reads every character', (shell) => {
  const script = `printf '%s\\0' ${values.map(shellWord).join(' ')}`;
  expect(script).not.toMatch(/[\p{C}`<]| {2}/u);
  const output = execFileSync(shell, ['-c', script], {
    env: { PATH: '/missing' },
    encoding: 'utf8',
    stdio: ['ignore'],
  });
  expect(output.split('\0').slice(0, -1)).toEqual(values);
});

test.each([
  ['gluster1:/bricks/b1', 'gluster1:/bricks/b1'],
  ['geo@far::films', 'geo@far::films'],
  ['/mnt/team files', "'/mnt/team files'"],
  ['https://[fd00::1]:7480', "'https://[fd00::1]:7480'"],
  ['/mnt/etc.', "'/mnt/etc.'"],
])('%s is written as %s', (value, word) => {
  expect(shellWord(value)).toBe(word);
});
