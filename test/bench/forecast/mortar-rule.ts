// Mortar in the backtest: the product's own functions and nothing beside them. Each step becomes the report and the beat of
// a server; viewCluster, takeSamples and decideGrowth see what they see in a coordinator, with the default policy, and
// the plan that comes out says how much is added. What is done here is only what the loop does: it remembers.
import type { ClusterVolume, ServerState } from '../../../coordinator/core/cluster/cluster.ts';
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { startPlan } from '../../../coordinator/core/decisions/approve-plan.ts';
import { decideGrowth } from '../../../coordinator/core/decisions/decide-growth.ts';
import { addSample, noHistory } from '../../../coordinator/core/forecast/fold-history.ts';
import { takeSamples } from '../../../coordinator/core/growth/take-samples.ts';
import { proposePlan } from '../../../coordinator/core/plans/propose-plan.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import { viewsOf } from '../../../coordinator/core/what-if/synthetic-state.ts';
import type { PlanId, VolumeName } from '../../../shared/model/names.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { defaultClusterIntent } from '../../../shared/model/policy/cluster-intent.ts';
import { defaultPolicy } from '../../../shared/model/policy/policy.ts';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import type { NamedRule, Seen } from './rules.ts';

const volumeName = 'vol1' as VolumeName;
const diskGiB = 1000;
/** Slots that are free beside the bricks: more than one growth ever takes. */
const spareDisks = 4;
const diskPrefix = '/bricks/b';

/** A beat also has the filesystem of glusterd. */
const isDisk = ({ mountPoint }: { mountPoint: string }): boolean => mountPoint.startsWith(diskPrefix);

export const mortarRule: NamedRule = {
  name: 'Mortar',
  create() {
    // What is compared is when bricks are added, and how many.
    const balance = { ...defaultPolicy.balance, mode: 'off' } as const;
    const intent = { ...defaultClusterIntent, defaults: { ...defaultPolicy, balance } };
    let state = buildState({ servers: {}, volumes: {} }, { rest: { intent } });
    let running: PlanId | null = null;
    return (seen, at, grownAt) => {
      if (grownAt !== null && running !== null && seen.length > state.histories.size) {
        state = { ...state, plans: ended(state.plans, running, grownAt) };
        running = null;
      }
      const servers = serversAt(state, seen, at);
      state = { ...state, servers, views: viewsOf([...servers.keys()], at) };
      const cluster = viewCluster(state, at);
      const histories = new Map(state.histories);
      for (const { key, sample } of takeSamples(cluster).samples) {
        histories.set(key, addSample(histories.get(key) ?? noHistory, sample).history);
      }
      state = { ...state, histories };
      const { crossedSince, emergencySince, plan } = decideGrowth(
        state,
        cluster,
        cluster.volumes[0] as ClusterVolume,
      );
      state = {
        ...state,
        crossedSince: sinceOf(crossedSince),
        emergencySince: sinceOf(emergencySince),
      };
      if (plan === null) return 0;
      running = plan.id;
      const record = startPlan(proposePlan(plan), 'ada', at);
      state = { ...state, plans: new Map(state.plans).set(plan.id, record) };
      return plan.after.subvolumes - plan.before.subvolumes;
    };
  },
};

/** The server with a disk for each subvolume and some to spare; its report is new when the volume has grown. */
function serversAt(state: State, seen: readonly Seen[], at: number): State['servers'] {
  const known = [...state.servers.values()][0];
  const disks = seen.length + spareDisks;
  const server =
    known?.beat?.filesystems.filter(isDisk).length === disks
      ? known
      : ([...buildServers(seen.length)][0] as ServerState);
  if (server.beat === null) throw new Error('a server was built without a beat');
  const filesystems = server.beat.filesystems.map((filesystem) => {
    if (!isDisk(filesystem)) return filesystem;
    const index = Number(filesystem.mountPoint.slice(diskPrefix.length));
    const { used, size } = seen[index] ?? { used: 0, size: 1 };
    return { ...filesystem, freeBytes: Math.round(((size - used) / size) * diskGiB * 1024 ** 3) };
  });
  return new Map([
    [server.name, { ...server, reportAt: at, beat: { ...server.beat, filesystems }, beatAt: at }],
  ]);
}

function buildServers(subvolumes: number): Iterable<ServerState> {
  const disks = Array.from({ length: subvolumes + spareDisks }, (_, index) => [
    `b${index}`,
    { sizeGiB: diskGiB },
  ]);
  const bricks = Array.from({ length: subvolumes }, (_, index) => `gluster1:b${index}/vol1`);
  return buildState({
    servers: { gluster1: Object.fromEntries(disks) },
    volumes: { [volumeName]: { kind: 'distribute', bricks } },
  }).servers.values();
}

function ended(plans: State['plans'], id: PlanId, endedAt: number): State['plans'] {
  const record = plans.get(id) as PlanRecord;
  return new Map(plans).set(id, { ...record, status: 'done', endedAt });
}

function sinceOf(time: number | null): ReadonlyMap<VolumeName, number> {
  return new Map(time === null ? [] : [[volumeName, time]]);
}
