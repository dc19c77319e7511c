// Lines outside of the block that would give a declared name another address, and the difference that people are shown.
import { expect, test } from 'vitest';
import { describeDifference } from '../../../../agent/privileged/configuration/describe-difference.ts';
import { splitHosts } from '../../../../agent/privileged/configuration/hosts-block.ts';
import { findConflicts } from '../../../../agent/privileged/configuration/hosts-file.ts';
import { entries, two } from './make-bundle.ts';

function conflicts(text: string, hosts = two): string[] {
  const table = splitHosts(text);
  if (table.kind === 'refused') throw new Error(table.sentence);
  return findConflicts(table, hosts).map(
    ({ line, name, address, declared }) => `${line}: ${name} is ${address}, not ${declared}`,
  );
}

const block = '# BEGIN mortar\n10.9.9.9 alpha\n# END mortar\n';

test.each([
  ['names that are not ours', '127.0.0.1 localhost\n10.0.0.9 web alpha2\n', []],
  ['our own line once more', '10.0.0.1 alpha gluster1\n', []],
  ['a comment', '# 10.0.0.9 alpha\n10.0.0.9 web # alpha\n', []],
  ['what is inside of the block', block, []],
  ['what is no address', 'alpha beta\n300.0.0.1 alpha\n', []],
  [
    'the name on the loopback, as Debian writes it',
    '127.0.0.1 localhost\n127.0.1.1\tbeta.lab beta\n',
    ['2: beta is 127.0.1.1, not 10.0.0.2'],
  ],
  [
    'an alias that is another machine’s address',
    `${block}\n10.0.0.2 beta gluster1`,
    ['5: gluster1 is 10.0.0.2, not 10.0.0.1'],
  ],
  ['before the block', `10.0.0.7 alpha\n${block}`, ['1: alpha is 10.0.0.7, not 10.0.0.1']],
  ['in capitals, with line ends of Windows', '10.0.0.7\tALPHA\r\n', ['1: alpha is 10.0.0.7, not 10.0.0.1']],
  ['of another family', 'fd00::7 alpha\n', ['1: alpha is fd00::7, not 10.0.0.1']],
  ['twice in one line', '10.0.0.7 alpha alpha\n', ['1: alpha is 10.0.0.7, not 10.0.0.1']],
])('%s', (_, text, expected) => {
  expect(conflicts(text)).toEqual(expected);
});

test('one address of IPv6 in two ways is no conflict', () => {
  expect(conflicts('fd00:0:0::1 alpha\n', entries('fd00::1 alpha'))).toEqual([]);
});

test('at most as many as a person reads', () => {
  expect(conflicts('10.0.0.7 alpha\n'.repeat(500))).toHaveLength(50);
});

test.each([
  ['nothing', 'a\nb\n', 'a\nb\n', []],
  ['a line that is missing', 'a\nb\n', 'a\n', ['- b']],
  ['a line that is another', 'a\nb\n', 'a\nc\n', ['- b', '+ c']],
  ['a line twice', 'a\n', 'a\na\n', ['+ a']],
  ['all of it', 'a\n', '', ['- a']],
  ['the order', 'a\nb\n', 'b\na\n', ['the same lines in another order']],
  ['line ends', 'a\n', 'a\r\n', ['- a', '+ a?']],
  ['characters that could move the cursor', '', 'a\u001b[2J\n', ['+ a?[2J']],
])('the difference: %s', (_, wanted, found, expected) => {
  expect(describeDifference(wanted, found)).toEqual(expected);
});

test('a difference of many lines is cut, and says so', () => {
  const lines = Array.from({ length: 30 }, (_, index) => `${index}\n`).join('');
  const difference = describeDifference(lines, '');
  expect(difference).toHaveLength(21);
  expect(difference.at(-1)).toBe('and 10 more lines');
});
