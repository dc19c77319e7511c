// What several servers say alike is kept once; what differs, and whose report it is, stays as it was said.
import { expect, test } from 'vitest';
import { createInterning, internBeat } from '../../../coordinator/loop/intern-reports.ts';
import { present } from '../../../shared/lib/assert.ts';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import type { Gluster } from '../../../shared/model/report/gluster.ts';
import type { NameResolution } from '../../../shared/model/report/network.ts';
import type { Beat, Report } from '../../../shared/model/report/report.ts';
import { alikeServers, buildState, seenValue } from '../../support/clusters/cluster-builder.ts';
import { sampleBeat } from '../../support/reports/sample-report.ts';

/** The reports of a healthy cluster, each made from bytes of its own, as they come over the bus. */
function reports(): Report[] {
  const { servers } = buildState({
    servers: alikeServers(3, { b1: { sizeGiB: 100, freePercent: 50 } }),
    volumes: {
      films: { kind: 'distribute', bricks: ['gluster1:b1/films'] },
      home: { kind: 'distribute', bricks: ['gluster2:b1/home'] },
    },
  });
  return [...servers.values()].map(({ report }) => structuredClone(report));
}

function glusterOf({ sections }: Report): Gluster {
  return seenValue(sections.gluster);
}

test('volumes that all servers tell alike are one value, and each report says what it said', () => {
  const share = createInterning();
  const shared = reports().map((report) => share(report));
  expect(shared).toEqual(reports());
  expect(new Set(shared.map((report) => glusterOf(report).volumes)).size).toBe(1);
});

test('volumes that differ share their bricks only if these are equal', () => {
  const share = createInterning();
  const all = reports();
  const filmsOf = (report: Report) => present(glusterOf(report).volumes[0], 'films');
  for (const [at, report] of all.entries()) filmsOf(report).version = at;
  filmsOf(present(all[2], 'a report')).bricks = [];
  const shared = all.map((report) => filmsOf(share(report)));
  expect(shared).toEqual(all.map(filmsOf));
  expect(shared[1]?.bricks).toBe(shared[0]?.bricks);
});

test('names that servers resolve alike are one value, and a different address stays', () => {
  const share = createInterning();
  const all = reports();
  const resolve = (name: string, address: string): NameResolution => ({
    name,
    addresses: [address],
    error: null,
    isLocal: false,
    isLoopback: false,
  });
  const [first, second] = ['10.0.0.2', '10.9.9.9'].map((address, at) => {
    const report = present(all[at], 'a report');
    const value = [resolve('gluster1', '10.0.0.1'), resolve('gluster2', address)];
    const names = { kind: 'seen' as const, seenAt: report.sentAt, value };
    return seenValue(share({ ...report, sections: { ...report.sections, names } }).sections.names);
  });
  expect(second?.[0]).toBe(first?.[0]);
  expect([first?.[1]?.addresses, second?.[1]?.addresses]).toEqual([['10.0.0.2'], ['10.9.9.9']]);
});

test('what a server repeats is one value, and what has changed in its next report counts', () => {
  const share = createInterning();
  const [first, second] = [reports()[0], reports()[0]];
  if (first === undefined || second === undefined) throw new Error('too few servers');
  glusterOf(second).opVersion += 1;
  const before = share(first);
  const after = share(second, before);
  expect(after).toEqual(second);
  expect(seenValue(after.sections.names)).toBe(seenValue(before.sections.names));
  expect(glusterOf(after)).not.toBe(glusterOf(before));
});

test('a volume that one server tells differently is its own, and the others are shared anyway', () => {
  const share = createInterning();
  const [first, second] = reports();
  if (first === undefined || second === undefined) throw new Error('too few servers');
  const [changed] = glusterOf(second).volumes;
  if (changed === undefined) throw new Error('no volume');
  changed.version = 99;
  const before = glusterOf(share(first)).volumes;
  const after = glusterOf(share(second)).volumes;
  expect(after[0]).toEqual(changed);
  expect(after[0]).not.toEqual(before[0]);
  expect(after.slice(1).every((volume, at) => volume === before[at + 1])).toBe(true);
});

test('what a beat repeats is kept as it is, and what is new in it counts', () => {
  const disk = (mountPoint: string, freeBytes: number) => ({
    ...{ mountPoint: `/bricks/${mountPoint}` as AbsolutePath, freeBytes, inodesFree: 1 },
  });
  const beat = (sequence: number, ...filesystems: Beat['filesystems']): Beat => ({
    ...sampleBeat('gluster1'),
    ...{ sequence, sentAt: 1_000 * sequence, filesystems },
  });
  const first = beat(1, disk('b1', 5), disk('b2', 5));
  const [same, moved, more] = [
    beat(2, disk('b1', 5), disk('b2', 5)),
    beat(3, disk('b1', 5), disk('b2', 4)),
    beat(4, disk('b0', 5), disk('b1', 5), disk('b2', 5)),
  ].map((next) => {
    const shared = internBeat(next, first);
    expect(shared).toEqual(next);
    return shared;
  });
  expect(same?.filesystems).toBe(first.filesystems);
  expect(moved?.filesystems[0]).toBe(first.filesystems[0]);
  expect(more?.filesystems).toHaveLength(3);
});
