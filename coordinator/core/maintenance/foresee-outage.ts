// Predicts the effects of shutting down a server now: inaccessible files, interrupted operations, and clients that mount volumes from it.
// Unknown state counts as an obstacle.

import { floatingHost } from '../../../shared/model/declared/declared-nfs.ts';
import { hostOfSource } from '../../../shared/model/declared/mount-rules.ts';
import { seen } from '../../../shared/model/report/section.ts';
import type { ClusterBrick } from '../cluster/cluster.ts';
import { type Cluster, type ClusterServer, type ClusterVolume, serverNamed } from '../cluster/cluster.ts';
import { quietServers } from '../cluster/quiet-servers.ts';
import type { State } from '../cluster/state.ts';
import { listed, listNames } from '../cluster/wording.ts';
import { mayRunUntil } from '../execution/latest-possible-end.ts';
import { accessWith } from '../gates/count-copies.ts';
import { departuresFrom } from '../gates/departures.ts';
import { type SharedSet, setsOn, whyUnavailable } from '../gates/lost-access.ts';
import { closedOutageGates, whyRebalancing } from '../gates/outage-gates.ts';
import { upgradeWarning, whyBrickVersionsDiffer } from '../hazards/mixed-versions.ts';
import { runningPlans } from '../plans/stored-plans.ts';
import { knownNames } from '../pool/known-names.ts';
import { type Departure, whyLocksLost, whyLocksUnknown } from '../redundancy/endangered-locks.ts';
import { certainOutages } from './certain-outages.ts';

const locksUnchecked =
  'a restarted brick forgets its file locks: restart servers only in a maintenance, which waits before a lock is lost';

export interface Outage {
  /** Why the server must not go down now, one sentence each; empty if it may. */
  readonly obstacles: readonly string[];
  /** The effects of its absence on volumes and clients, one sentence each. */
  readonly effects: readonly string[];
}

export function foreseeOutage(state: State, cluster: Cluster, server: ClusterServer): Outage {
  const sets = setsOn(cluster, server);
  return {
    obstacles: findObstacles(state, cluster, server),
    effects: [
      ...volumesOf(sets).flatMap((volume) => describeDegraded(volume, sets, server.name)),
      ...foreseeWarnings(state, cluster, server),
    ],
  };
}

/** The effects beyond degraded volumes. */
export function foreseeWarnings(state: State, cluster: Cluster, server: ClusterServer): string[] {
  const volumes = volumesOf(setsOn(cluster, server));
  return [
    ...volumesOf(acceptedOutages(state, cluster, server)).map(
      ({ volume }) => `files of ${volume.name} will be unavailable while ${server.name} is offline`,
    ),
    ...volumes.flatMap((volume) => whyBrickVersionsDiffer(volume) ?? upgradeWarning(volume, server) ?? []),
    ...mountsFrom(cluster, server),
    ...gatewayClients(state, cluster, server),
    ...(volumes.length > 0 && state.intent.maintenance === undefined ? [locksUnchecked] : []),
  ];
}

function acceptedOutages({ intent }: State, cluster: Cluster, server: ClusterServer): SharedSet[] {
  const allowed = intent.maintenance?.allowOutage ?? [];
  if (allowed.length === 0) return [];
  return certainOutages(cluster, server).filter(({ volume }) => allowed.includes(volume.volume.name));
}

export function findObstacles(state: State, cluster: Cluster, server: ClusterServer): string[] {
  const sets = setsOn(cluster, server);
  const quiet = quietServers(cluster);
  const accepted = acceptedOutages(state, cluster, server).flatMap(whyUnavailable);
  return [
    ...otherMaintenance(state, server),
    ...closedOutageGates(cluster, server, sets).filter((sentence) => !accepted.includes(sentence)),
    ...volumesOf(sets).flatMap((volume) => whyRebalancing(cluster, volume)),
    ...whyOrdered(state, cluster.now),
    ...whyLocksWait(state, cluster, server),
    ...(quiet.length === 0 ? [] : [`no current data from ${listNames(quiet)} yet`]),
  ];
}

/** The subvolumes that `server` is about to leave. */
export function departuresOf(cluster: Cluster, server: ClusterServer, since: number): Departure[] {
  return departuresFrom(setsOn(cluster, server), server).map((departure) => ({ ...departure, since }));
}

