// The caches of the core must not keep replaced reports in memory, not even through the last report of an offline server.

import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { membersAmong } from '../../../coordinator/core/cluster/members.ts';
import { plansFor } from '../../../coordinator/core/cluster/plan-index.ts';
import { proposePlan } from '../../../coordinator/core/plans/propose-plan.ts';
import { reconcile } from '../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import type { PlanId } from '../../../shared/model/names.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { alikeServers, buildState, morning, seenValue } from '../../support/clusters/cluster-builder.ts';
import { declare } from '../../support/clusters/declare.ts';
import { emptyLiveState } from '../../support/clusters/empty-live-state.ts';
import { planFor, third, withDeadDisk } from '../../support/plans/replacement-cases.ts';
import { beatOf } from '../../support/reports/beat-of.ts';

const volumeOn = (name: string) => ({
  kind: 'distribute' as const,
  options: { 'auth.allow': 'web' },
  bricks: [1, 2, 3, 4].map((server) => `gluster${server}:b1/${name}`),
});
const cluster = {
  servers: alikeServers(4, { b1: { freePercent: 10 }, b2: {} }),
  volumes: { films: volumeOn('films'), home: volumeOn('home') },
};

/** Changes several parts of `report`, each at other turns, so that old and new values meet. */
function change({ sections }: Report, turn: number): void {
  const { volumes, peers } = seenValue(sections.gluster);
  for (const [at, volume] of volumes.entries()) volume.version = Math.floor((turn + 8 * at) / 16);
  for (const peer of peers) peer.isConnected = turn % 7 > 0;
  for (const brick of seenValue(sections.bricks)) brick.isUp = turn % 11 > 0;
  if (turn % 3 === 0) seenValue(sections.names).pop();
  if (turn % 13 === 0) peers.pop();
  if (turn % 5 === 0) seenValue(sections.slots).pop();
}

test.each([
  ['all servers are online', Infinity],
  ['one server goes offline', 20],
])('old reports are freed while %s', async (_, offlineFrom) => {
  const declared = declare({ gluster1: '10.0.0.1', gluster2: '10.0.0.2', gluster3: '10.0.0.3' });
  const live = emptyLiveState({ declaration: { cluster: declared, changedAt: morning } });
  const early: WeakRef<object>[] = [];
  for (let turn = 0; turn < 400; turn += 1) {
    const now = morning + 1_000 * turn;
    const built = [...buildState(cluster, { now }).servers.values()][turn % 4]!;
    if (built.name === 'gluster1' && turn >= offlineFrom) continue;
    const report = { ...structuredClone(built.report), sequence: 2 * turn + 1 };
    change(report, turn);
    live.takeReport(report, now);
    live.takeBeat(beatOf(report), now);
    live.adopt(reconcile(live.view(), now));
    expect(viewCluster(live.view(), now).slots).not.toHaveLength(0);
    const { gluster, names, bricks, slots } = live.view().servers.get(report.server)!.report.sections;
    const parts = [seen(gluster), seen(names), seen(bricks), seen(slots), ...seenValue(gluster).volumes];
    if (turn >= 150 && turn < 250) early.push(...parts.map((part) => new WeakRef(part!)));
  }
  await setImmediate();
  collectGarbage();
  expect(early.filter((part) => part.deref() !== undefined).length).toBe(0);
  // Keeps the state in memory until here.
  expect(live.view().servers.size).toBe(4);
});

test('an old plan keeps no later ones in memory', async () => {
  const state = buildState(withDeadDisk);
  const plan = planFor(withDeadDisk, third);
  const { volume } = viewCluster(state, morning).volumes[0]!;
  const oldest = proposePlan(plan);
  const plans = new Map([[plan.id, oldest]]);
  const later = Array.from({ length: 10 }, (_, at) => {
    const record = proposePlan({ ...plan, id: `later-${at}` as PlanId });
    plans.set(record.plan.id, record);
    expect(plansFor({ ...state, plans: new Map(plans) }, volume).length).toBe(2);
    plans.delete([...plans.keys()][0]!);
    return new WeakRef(record);
  });
  await setImmediate();
  collectGarbage();
  expect(later[4]?.deref()).toBeUndefined();
  expect(oldest.plan).toBe(plan);
});

test('the list of members stays the same object while no glusterd has news', () => {
  const state = buildState(cluster);
  const [before, after] = [0, 1].map((ms) => membersAmong(viewCluster(state, morning + ms).servers));
  expect(after).toBe(before);
});

function collectGarbage(): void {
  setFlagsFromString('--expose-gc');
  const gc = runInNewContext('gc');
  setFlagsFromString('--no-expose-gc');
  gc();
}
