// The automatic restarts of crashed processes, as one activation after the other decides them.
import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { dayMs } from '../../../../shared/lib/time.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  morning,
  type PolicyChange,
} from '../../../support/clusters/cluster-builder.ts';
import { bricksOn } from '../../../support/plans/replacement-cases.ts';

const spec = {
  servers: alikeServers(3, { b1: {} }),
  volumes: {
    vol1: { kind: 'replicate' as const, members: 3, bricks: [1, 2, 3].map((n) => `gluster${n}:b1/vol1`) },
  },
};
const crashed = { isUp: false, fatalSignal: 11 };
const daemonCrashed = { isHealDaemonDown: true, healDaemonSignal: 6 };

function coordinator(policy: PolicyChange = autoPolicy) {
  const plans = new Map<PlanRecord['plan']['id'], PlanRecord>();
  let [now, findings]: [number, State['findings']] = [morning, []];
  return {
    plans: () => [...plans.values()],
    activate(bricks: Record<string, Partial<Brick>>, afterMs = 1_000) {
      now += afterMs;
      const changes = Object.entries(bricks).map(([server, brick]) => bricksOn(server, brick).change!);
      const state = buildState(spec, {
        now,
        policies: { vol1: policy },
        change: (report) => changes.reduce((changed, change) => change(changed), report),
        rest: { plans: new Map(plans), findings: findings ?? [] },
      });
      const result = reconcile(state, now);
      findings = result.findings;
      for (const record of result.plans) plans.set(record.plan.id, record);
      return { ...result, sentences: result.findings.map(({ sentence }) => sentence).join('\n') };
    },
    /** Ends the running plans after a crash, and returns the number of their orders. */
    suffer(
      bricks: Record<string, Partial<Brick>>,
      status: 'done' | 'failed' = 'done',
      afterMs = 1_000,
    ): number {
      const orders = [afterMs, 1_000, 1_000, 1_000].flatMap((ms) => this.activate(bricks, ms).orders);
      for (const record of plans.values())
        if (record.status === 'running') plans.set(record.plan.id, { ...record, status, endedAt: now });
      return orders.filter(({ step }) => step.kind === 'force-start').length;
    },
  };
}

test.each([
  ['brick', crashed],
  ['self-heal daemon', daemonCrashed],
])('a %s is restarted three times a day on each server', (_, fault) => {
  const run = coordinator();
  expect([1, 2, 3, 4].map(() => run.suffer({ gluster2: fault }))).toEqual([1, 1, 1, 0]);
  expect(run.activate({ gluster2: fault }).sentences).toContain('the limit of 3 restarts a day is reached');
  expect(run.suffer({ gluster3: fault })).toBe(1);
  expect(run.suffer({ gluster2: fault }, 'done', dayMs)).toBe(1);
});

test.each<[PolicyChange, number]>([
  [{ mode: 'plan' }, 0],
  [{ mode: 'plan', restart: { crashed: 'on' } }, 1],
  [{ mode: 'off', restart: { crashed: 'on' } }, 0],
  [{ ...autoPolicy, restart: { crashed: 'off' } }, 0],
])('the policy %j allows %i restarts', (policy, count) => {
  expect(coordinator(policy).suffer({ gluster2: crashed })).toBe(count);
});

test('one plan starts two crashed bricks, but none starts a brick beyond its limit', () => {
  const run = coordinator();
  expect(run.suffer({ gluster2: crashed, gluster3: crashed })).toBe(1);
  expect(run.plans()).toHaveLength(1);
  for (const _ of [2, 3]) run.suffer({ gluster2: crashed });
  expect(run.suffer({ gluster1: crashed, gluster2: crashed })).toBe(0);
});

test.each([crashed, daemonCrashed])('a stopped brick prevents the restart after %j', (fault) => {
  const run = coordinator();
  const bricks = { gluster1: { isUp: false }, gluster2: fault };
  expect(run.suffer(bricks)).toBe(0);
  expect(run.activate(bricks).sentences).toMatch(
    /would also start gluster1:\S+, which may have been stopped/,
  );
});

test('a restart ends if an operator stops the crashed brick before the order', () => {
  const run = coordinator();
  while (run.plans().length === 0) expect(run.activate({ gluster2: crashed }).orders).toEqual([]);
  expect(run.suffer({ gluster2: { isUp: false } })).toBe(0);
  expect(run.plans()).toMatchObject([{ status: 'cancelled' }]);
});

test('a failed restart is left to operators', () => {
  const run = coordinator();
  run.suffer({ gluster2: crashed }, 'failed');
  expect(run.suffer({ gluster2: crashed })).toBe(0);
  const finding = run.activate({ gluster2: crashed }).findings.find(({ code }) => code === 'brick-down');
  expect(finding?.sentence).toMatch(/is not restarted because repair\S+ has failed$/);
  expect(finding).not.toHaveProperty('isAutomatic');
});
