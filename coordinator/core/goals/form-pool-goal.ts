// Forms one pool of the declared servers that are online. Declaring servers requests this; other servers are left alone.

import { normalizeAddress } from '../../../shared/lib/ip-address.ts';
import { hostsEntriesOf } from '../../../shared/model/declared/storage-network.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { seen } from '../../../shared/model/report/section.ts';
import type { Cluster, ClusterServer } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { hasTaken } from '../configuration/pending-bundles.ts';
import { ongoing } from '../execution/concurrent-plans.ts';
import { closedPoolGates } from '../gates/pool-gates.ts';
import { answerWithoutPlan, answerWithPlan } from '../plans/answer-preview.ts';
import type { GoalRule } from '../plans/goal-rule.ts';
import { proposedBefore } from '../plans/stored-plans.ts';
import { writePlan } from '../plans/write-plan.ts';
import { answersByName } from '../pool/resolved-names.ts';
import { checkPool } from './check-pool.ts';
import { hasBricks, type PoolToForm, poolToForm } from './plan-pool.ts';

/** The conditions for servers that are not a pool yet. They need not be connected, as this is the purpose of the plan. */
const gates = [
  'not-frozen',
  'one-release',
  'stores-have-room',
  'names-agree',
  'ports-reachable',
  'no-plan-running',
] as const;

export const formPoolGoal: GoalRule<'form-pool'> = {
  preview(state, cluster) {
    if (state.declaration === null) return { notFound: 'no cluster is declared' };
    const pool = poolToForm(state, cluster);
    if (pool.obstacles.length > 0) {
      const reasons = pool.obstacles.map(({ sentence }) => sentence);
      return answerWithoutPlan({ kind: 'blocked', what: 'the pool cannot be formed', reasons });
    }
    if (pool.steps.length === 0) {
      const what = 'the declared servers that are online are one pool';
      return answerWithoutPlan({ kind: 'nothing-to-do', what });
    }
    const goal = { kind: 'form-pool' as const, servers: pool.servers.map(({ name }) => name) };
    const plan = proposedBefore(
      state,
      writePlan(state, cluster, goal, pool.steps, { reasons: pool.differences }),
    );
    const [may, mustNot] = ['the pool can be formed', 'the pool cannot be formed now'];
    return answerWithPlan(plan, may, mustNot, gatesNow(state, cluster, pool), checkPool(plan, cluster));
  },

  whyNotNow(state, cluster, { plan }) {
    const declared = state.declaration?.cluster.servers ?? [];
    const other = plan.goal.servers.find((server) => !declared.some(({ name }) => name === server));
    if (other !== undefined) return `${other} is no longer declared`;
    const pool = poolToForm(state, cluster);
    return pool.obstacles[0]?.sentence ?? gatesNow(state, cluster, pool)[0] ?? null;
  },

  check: checkPool,

  whyObsolete(state, cluster, { goal }) {
    const { steps, silent } = poolToForm(state, cluster);
    const isFormed = steps.length === 0 && !goal.servers.some((name) => silent.includes(name));
    return isFormed ? 'the servers are one pool' : null;
  },
};

function gatesNow(state: State, cluster: Cluster, { servers, silent, steps }: PoolToForm): string[] {
  const names: ServerName[] = servers.map(({ name }) => name);
  const members = servers.flatMap((server) =>
    server.gluster === null ? [] : [{ uuid: server.gluster.uuid, name: server.name, server }],
  );
  const isForming = members.length === 0;
  const question = { cluster, members, names, isForming, ...ongoing(state, cluster) };
  // Offline servers may already form a pool, and Gluster cannot merge two pools.
  const isFounding = servers.every(({ gluster }) => (gluster?.peers.length ?? 0) === 0);
  // An operator may have stopped it on purpose.
  const unread = servers.filter(
    ({ name, gluster, state: { report } }) =>
      gluster === null && hasBricks(report) && steps.some(({ server }) => server === name),
  );
  return [
    ...unread.map(({ name }) => `${name} has bricks, and its glusterd cannot be read`),
    ...(isFounding ? silent.map((name) => `${name} is offline`) : []),
    ...closedPoolGates(question, gates),
    ...whyNamesNotSet(state, servers),
  ];
}

/**
 * One sentence for each of `servers` on which the name of another one does not resolve as declared yet. Until then, it may reach the wrong
 * machine.
 */
function whyNamesNotSet(state: State, servers: readonly ClusterServer[]): string[] {
  const online = new Set(servers.map(({ name }) => name));
  const entries = (state.declaration?.cluster.servers ?? [])
    .filter(({ name }) => online.has(name))
    .flatMap((machine) =>
      hostsEntriesOf(machine).map(({ address, names: [name = ''] }) => ({
        owner: machine.name,
        name,
        declared: normalizeAddress(address),
      })),
    );
  return servers.flatMap((server) => {
    const wanted = state.configurations.get(server.name);
    if (wanted === undefined || !hasTaken(server.state.report, wanted)) {
      return [`${server.name} has not applied its configuration yet`];
    }
    const names = answersByName(seen(server.state.report.sections.names) ?? []);
    const wrong = entries.find(({ owner, name, declared }) => {
      const answer = names.get(name)?.addresses ?? [];
      const isRight = answer.some((address) => normalizeAddress(address) === declared);
      return owner !== server.name && !isRight;
    });
    return wrong === undefined
      ? []
      : [`on ${server.name} the name ${wrong.name} does not resolve as it is declared yet`];
  });
}
