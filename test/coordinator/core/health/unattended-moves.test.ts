// A volume has the warning exactly if the core moves its files without approval, and the command of the warning ends that.
import { expect, test } from 'vitest';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { balanceModes, type Policy, rebalanceKinds } from '../../../../shared/model/policy/policy.ts';
import { changedPolicy, changeIn } from '../../../../shared/model/policy/policy-change.ts';
import { warningOfMoves } from '../../../../shared/model/policy/unattended-moves.ts';
import { policyModes } from '../../../../shared/model/volume/volume-words.ts';
import { autoBalance, autoPolicy, buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { cluster, uneven } from '../../../support/plans/decided-growth.ts';

const conclude = (policy: Policy, of = cluster(50), rest = {}) =>
  reconcile(buildState(of, { policies: { vol1: policy }, rest }), morning);
const warningOf = (...input: Parameters<typeof conclude>) =>
  conclude(...input).findings.find(({ code }) => code === 'moves-unattended');

function movesFiles(policy: Policy): boolean {
  return [cluster(12), cluster(1), uneven(0, 90)]
    .flatMap((each) => conclude(policy, each).plans)
    .some(({ status, plan }) => status === 'running' && plan.steps.some(({ kind }) => kind === 'rebalance'));
}

test.each(
  policyModes.flatMap((mode) =>
    balanceModes.flatMap((balance) => rebalanceKinds.map((end) => [mode, balance, end] as const)),
  ),
)('mode=%s balance.mode=%s rebalance=%s', (mode, balance, rebalance) => {
  const policy = changedPolicy(autoPolicy, { mode, balance: { mode: balance }, rebalance });
  const warning = warningOf(policy);
  expect(warning?.severity).toBe(movesFiles(policy) ? 'warning' : undefined);
  expect(warning?.remedy.includes('can lose that change') ?? false).toBe(movesFiles(policy));
  const command = warning?.remedy.split('Run: ')[1];
  expect(warningOfMoves(policy, 'vol1')?.split('To require approval: ')[1]).toBe(command);
  const safe = changedPolicy(policy, changeIn(policy, command?.split(' --set ').slice(1) ?? []));
  expect([warningOf(safe), movesFiles(safe), safe.mode]).toEqual([undefined, false, mode]);
});

test('a plan that an earlier policy has started keeps the warning, unlike an approved one', () => {
  const record = conclude({ ...autoPolicy, balance: autoBalance }, cluster(12)).plans[0]!;
  const { id } = record.plan;
  const by = (approvedBy: string) =>
    warningOf(autoPolicy, cluster(12), { plans: new Map([[id, { ...record, approvedBy }]]) });
  expect(by('policy')?.remedy).toContain(`Run: mortar plan cancel ${id}`);
  expect(by('ann')).toBeUndefined();
});