/** Bricks list their locks only for a maintenance that has begun. */
function whyLocksWait({ intent: { maintenance } }: State, cluster: Cluster, server: ClusterServer): string[] {
  if (maintenance?.server !== server.name || maintenance.allowLockLoss) return [];
  return departuresOf(cluster, server, maintenance.startedAt).flatMap((departure) => {
    const lost = whyLocksLost(departure);
    const ways = 'Restart those programs, or repeat the command with --allow-lock-loss';
    return whyLocksUnknown(departure, cluster.now) ?? (lost === null ? [] : `${lost}. ${ways}`);
  });
}

function volumesOf(sets: readonly SharedSet[]): ClusterVolume[] {
  return [...new Set(sets.map(({ volume }) => volume))];
}

function otherMaintenance({ intent }: State, server: ClusterServer): string[] {
  const other = intent.maintenance?.server ?? server.name;
  return other === server.name ? [] : [`${other} is in maintenance and may go offline at any moment`];
}

/** Held plans give no new orders, but one that is in flight must end first. */
function whyOrdered(state: State, now: number): string[] {
  return runningPlans(state)
    .filter(({ steps }) => mayRunUntil(state, steps, now) !== null)
    .map(({ plan }) => `a step of ${plan.id} is in progress`);
}

function describeDegraded(volume: ClusterVolume, sets: readonly SharedSet[], server: string): string[] {
  const own = sets.filter((each) => each.volume === volume && whyUnavailable(each).length === 0);
  const byState = Map.groupBy(own, ({ set, up }) => {
    const isNeeded = (next: ClusterBrick) =>
      !accessWith(
        volume.volume,
        set.bricks,
        up.filter((each) => each !== next),
      ).canWrite;
    const risk = up.some(isNeeded) ? '; a subvolume that loses one more goes offline' : '';
    return `have ${up.length} of ${set.bricks.length} bricks up${risk}`;
  });
  return [...byState].map(([words, alike]) => {
    const numbers = listed(alike.map(({ set }) => `${set.index + 1}`));
    const subject = alike.length === 1 ? `subvolume ${numbers} will` : `subvolumes ${numbers} will each`;
    return `while ${server} is offline, ${volume.volume.name} will be degraded: ${subject} ${words}`;
  });
}

/** Mounted volumes continue to work; only new mounts need the server that they name. */
function mountsFrom(cluster: Cluster, server: ClusterServer): string[] {
  const names = new Set(knownNames(cluster, server));
  const mounting = cluster.servers.filter(
    ({ name, state }) =>
      name !== server.name &&
      seen(state.report.sections.mounts)?.some(
        ({ isOwn, source }) => !isOwn && names.has(hostOfSource(source)),
      ),
  );
  if (mounting.length === 0) return [];
  return [
    `${listNames(mounting)} mounted from ${server.name}: these mounts will continue to work, but while it is offline, new ones will fail unless their option backup-volfile-servers names other servers`,
  ];
}

/** The clients of shares that reach them through `server`. */
function gatewayClients(
  { declaration, shares }: State,
  cluster: Cluster,
  { name, state: { report } }: ClusterServer,
): string[] {
  const { nfs, s3 } = declaration?.cluster ?? {};
  const exported = shares.filter((share) => share.nfs).map((share) => share.name);
  const stored = shares.filter((share) => share.keys !== undefined).map((share) => share.name);
  const isGateway = nfs?.gateways.includes(name) === true;
  const other = nfs?.gateways.find(
    (gateway) => gateway !== name && serverNamed(cluster, gateway)?.isFresh === true,
  );
  const until = `until ${name} is online again`;
  const floating = floatingHost(nfs?.address ?? '');
  const hasFloating = seen(report.sections.addresses)?.includes(floating) === true;
  const effects: string[] = [];
  if (isGateway && exported.length > 0) {
    const who = `NFS clients of ${listed(exported)}`;
    effects.push(
      hasFloating && other !== undefined
        ? `${who} will pause for a few seconds, until another gateway has the address ${floating}`
        : `${who} that mounted from ${name} will have no access ${until}`,
    );
  }
  if (s3?.gateway === name && stored.length > 0)
    effects.push(`S3 and Swift clients of ${listed(stored)} will have no access ${until}`);
  return effects;
}
