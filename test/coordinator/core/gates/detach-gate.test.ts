// Dead servers that prevent each other's retirement: the refusal and the waiting step name the way out.
import { expect, test } from 'vitest';
import { startPlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { uuidOf } from '../../../support/clusters/build-gluster.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
  type StateSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { gluster } from '../../../support/reports/section-changes.ts';

/** Only the first two servers have bricks. */
const pool: ClusterSpec = {
  servers: alikeServers(5, { b1: {} }),
  volumes: { vol1: { kind: 'replicate', members: 2, bricks: ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-1'] } },
};

function dead(...names: string[]): StateSpec {
  const uuids = names.map((name) => uuidOf(pool, name));
  const asSeen = gluster(({ peers }) => ({
    peers: peers.map((peer) => ({ ...peer, isConnected: !uuids.includes(peer.uuid) })),
  }));
  return {
    silentMs: Object.fromEntries(names.map((name) => [name, 600_000])),
    change: (report: Report) => onServer(report.server, asSeen)(report),
  };
}

/** gluster3 and gluster4 are dead, and every glusterd reports `change`. */
function bothDeadWith(change: Parameters<typeof gluster>[0]): StateSpec {
  const both = dead('gluster3', 'gluster4');
  return {
    ...both,
    change: (report) => onServer(report.server, gluster(change))(both.change?.(report) ?? report),
  };
}

function retire(spec: StateSpec, cluster = pool) {
  const request = { kind: 'retire', server: 'gluster3' as ServerName } as const;
  const found = previewRequest(buildState(cluster, spec), request, morning);
  if ('notFound' in found) throw new Error(found.notFound);
  return found;
}

const wayOut =
  'gluster4 is offline, and GlusterFS detaches a server only while all others are online. If it is lost, run on gluster1: gluster peer detach gluster4 force';
const thenForget = '. Then, on the coordinator: mortar server forget gluster4';

test('the refusal names the command that detaches the other dead server', () => {
  expect(retire(dead('gluster3', 'gluster4')).decision).toMatchObject({
    kind: 'blocked',
    sentence: `gluster3 cannot be retired now: ${wayOut}${thenForget}`,
  });
});

test('it names one command for each of several', () => {
  expect(retire(dead('gluster3', 'gluster4', 'gluster5')).decision.sentence).toMatch(
    /If they are lost, run on gluster1: gluster peer detach gluster4 force && gluster peer detach gluster5 force\. Then, .*: mortar server forget gluster4 && mortar server forget gluster5$/,
  );
});

test('the retirement is possible after that command', () => {
  const pools = [['gluster1', 'gluster2', 'gluster3', 'gluster5']];
  expect(retire(dead('gluster3', 'gluster4'), { ...pool, pools }).decision.kind).toBe('proposed');
});

test.each<[string, StateSpec]>([
  ['has bricks', dead('gluster3', 'gluster2')],
  ['can be retired itself', dead('gluster4')],
  [
    'may have a brick of a volume that cannot be read',
    bothDeadWith(() => ({ unread: [{ kind: 'volume', id: null, name: 'vol9', problem: 'it is damaged' }] })),
  ],
  [
    'may have an unsupported part of a volume',
    bothDeadWith(({ volumes }) => ({
      volumes: volumes.map((volume) => ({
        ...volume,
        unsupported: [{ what: 'a thin arbiter', host: 'gluster4' }],
      })),
    })),
  ],
  [
    'has a name that a shell would split',
    bothDeadWith(({ peers }) => ({ peers: peers.map((peer) => ({ ...peer, hostNames: ['a; b'] })) })),
  ],
  [
    'is still connected to its peers',
    { ...dead('gluster3'), silentMs: { gluster3: 600_000, gluster4: 600_000 } },
  ],
])('force is not advised for a server that %s', (_, spec) => {
  const { kind, reasons } = retire(spec).decision;
  expect(kind).toBe('blocked');
  expect(reasons.join('\n')).not.toContain('force');
});

test.each<[string, string[]]>([
  ['is known', []],
  ['has never reported', ['gluster4']],
])('the last step of a retirement names the command if the other server %s', (_, unknown) => {
  const { plan } = retire(dead('gluster3'));
  if (plan === null) throw new Error('no plan');
  const plans = new Map([[plan.id, startPlan(proposePlan(plan), 'ada', morning)]]);
  const state = buildState(pool, { ...dead('gluster3', 'gluster4'), rest: { plans } });
  const servers = new Map([...state.servers].filter(([name]) => !unknown.includes(name)));
  const { orders, plans: changed } = reconcile({ ...state, servers }, morning);
  expect(orders).toEqual([]);
  expect(changed[0]?.steps[0]?.message).toBe(`waiting: ${wayOut}${unknown.length === 0 ? thenForget : ''}`);
});
