// The addresses between which the firewall must admit GlusterFS.
import { expect, test } from 'vitest';
import { storageAddresses } from '../../../agent/observe/used-hosts.ts';
import type { Sections } from '../../../shared/model/report/report.ts';
import { morning, seenValue } from '../../support/clusters/cluster-builder.ts';
import { stateInLayout } from '../../support/clusters/network-layouts.ts';
import { seenAt } from '../../support/reports/seen-at.ts';

test.each([
  ['own names', ['10.0.0.1'], ['10.0.0.2', '10.0.0.9']],
  ['storage names', ['192.168.7.1'], ['192.168.7.2']],
  ['IPv6 addresses', ['fd00::1'], ['fd00::2']],
] as const)('with %s, and a declared host in the management network', (layout, own, peers) => {
  const { sections } = [...stateInLayout(layout, { count: 2 }).servers.values()][0]!.report;
  const web = { name: 'web', addresses: ['10.0.0.9'], error: null, isLocal: false, isLoopback: false };
  const names = seenAt(morning)([...seenValue(sections.names), web]);
  expect(storageAddresses({ ...sections, names } as Sections)).toEqual({ own, peers });
});
