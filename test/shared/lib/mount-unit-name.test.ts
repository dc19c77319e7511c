// systemd's own spelling, held against systemd-escape where this machine has it.
import { execFileSync } from 'node:child_process';
import { accessSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { mountPointOf, mountUnitName } from '../../../shared/lib/mount-unit-name.ts';

// As `systemd-escape --path --suffix=mount` of systemd 252 answers.
test.each([
  ['/', '-.mount'],
  ['/bricks/b1', 'bricks-b1.mount'],
  ['/srv/gluster-bricks/disk_1', 'srv-gluster\\x2dbricks-disk_1.mount'],
  ['/.hidden/a.b:c', '\\x2ehidden-a.b:c.mount'],
  ['/a/.b+c@d', 'a-.b\\x2bc\\x40d.mount'],
  ['/mnt/Größe 1', 'mnt-Gr\\xc3\\xb6\\xc3\\x9fe\\x201.mount'],
])('%s is mounted by %s', (mountPoint, name) => {
  expect(mountUnitName(mountPoint)).toBe(name);
  expect(mountPointOf(name)).toBe(mountPoint);
});

const program = '/usr/bin/systemd-escape';

function isThere(): boolean {
  try {
    accessSync(program);
    return true;
  } catch {
    return false;
  }
}

test.skipIf(!isThere())('any path is spelled as systemd-escape spells it', async () => {
  const name = fc
    .string({ unit: 'binary', minLength: 1, maxLength: 12 })
    .map((text) => text.replaceAll(/[\0/\n]/g, '-'))
    .filter((text) => text !== '.' && text !== '..' && Buffer.from(text).toString() === text);
  const paths = await fc.sample(
    fc.array(name, { minLength: 1, maxLength: 4 }).map((names) => `/${names.join('/')}`),
    { numRuns: 300, seed: 7 },
  );
  const answer = execFileSync(program, ['--path', '--suffix=mount', '--', ...paths], { encoding: 'utf8' });
  const units = answer.trim().split(' ');
  expect(paths.map(mountUnitName)).toEqual(units);
  expect(units.map(mountPointOf)).toEqual(paths);
});
