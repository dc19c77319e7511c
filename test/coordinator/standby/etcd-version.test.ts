// The versions that no release of Debian has. members/real-etcd.test.ts runs the others.
import { expect, test } from 'vitest';
import { flagsOf, isUsable, parseEtcdVersion } from '../../../coordinator/standby/etcd-version.ts';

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
