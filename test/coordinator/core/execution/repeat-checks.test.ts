// Checks before an order for plans that change no bricks. The others are in hazard-table.test.ts.
import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { startPlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { applyDeclaration } from '../../../../coordinator/core/declared/apply-declaration.ts';
import { advancePlan } from '../../../../coordinator/core/execution/advance-plan.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import type { Preview } from '../../../../coordinator/core/plans/goal-rule.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import { alikeServers, buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { hosts, withConnected } from '../../../support/clusters/connected-clients.ts';
import { photos, stateWith } from '../../../support/clusters/shared-volume.ts';
import { withWorkers } from '../../../support/reports/geo-replicated.ts';

const advance = (state: State, record: PlanRecord) =>
  advancePlan(state, viewCluster(state, morning), record, morning);

test('an access list is not set if it cuts off a client that has connected since the plan began', () => {
  const films = { name: photos.volume, type: 'replica 3', subvolumes: 1, tags: [], options: {}, allow: [] };
  const declaration = {
    cluster: { ...hosts, volumes: [films] },
    changedAt: 0,
    consents: [],
    cutOff: ['films 10.0.5.7 /'],
  };
  const withClients = (...clients: string[]) => withConnected({ ...stateWith([]), declaration }, clients);
  const known = withClients('10.0.5.7');
  const begun = applyDeclaration(known, viewCluster(known, morning)).record!;
  // The first step only records the own hosts.
  const record = { ...begun, steps: begun.steps.with(0, { ...begun.steps[0]!, status: 'done' }) };
  expect(advance(known, record).orders).toMatchObject([{ step: { option: 'auth.allow' } }]);
  expect(advance(withClients('10.0.5.7', '10.0.5.8'), record)).toMatchObject({
    orders: [],
    record: { status: 'failed', message: expect.stringContaining('would cut off 10.0.5.8') },
  });
});

test('no session is created with a target that has joined the pool since the approval', () => {
  const volumes = { films: { kind: 'distribute' as const, bricks: ['gluster1:b1/films'] } };
  const poolOf = (count: number) =>
    buildState({ servers: alikeServers(count, { b1: {} }), volumes }, { change: withWorkers(() => null) });
  const target = { user: 'root', host: 'gluster2', volume: 'films' };
  const request = { kind: 'geo-replicate', volume: 'films', target, from: null };
  const { plan } = previewRequest(poolOf(1), request as never, morning) as Preview;
  const record = startPlan(proposePlan(plan!), 'ann', morning);
  expect(advance(poolOf(1), record).orders).toHaveLength(1);
  const held = advance(poolOf(2), record);
  expect(held.orders).toEqual([]);
  expect(held.record.steps[0]?.message).toContain('is films itself');
});
