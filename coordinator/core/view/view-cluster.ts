// Combines the reports of all servers into a Cluster (cluster.ts). The last data of an offline server is still shown, so code that makes
// changes must check `isFresh`.
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { slotsOf } from '../../../shared/model/declared/declared-disks.ts';
import { isUnderWay } from '../../../shared/model/plan/plan.ts';
import { hasFailed, seen } from '../../../shared/model/report/section.ts';
import { brickKey } from '../cluster/brick-up.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import { type ClusterServer, serverNamed } from '../cluster/cluster.ts';
import { offeredDisks } from '../cluster/disks/disk-supply.ts';
import { swapPlace } from '../cluster/disks/swap-place.ts';
import { openPlans } from '../cluster/plan-index.ts';
import { uncheckedBricks } from '../cluster/scrubs.ts';
import { promisesAmong } from '../cluster/space/share-promises.ts';
import { isUseKnown } from '../cluster/space/share-use.ts';
import type { State } from '../cluster/state.ts';
import { findDead } from '../pool/mesh/find-gone.ts';
import { plannedRebuilds } from '../redundancy/planned-rebuilds.ts';
import { lastingUnfilled } from '../redundancy/unfilled-bricks.ts';
import { ownersAmong } from './brick-places.ts';
import { markCutOff } from './cut-off-bricks.ts';
import { isFresh } from './server-online.ts';
import { viewServer } from './view-server.ts';
import { viewSlots } from './view-slots.ts';
import { viewVolumes } from './view-volumes.ts';

/**
 * The cluster by the newest reports and beats at `now` (ms since 1970). Servers, slots and volumes are sorted by name, whatever their order
 * in `state`.
 */
export function viewCluster(state: State, now: number): Cluster {
  const servers = sortedByText(state.servers.values(), ({ name }) => name).map((server) =>
    viewServer(
      server,
      state.declaration?.cluster ?? null,
      state.views.get(server.name) ?? null,
      isFresh(server, now),
    ),
  );
  const dead = findDead(servers, now);
  const owners = ownersAmong(servers, dead);
  const unfilled = lastingUnfilled(state.unfilledSince ?? {}, now);
  const planned = plannedRebuilds(state, now).map(({ volumeId, brick }) => brickKey(volumeId, brick));
  const rebuilding = [...planned, ...Object.keys(state.rebuildingSince ?? {})];
  const reported = viewVolumes(servers, owners, {
    now,
    missingSince: state.missingSince,
    unfilled,
    rebuilding,
    unchecked: uncheckedBricks(state),
  });
  const volumes = markCutOff(reported, { servers, now });
  let slots: Cluster['slots'] | undefined;
  let unknown: Cluster['serversWithUnknownSlots'] | undefined;
  return {
    now,
    servers,
    // Built at the first use, because most activations place no brick.
    get slots() {
      slots ??= viewSlots(servers, volumes);
      return slots;
    },
    get serversWithUnknownSlots() {
      unknown ??= findUnknownSlots(state, servers);
      return unknown;
    },
    swapPlaces: swapPlaces(state, servers),
    retiring: retiringServers(state),
    volumes: state.shares.length === 0 ? volumes : withPromises(volumes, state.shares),
  };
}

function swapPlaces(state: State, servers: readonly ClusterServer[]): Cluster['swapPlaces'] {
  return openPlans(state)
    .flatMap(({ status, plan }) => (isUnderWay(status) && plan.goal.kind === 'repair' ? plan.steps : []))
    .flatMap((step) => {
      if (step.kind !== 'format-disk' || !step.isUndeclared) return [];
      const server = serverNamed({ servers }, step.server);
      return server === undefined ? [] : swapPlace(server, step.mountPoint);
    });
}

function retiringServers(state: State): ReadonlySet<string> {
  const records = openPlans(state).filter(({ status }) => isUnderWay(status));
  return new Set(records.flatMap(({ plan: { goal } }) => (goal.kind === 'retire' ? goal.server : [])));
}

/** Volumes whose shares have an unknown use have no promises, and take nothing from others. */
function withPromises(volumes: readonly ClusterVolume[], shares: State['shares']): ClusterVolume[] {
  const byVolume = Map.groupBy(shares, ({ volume }) => volume);
  const known = new Map(
    volumes.flatMap((volume) => {
      const own = byVolume.get(volume.volume.name);
      return own?.every(({ name }) => isUseKnown(volume, name)) ? [[volume, own] as const] : [];
    }),
  );
  const promisesOf = promisesAmong([...known.keys()], [...known.values()].flat());
  return volumes.map((volume) => (known.has(volume) ? { ...volume, promised: promisesOf(volume) } : volume));
}

/**
 * Finds the servers that may have more slots than they report. An agent that has just started offers only those of agent.toml, until it has
 * read the configuration that was pushed to it. The names of those `servers` whose slots could not be read, or lack a declared slot or a
 * disk of the provider.
 */
function findUnknownSlots(state: State, servers: readonly ClusterServer[]): ReadonlySet<string> {
  const declared = (state.declaration?.cluster.servers ?? []).flatMap((machine) =>
    slotsOf(machine).map(({ mountPoint }) => ({ server: machine.name, mountPoint })),
  );
  const unoffered = [...declared, ...offeredDisks(state)].filter(({ server, mountPoint }) => {
    const slots = seen(serverNamed({ servers }, server)?.state.report.sections.slots) ?? [];
    // A slot of agent.toml takes the place of a pushed one on the same mount.
    return !slots.some((slot) => slot.mountPoint === mountPoint || slot.path === mountPoint);
  });
  const unread = servers.filter((server) => hasFailed(server.state.report.sections.slots));
  return new Set([...unoffered.map(({ server }) => server), ...unread.map(({ name }) => name)]);
}
