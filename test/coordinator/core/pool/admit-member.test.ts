// Whom a plan has put off the bus; who gets in is told over the real store in test/coordinator/loop/membership.test.ts.
import { expect, test } from 'vitest';
import { type BusMember, retiredByPlans } from '../../../../coordinator/core/pool/admit-member.ts';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';

const server = 'gluster3' as ServerName;
const member: BusMember = { publicKey: 'U3', server, joinedAt: 10, retiredAt: null };
const retirement = (fields: Partial<PlanRecord> = {}) =>
  ({ plan: { goal: { kind: 'retire', server } }, status: 'done', endedAt: 20, ...fields }) as PlanRecord;
const clients = { clients: [{ name: server }] } as unknown as DeclaredCluster;

test.each<[string, PlanRecord, BusMember, DeclaredCluster | null, string[]]>([
  ['retired by a plan that is done', retirement(), member, null, [server]],
  ['whose retirement goes on', retirement({ status: 'running', endedAt: null }), member, null, []],
  ['whose retirement failed', retirement({ status: 'failed' }), member, null, []],
  ['that joined again after it', retirement(), { ...member, joinedAt: 30 }, null, []],
  ['that is off already', retirement(), { ...member, retiredAt: 21 }, null, []],
  ['that is declared as a client', retirement(), member, clients, []],
])('a server %s', (_, plan, known, declared, expected) => {
  expect(retiredByPlans([plan], [known], declared)).toEqual(expected);
});
