// A simulated pool with the volume films, whose clients change through whole activations.

import { rootOf } from '../../../../coordinator/core/clients/kept-access.ts';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { approvePlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import type { Preview } from '../../../../coordinator/core/plans/goal-rule.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import type { PlanRequest } from '../../../../shared/model/plan/goal.ts';
import type { Plan } from '../../../../shared/model/plan/plan.ts';
import { alikeServers, type StateSpec } from '../../../support/clusters/cluster-builder.ts';
import { hosts } from '../../../support/clusters/connected-clients.ts';
import { activate, createPool, stateOf } from '../../../support/plans/simulated-pool.ts';
import { withClients } from '../../../support/reports/pool-clients.ts';

export const volume = 'films' as VolumeName;
export const servers = ['127.0.0.1', 'gluster1', 'gluster2', 'gluster3'];
export const closed = (...clients: string[]) => ({
  'auth.allow': [...clients, ...servers].join(),
  'user.mortar-hosts': servers.join(),
});
export const declaredFilms = (settings: object = {}, tables: object = {}) =>
  ({
    ...hosts,
    volumes: [{ name: volume, type: 'replica 3', subvolumes: 1, tags: [], options: {}, ...settings }],
    ...tables,
  }) as DeclaredCluster;

export function createWorld(options: Record<string, string>, declared?: DeclaredCluster) {
  const bricks = [1, 2, 3].map((n) => `gluster${n}:b1/films`);
  const pool = createPool({
    servers: alikeServers(3, { b1: {}, b2: {} }),
    volumes: { films: { kind: 'replicate', members: 3, bricks, options, isUndeclaredOpen: true } },
  });
  const world = {
    pool,
    connected: [] as string[],
    rest: {
      declaration: declared ? { cluster: declared, changedAt: 0, consents: [] } : null,
    } as { -readonly [K in keyof State]?: State[K] },
    spec: (): StateSpec => ({ rest: world.rest, change: withClients(world.connected) }),
    state: () => stateOf(pool, world.spec()),
    settle(stepMs = 1000) {
      for (let turn = 0; turn < 15; turn += 1) {
        const { findings, declaration = world.rest.declaration, sharing } = activate(pool, world.spec());
        const shares = sharing && { shares: sharing.shares, shareChanges: sharing.changes };
        world.rest = { ...world.rest, findings, declaration: declaration ?? null, ...shares };
        pool.now += stepMs;
      }
    },
    preview: (request: PlanRequest) => previewRequest(world.state(), request, pool.now) as Preview,
    approve(plan: Plan) {
      const plans = new Map(pool.memory.plans).set(plan.id, proposePlan(plan));
      const change = approvePlan({ ...world.state(), plans }, { ...plan, who: 'ann' }, pool.now);
      if (!change.ok) throw new Error(change.sentence);
      pool.memory = { ...pool.memory, plans: plans.set(plan.id, change.record) };
      world.settle();
    },
    ask: (change: 'add' | 'remove' | 'only', ...clients: string[]) =>
      world.preview({ kind: 'change-access', volume, change, clients }),
    allow: (change: 'add' | 'remove' | 'only', ...clients: string[]) =>
      world.approve(world.ask(change, ...clients).plan!),
    list: () => pool.cluster.volumes.films!.options!['auth.allow'],
    others: () =>
      [...rootOf(world.list())].filter((entry) => !/^(127\.0\.0\.1|gluster\d|10\.0\.0\.\d)$/.test(entry)),
    warnings: () =>
      world.rest.findings!.filter(({ code }) => /open|allow/.test(code)).map(({ sentence }) => sentence),
    plans: (status: string) =>
      [...pool.memory.plans.values()].filter((each) => each.status === status).map(({ plan }) => plan),
  };
  world.settle();
  return world;
}
