// What does not need a package to be built; test/lab/installation/packages.test.ts builds, installs and removes them.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { missingForBuild } from '../../../packaging/packages/debhelper.ts';
import { version } from '../../../shared/lib/version.ts';

const root = join(import.meta.dirname, '../../..');
const read = (path: string) => readFileSync(join(root, path), 'utf8');

test('a processor that there are no packages for is named, and nothing is built', () => {
  const { status, stderr } = spawnSync(
    process.execPath,
    [join(root, 'packaging/packages/main.ts'), 'amd64', 'sparc'],
    { encoding: 'utf8' },
  );
  expect([status, stderr]).toEqual([1, 'There are packages for amd64 and arm64, and none for sparc.\n']);
});

test('a key that cannot sign is refused before the build', () => {
  const { status, stderr } = spawnSync(
    process.execPath,
    [join(root, 'packaging/packages/main.ts'), '--sign', 'none'],
    {
      encoding: 'utf8',
      env: { ...process.env, GNUPGHOME: '/dev/null' },
    },
  );
  expect([status, stderr]).toEqual([
    1,
    expect.stringContaining(missingForBuild() ?? 'cannot sign with "none"'),
  ]);
  expect(stderr).not.toContain('building');
});

test('missing programs are named with the command that installs them', () => {
  expect(missingForBuild(import.meta.dirname)).toMatch(/: apt install dpkg-dev make man-db$/);
});

test('the changelogs begin with the versions that are packed', () => {
  const { dependencies, devDependencies } = JSON.parse(read('package.json'));
  expect(read('packaging/debian/mortar/changelog')).toMatch(`mortar (${version})`);
  const runtime = read('packaging/debian/runtime/changelog');
  expect(runtime.startsWith(`mortar-runtime (${devDependencies.node}`)).toBe(true);
  expect(runtime).toContain(`better-sqlite3 ${dependencies['better-sqlite3']}`);
  expect(runtime).toContain(`koffi ${devDependencies.koffi}`);
});
