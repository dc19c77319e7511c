// The plan that gives a volume its shares: its steps and their order, what of auth.allow stays, and what remains of deleted shares.
import { describe, expect, test } from 'vitest';
import { accessToSet } from '../../../../coordinator/core/clients/share-access.ts';
import { startPlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { settleShares } from '../../../../coordinator/core/declared/share-work.ts';
import { advancePlan } from '../../../../coordinator/core/execution/advance-plan.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { present } from '../../../../shared/lib/assert.ts';
import type { Declaration } from '../../../../shared/model/declared/declared-cluster.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import { describeStep } from '../../../../shared/model/plan/step.ts';
import type { ShareName } from '../../../../shared/model/share/share.ts';
import { alikeServers, buildState, GiB, morning } from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { photos, stateWith } from '../../../support/clusters/shared-volume.ts';

const own = { name: 'photos', limitBytes: 10 * GiB, usedBytes: 1 };
const servers = 'gluster1|gluster2|gluster3';
const set = `/(*|${servers}),/shares/photos(10.0.5.*)`;

function stepsIn(state: ReturnType<typeof stateWith>): string[] {
  const found = previewRequest(state, { kind: 'set-shares', volume: 'films' as VolumeName }, morning);
  return 'notFound' in found ? [found.notFound] : (found.plan?.steps ?? []).map(describeStep);
}

describe('the steps', () => {
  test('admit the clients of a new share after it has its limit', () => {
    expect(stepsIn(stateWith([photos]))).toEqual([
      'set the size of the share photos of films to 10 GiB',
      `set auth.allow of films to ${set}`,
    ]);
  });

  test('are none if all is as requested', () => {
    expect(stepsIn(stateWith([photos], { seen: [own], allow: set }))).toEqual([]);
  });

  test('are none if auth.allow has the shares in another order', () => {
    const mail = { ...photos, name: 'mail' as ShareName };
    const seen = [own, { ...own, name: 'mail' }];
    for (const shares of [
      [photos, mail],
      [mail, photos],
    ])
      expect(stepsIn(stateWith(shares, { seen, allow: `${set},/shares/mail(10.0.5.*)` }))).toEqual([]);
  });

  test('turn cluster.lookup-optimize off, with which clients of shares miss files after an expansion', () => {
    const state = stateWith([photos], { seen: [own], allow: set, lookupOptimize: 'on' });
    expect(stepsIn(state)).toEqual(['set cluster.lookup-optimize of films to off']);
    expect(reconcile(state, morning).orders).toMatchObject([{ step: { value: 'off' } }]);
  });

  test('stop the merging of writes before a new share can be mounted', () => {
    const state = stateWith([photos], { aggregateSize: '128KB' });
    expect(stepsIn(state).slice(0, 2)).toEqual([
      'set performance.aggregate-size of films to 0',
      'set the size of the share photos of films to 10 GiB',
    ]);
    expect(reconcile(state, morning).orders).toMatchObject([{ step: { value: '0' } }]);
  });

  test('stop the merging of writes for existing shares', () => {
    const state = stateWith([photos], { seen: [own], allow: set, aggregateSize: '128KB' });
    expect(stepsIn(state)).toEqual(['set performance.aggregate-size of films to 0']);
  });

  test('leave declared options alone', () => {
    const options = { 'cluster.lookup-optimize': 'on', 'performance.aggregate-size': '128KB' };
    const volumes = [{ name: 'films', options }];
    const declaration = { cluster: { ...declare({}), volumes }, changedAt: 0 } as unknown as Declaration;
    const state = stateWith([photos], {
      seen: [own],
      allow: set,
      lookupOptimize: 'on',
      aggregateSize: '128KB',
    });
    expect(stepsIn({ ...state, declaration })).toEqual([]);
  });

  test('keep everything else in auth.allow', () => {
    const allow = `/(10.0.0.*|${servers}),/by/hand(10.9.9.9),/shares/photos(10.0.9.9)`;
    expect(stepsIn(stateWith([photos], { seen: [own], allow }))).toEqual([
      `set auth.allow of films to /(10.0.0.*|${servers}),/by/hand(10.9.9.9),/shares/photos(10.0.5.*)`,
    ]);
  });

  test('refuse the clients of a deleted share before its limit is removed', () => {
    const deleted = [{ ...photos, deletesFiles: false, deletedAt: 0 }];
    expect(stepsIn(stateWith([], { seen: [own], allow: set, changes: { deleted } }))).toEqual([
      'set auth.allow of films to *,gluster1,gluster2,gluster3',
      'remove the limit of the share photos of films, and keep its files',
    ]);
  });
});

test('the plan starts without an approval, because the request was one', () => {
  const [record, ...others] = reconcile(stateWith([photos]), morning).plans;
  expect(others).toEqual([]);
  expect(record).toMatchObject({ status: 'running', plan: { goal: { kind: 'set-shares' } } });
});

test('a share that has its limit may have files from then on', () => {
  const state = stateWith([photos], { seen: [own], allow: set });
  expect(settleShares(state, viewCluster(state, morning))?.changes.adopted).toEqual(['photos']);
});

test('a deleted share is forgotten with its volume', () => {
  const deleted = [{ ...photos, volume: 'gone' as VolumeName, deletesFiles: false, deletedAt: 0 }];
  const state = stateWith([], { changes: { deleted } });
  expect(settleShares(state, viewCluster(state, morning))?.changes.deleted).toEqual([]);
});

test('a share that could not be set up does not prevent others', () => {
  const archive = { ...photos, name: 'archive' as ShareName };
  const [first] = reconcile(stateWith([archive]), morning).plans;
  const { plan, steps, ...record } = present(first, 'a plan');
  const failed = { ...record, plan, steps: steps.map((step) => ({ ...step, status: 'failed' as const })) };
  const plans = new Map([[plan.id, { ...failed, status: 'failed' as const, endedAt: morning }]]);
  expect(stepsIn({ ...stateWith([archive, photos]), plans })).toEqual([
    'set the size of the share photos of films to 10 GiB',
    `set auth.allow of films to ${set}`,
  ]);
});

test('files are kept once an operator has cancelled their deletion', () => {
  const deleted = [{ ...photos, deletesFiles: true, deletedAt: 0 }];
  const state = stateWith([], { seen: [own], allow: set, changes: { deleted } });
  const [record] = reconcile(state, morning).plans;
  const cancelled = {
    ...present(record, 'a plan'),
    status: 'cancelled',
    cancelledBy: 'ann',
    endedAt: morning,
  } as const;
  const after = { ...state, plans: new Map([[cancelled.plan.id, cancelled]]) };
  expect(settleShares(after, viewCluster(after, morning))?.changes.deleted).toMatchObject([
    { name: 'photos', deletesFiles: false },
  ]);
});

test('an entry that was added to auth.allow after the plan was written is kept', () => {
  const state = stateWith([photos], { seen: [own] });
  const [record] = reconcile(state, morning).plans;
  const later = stateWith([photos], { seen: [own], allow: '10.0.0.*,10.7.7.7' });
  const fresh = startPlan(proposePlan(present(record, 'a plan').plan), 'ann', morning);
  const { orders } = advancePlan(later, viewCluster(later, morning), fresh, morning);
  expect(orders.map(({ step }) => describeStep(step))).toEqual([
    `set auth.allow of films to /(10.0.0.*|10.7.7.7|${servers}),/shares/photos(10.0.5.*)`,
  ]);
});

test('a single server remains in auth.allow when its only share ends, because an empty value is none', () => {
  const state = stateWith([], { seen: [own], allow: '/shares/photos(10.0.5.*)' });
  const cluster = viewCluster(state, morning);
  const alone = { ...cluster, servers: [] };
  expect(accessToSet(alone, present(cluster.volumes[0], 'films'), [], [photos])).toBe('127.0.0.1');
});

test('a volume does not grow for shares whose use is unknown', () => {
  const uncounted = stateWith([photos], { seen: [{ ...own, usedBytes: null }] });
  expect(viewCluster(uncounted, morning).volumes[0]?.promised).toBeUndefined();
  expect(viewCluster(stateWith([photos]), morning).volumes[0]?.promised?.bytes).toBe(photos.size);
});

test('a volume does not shrink below what its shares may write', () => {
  const bricks = ['b1', 'b2'].flatMap((slot) => [1, 2, 3].map((n) => `gluster${n}:${slot}/films`));
  const state = buildState(
    {
      servers: alikeServers(3, { b1: { freePercent: 90 }, b2: { freePercent: 90 } }),
      volumes: { films: { kind: 'replicate', members: 3, bricks } },
    },
    { rest: { shares: [{ ...photos, size: 120 * GiB }] } },
  );
  const films = 'films' as VolumeName;
  expect(previewRequest(state, { kind: 'shrink', volume: films, subvolume: null }, morning)).toMatchObject({
    decision: { reasons: ['its shares may take 120 GiB more, but only 80 GiB would be free'] },
  });
});
