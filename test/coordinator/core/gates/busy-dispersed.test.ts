// All bricks of a dispersed set have lingering marks. The agents report whether these files are only busy.
import { expect, test } from 'vitest';
import { bricksOf } from '../../../../coordinator/core/cluster/cluster.ts';
import { unhealed, whyHealsPending } from '../../../../coordinator/core/gates/heal-backlog.ts';
import { closedGrowthGates } from '../../../../coordinator/core/gates/volume-gates.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { present } from '../../../../shared/lib/assert.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { alikeServers, buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { bricks } from '../../../support/reports/section-changes.ts';

function viewWith(third: Partial<Brick>, others: Partial<Brick> = { isOnlyBusy: true, busyHash: 'a' }) {
  const change = (report: Report): Report => {
    const marks = { pendingHeals: 3, lingeringHeals: 3, ...(report.server === 'gluster3' ? third : others) };
    return { ...report, sections: { ...report.sections, ...bricks(marks)(report.sections) } };
  };
  const servers = alikeServers(3, { b1: {} });
  const places = Object.keys(servers).map((name) => `${name}:b1/vol1-1`);
  const vol1 = { kind: 'disperse' as const, members: 3, redundancy: 1, bricks: places };
  const cluster = viewCluster(buildState({ servers, volumes: { vol1 } }, { change }), morning);
  return { cluster, volume: present(cluster.volumes[0], 'vol1') };
}

test.each<[string, Partial<Brick>, unknown, boolean]>([
  ['only busy files', { isOnlyBusy: true, busyHash: 'a' }, null, true],
  [
    'other busy files',
    { isOnlyBusy: true, busyHash: 'b' },
    expect.stringContaining('have pending heals'),
    false,
  ],
  ['an outdated file', { isOnlyBusy: false }, expect.stringContaining('has pending heals'), false],
  ['unreadable files', { isOnlyBusy: null }, expect.stringContaining('may have pending heals'), false],
  ['no writes', { pendingHeals: 0, lingeringHeals: 0 }, expect.stringContaining('have pending heals'), false],
  ['a report without these counts', {}, null, false],
])('the heals of a set whose third brick has %s', (_, third, why, isHealed) => {
  const { volume } = viewWith(third);
  expect(whyHealsPending(volume, bricksOf(volume))).toEqual(why);
  expect(unhealed('disperse', bricksOf(volume)).length === 0).toBe(isHealed);
});

test.each([false, null])('with a dead member, the answer %s of the others is ignored', (isOnlyBusy) => {
  const { volume } = viewWith({}, { isOnlyBusy });
  expect(whyHealsPending(volume, bricksOf(volume).slice(0, 2))).toBeNull();
});

test('an expansion waits only for a possible split-brain with uneven marks', () => {
  const source = { pendingHeals: 9, lingeringHeals: 9, isOnlyBusy: false };
  expect(closedGrowthGates(viewWith(source, source))).toEqual([]);
  expect(closedGrowthGates(viewWith({ isOnlyBusy: true }, source))).toEqual([]);
  expect(closedGrowthGates(viewWith({ isOnlyBusy: false }, source))).toHaveLength(1);
});
