// The versions that no release of Debian has. members/real-etcd.test.ts runs the others.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import {
  flagsOf,
  isUsable,
  parseEtcdVersion,
  writeUpgradeCheck,
} from '../../../coordinator/standby/etcd-version.ts';

test('the usable versions are those of the range', () => {
  const versions = [
    '2.4.30',
    '3.3.25',
    '3.4.22',
    '3.4.23',
    '3.5.5',
    '3.5.6',
    '3.6.0-rc.1',
    '3.7.1',
    '4.4.30',
  ];
  expect(versions.filter((each) => isUsable(parseEtcdVersion(each)))).toEqual([
    '3.4.23',
    '3.5.6',
    '3.6.0-rc.1',
  ]);
});

test('from 3.6 on, no flag is experimental', () => {
  const flags = (version: string) => Object.keys(flagsOf(parseEtcdVersion(version)));
  expect(flags('3.5.16')).toEqual(['experimental-peer-skip-client-san-verification']);
  for (const version of ['3.6.4', '3.7.1'])
    expect(flags(version)).toEqual(['peer-skip-client-san-verification']);
});

test.each([
  ['3.6.4 3.6.5', '3.6.4 3.6.5'],
  ['3.4.23 3.5.16 3.6.4 3.6.4', '3.4.23 3.5.16'],
  ['3.4.23 3.6.4', '3.4.23'],
  ['3.5.9 3.7.0', '3.5.9'],
  ['3.5.25 3.6.4 3.5.26 3.6.4 3.7.0', '3.5.25 3.5.26 3.6.4 3.7.0'],
  ['3.6.4 3.5.16 3.6.4', '3.6.4 3.6.4'],
  ['3.5.16 broken 3.6.4', '3.5.16 broken'],
  ['3.6.4 3.5.26 3.6.4', '3.5.26 3.6.4', 'with data of an unknown version'],
])('of the versions %s, installed in turn, %s start', async (installed, started, data = '') => {
  const directory = mkdtempSync(join(tmpdir(), 'mortar etcd-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  if (data) mkdirSync(join(directory, 'etcd/member'), { recursive: true });
  const binary = join(directory, 'program');
  const [shell = '', check = ''] = await writeUpgradeCheck(directory);
  const starts = installed.split(' ').filter((version) => {
    const line = version === 'broken' ? '' : `etcd Version: ${version}`;
    writeFileSync(binary, `#!/bin/sh\n[ "$1" = --version ] && echo "${line}" || echo "$1"`, { mode: 0o755 });
    const { stdout, stderr, status } = spawnSync(shell, [check, binary, '--name=a b'], { encoding: 'utf8' });
    expect(stderr).toMatch(status === 0 ? /^$/ : `etcd ${version} is not started`);
    return stdout === '--name=a b\n';
  });
  expect(starts.join(' ')).toBe(started);
});
