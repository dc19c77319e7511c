// A finding offers a plan only if that can end it, and not again after it has failed to.
import { describe, expect, test } from 'vitest';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { findingId } from '../../../../coordinator/core/health/follow-findings.ts';
import { withoutVainRemedies } from '../../../../coordinator/core/health/vain-remedies.ts';
import type { Preview } from '../../../../coordinator/core/plans/goal-rule.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { present } from '../../../../shared/lib/assert.ts';
import { dayMs, hourMs, minuteMs } from '../../../../shared/lib/time.ts';
import type { Finding, FindingCode } from '../../../../shared/model/findings/finding.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import type { PlanRequest } from '../../../../shared/model/plan/goal.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
  type StateSpec,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import type { DiskSpec } from '../../../support/clusters/disk-spec.ts';
import { inNeedOfRepairs } from '../../../support/clusters/in-need-of-repairs.ts';
import { noSpare, uneven } from '../../../support/plans/decided-growth.ts';
import { endedExpansion } from '../../../support/plans/expanded-volume.ts';
import { fillingCluster } from '../../../support/plans/plan-in-flight.ts';
import { approveRepair, withFindings } from '../../../support/plans/repairs.ts';
import { createPool, runToEnd, type SimulatedPool, stateOf } from '../../../support/plans/simulated-pool.ts';
import { serveState } from '../../api/served-state.ts';

const volume = 'vol1' as VolumeName;
const low = 'volume-low-on-space';
const off: StateSpec = { policies: { vol1: { mode: 'off' } } };
const fixLayout = { kind: 'rebalance', volume, isLayoutOnly: true, throttle: null } as const;

/** The finding as it is shown, if all findings began at `since`. */
function shown(pool: SimulatedPool, code: FindingCode, spec: StateSpec = off, since = morning): Finding {
  const state = stateOf(pool, spec);
  const { findings } = reconcile(state, pool.now);
  const known = new Map(findings.map((each) => [findingId(each), { ...each, since, goneAt: null }]));
  const all = withoutVainRemedies(findings, { state, cluster: viewCluster(state, pool.now), known });
  return present(
    all.find((each) => each.code === code),
    code,
  );
}

const offers = ({ actions = [] }: Finding): string[] => actions.map(({ kind }) => kind);

function start(pool: SimulatedPool, request: PlanRequest, spec: StateSpec = off): void {
  const state = withFindings(stateOf(pool, spec), pool.now);
  keep(pool, approveRepair(state, previewRequest(state, request, pool.now) as Preview, pool.now));
}

function keep(pool: SimulatedPool, record: PlanRecord): void {
  pool.memory = { ...pool.memory, plans: new Map([[record.plan.id, record]]) };
}

/** Its old subvolume is low, and a free disk is left. */
function sharded(old: DiskSpec = {}): ClusterSpec {
  const { vol1 } = uneven(12, 90).volumes;
  return {
    servers: alikeServers(2, { b1: { freePercent: 12, ...old }, b2: { freePercent: 90 }, b3: {} }),
    volumes: { vol1: { ...present(vol1, 'vol1'), options: { 'features.shard': 'on' } } },
  };
}

describe.each([
  ['off', off],
  ['auto', { policies: { vol1: autoPolicy } }],
])('the old subvolume of a sharded volume in mode %s', (_, spec) => {
  const advice = /delete files, or enlarge the disks of the full subvolume/;

  test('needs larger disks, not bricks or a fix-layout', () => {
    const finding = shown(createPool(sharded()), low, spec);
    expect([offers(finding), finding.remedy]).toEqual([[], expect.stringMatching(advice)]);
  });

  test.each([fixLayout, { kind: 'grow', volume } as const])('still needs them during $kind', (request) => {
    const pool = createPool(sharded());
    start(pool, request, spec);
    const { isAutomatic, remedy, sentence } = shown(pool, low, spec);
    expect([isAutomatic, remedy]).toEqual([undefined, expect.stringMatching(advice)]);
    expect(sentence).toContain('its files cannot be moved');
  });
});

test('once those disks have grown, the expansion of their filesystems is offered', () => {
  const finding = shown(createPool(sharded({ deviceGiB: 200 })), low);
  expect([offers(finding), finding.remedy]).toEqual([['grow'], expect.stringMatching(/have grown/)]);
});

/** An expansion that was cancelled before its fix-layout. */
function withoutLayout(): PlanRecord {
  const record = endedExpansion();
  const first = record.plan.steps.findIndex(({ kind }) => kind === 'fix-layout');
  const steps = record.steps.map((step, at) => (at < first ? step : { ...step, status: 'waiting' as const }));
  return { ...record, status: 'cancelled', steps };
}

test('new bricks of a sharded volume that lack a fix-layout are offered one, and only one', () => {
  const pool = createPool(sharded());
  const cancelled = withoutLayout();
  keep(pool, cancelled);
  expect(offers(shown(pool, low))).toEqual(['fix-layout']);
  start(pool, fixLayout);
  const asOnlyPlan = pool.memory;
  pool.memory = { ...asOnlyPlan, plans: new Map([...asOnlyPlan.plans, [cancelled.plan.id, cancelled]]) };
  const during = shown(pool, low);
  expect([offers(during), during.isAutomatic]).toEqual([[], undefined]);
  pool.memory = asOnlyPlan;
  const done = runToEnd(pool, off);
  pool.memory = { ...pool.memory, plans: new Map([cancelled, done].map((each) => [each.plan.id, each])) };
  pool.now += 2 * dayMs;
  expect(offers(shown(pool, low))).toEqual([]);
});

test('after a rebalance that could move next to nothing, the finding says that bricks alone do not help', () => {
  const pool = createPool(uneven(0.5, 90));
  start(pool, { ...fixLayout, isLayoutOnly: false });
  const record = runToEnd(pool, off);
  const steps = record.steps.map((step) => ({ ...step, movedBytes: 1024 }));
  keep(pool, { ...record, steps });
  pool.cluster.servers = uneven(0.5, 90).servers;
  const finding = shown(pool, 'volume-full');
  expect(offers(finding)).toEqual(['grow']);
  expect(finding.remedy).toMatch(/^Delete files, or enlarge the disks.*and then rebalance it/);
});

test('a fix-layout is offered for files that cannot be moved only if new bricks lack it', () => {
  const onUnsafeVersion = onServer('gluster1', ({ gluster }) => ({
    gluster: { kind: 'seen', seenAt: morning, value: { ...seenValue(gluster), version: '11.0' } },
  }));
  const spec = { ...off, change: onUnsafeVersion };
  const pool = createPool(uneven(12, 90));
  keep(pool, withoutLayout());
  expect(offers(shown(pool, low, spec))).toEqual(['fix-layout']);
  keep(pool, endedExpansion());
  expect(offers(shown(pool, 'subvolume-filled', spec))).toEqual(['show-volume']);
});

test('without free slots, no expansion is offered', () => {
  const pool = createPool(uneven(12, 12, noSpare));
  const finding = shown(pool, 'no-room-to-grow', { policies: { vol1: autoPolicy } });
  expect(offers(finding)).toEqual(['show-slots', 'show-disks']);
});

test('a repair that would be refused is not offered, and the finding says why', () => {
  const pool = createPool(inNeedOfRepairs);
  expect(offers(shown(pool, 'brick-down'))).toEqual(['repair', 'replace-brick']);
  pool.cluster.servers.gluster2 = { b1: { isDown: true, isReadOnly: true }, b2: {} };
  const finding = shown(pool, 'brick-down');
  expect([offers(finding), finding.command]).toEqual([['replace-brick'], undefined]);
  expect(finding.remedy).toMatch(
    /^Mortar cannot repair this now: .*read-only.*Once the cause is removed: mortar repair/,
  );
});

describe('a repair after which the brick is still down', () => {
  const subject = 'gluster2:/bricks/b1/films';

  function tried(): { pool: SimulatedPool; record: PlanRecord } {
    const pool = createPool(inNeedOfRepairs);
    start(pool, { kind: 'repair', code: 'brick-down', subject, choices: {} });
    return { pool, record: runToEnd(pool) };
  }

  test('is not offered again, and the finding says what helps', () => {
    const { pool, record } = tried();
    pool.now += 2 * hourMs;
    const finding = shown(pool, 'brick-down');
    expect(offers(finding)).toEqual(['show-plan', 'replace-brick']);
    expect(finding.remedy).toContain(`${record.plan.id} has failed: brick-down has not ended`);
    expect(finding.remedy).toContain('Find the cause in the log of the brick');
    expect(finding.remedy).toContain(`Once the cause is removed: mortar repair brick-down ${subject}.`);
    expect(finding.command?.text).toBe(`mortar plan show ${record.plan.id}`);
  });

  test('is still only named after two days', () => {
    const { pool } = tried();
    pool.now += 2 * dayMs;
    const finding = shown(pool, 'brick-down');
    expect(offers(finding)).not.toContain('repair');
    expect(finding.remedy).toContain('Once the cause is removed: mortar repair');
  });

  test('is offered for a later outage', () => {
    const { pool } = tried();
    expect(offers(shown(pool, 'brick-down', off, pool.now))).toContain('repair');
  });

  test('is offered if it would now start other bricks', () => {
    const { pool } = tried();
    pool.cluster.servers.gluster3 = { b1: { isDown: true }, b2: {} };
    expect(offers(shown(pool, 'brick-down'))).toContain('repair');
  });

  test('is offered if it had ended the finding, which has returned', () => {
    const { pool, record } = tried();
    keep(pool, { ...record, status: 'done' });
    expect(offers(shown(pool, 'brick-down'))).toContain('repair');
  });

  test('leaves the findings and the repairs of the API, but can still be requested', async () => {
    const { record } = tried();
    // The finding begins with the first activation.
    const plans = new Map([[record.plan.id, { ...record, startedAt: morning + 50, endedAt: morning + 50 }]]);
    const { api } = await serveState(buildState(inNeedOfRepairs, { rest: { plans } }));
    const [finding] = (await api.inject('/v1/findings?code=brick-down')).json().items;
    expect(offers(finding)).toEqual(['show-plan', 'replace-brick']);
    const { items } = (await api.inject('/v1/repairs')).json();
    expect(items.map(({ code }: Finding) => code)).not.toContain('brick-down');
    const answer = await api.inject({ method: 'POST', url: '/v1/findings/brick-down/plans', payload: {} });
    expect(answer.json().decision.kind).toBe('proposed');
  });
});

test('an expansion whose step has failed is offered again after an hour', () => {
  const pool = createPool(fillingCluster);
  pool.interfere = ({ step }) => (step.kind === 'add-brick' ? 'failed' : undefined);
  start(pool, { kind: 'grow', volume });
  expect(runToEnd(pool, off).status).toBe('failed');
  pool.now += minuteMs;
  const finding = shown(pool, low);
  expect(offers(finding)).toEqual(['show-plan', 'edit-policy']);
  expect(finding.remedy).toContain('Delete files, or enlarge the disks');
  pool.now += hourMs;
  expect(offers(shown(pool, low))).toEqual(['grow', 'edit-policy']);
});

test('a fix-layout that is done without ending its finding is not offered again', () => {
  const pool = createPool(uneven(50, 50));
  start(pool, fixLayout);
  const record = runToEnd(pool, off);
  present(pool.cluster.volumes.vol1, 'vol1').rebalance = { status: 'failed' };
  pool.now += hourMs;
  const finding = shown(pool, 'rebalance-failed');
  expect(offers(finding)).toEqual(['show-plan', 'rebalance']);
  expect(finding.remedy).toContain(`${record.plan.id} is done, but has not ended this finding`);
  expect(finding.remedy).toContain('Once the cause is removed: mortar volume rebalance vol1 --layout-only.');
});
