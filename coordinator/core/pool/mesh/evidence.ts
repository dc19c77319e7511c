// Collects the views of all online servers, grouped by the server that they are about. If a name resolves to a different machine on one
// server, its readings are about that machine and are left out.

import { sortedByText } from '../../../../shared/lib/compare-text.ts';
import { memoize } from '../../../../shared/lib/memoize.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { Cluster, ClusterServer } from '../../cluster/cluster.ts';
import type { SeenReading, SeenView } from '../../cluster/seen-view.ts';
import { freshReportMs } from '../../cluster/state.ts';
import { type GlusterHosts, glusterHosts } from '../gluster-hosts.ts';
import { findMisled, type Misled } from './find-misled.ts';
import type { Witness } from './witness.ts';

/** Four missed beats. The bus may lose one, and two while it reconnects. */
export const silenceMs = 4_000;

export interface Evidence {
  /** Servers that were last seen less than `silenceMs` ago. */
  readonly heard: ReadonlySet<ServerName>;
  /** The other servers, with the time at which they were last seen. */
  readonly silentSince: ReadonlyMap<ServerName, number>;
  /** The readings of online servers about each other server, sorted by its name. */
  readonly about: ReadonlyMap<ServerName, readonly Witness[]>;
  /** Those of `about` that call their server unreachable. */
  readonly unreachable: readonly Witness[];
  /** The readings of servers about their own address. */
  readonly own: ReadonlyMap<ServerName, SeenReading>;
  readonly misled: readonly Misled[];
  /** The readings with a failed lookup of another server. They say nothing about the network, and are in none of the lists above. */
  readonly unresolved: readonly Witness[];
  readonly hosts: GlusterHosts;
}

/** The evidence in the views of `servers`, which are sorted by name; cached. */
export function gatherEvidence({ servers, now }: Pick<Cluster, 'servers' | 'now'>): Evidence {
  return gather(servers, now);
}

const gather = memoize(
  (servers: readonly ClusterServer[], now: number): Evidence =>
    gatherFrom(servers, now, currentViews(servers, now)),
);

/** The same with the readings of only some of the current views. */
export function gatherFrom(
  servers: readonly ClusterServer[],
  now: number,
  views: readonly SeenView[],
): Evidence {
  const known = new Set(servers.map(({ name }) => name));
  const silentSince = silentAmong(servers, now);
  const current = views.filter(({ server }) => !silentSince.has(server));
  const hosts = glusterHosts(servers);
  const testimonies: Witness[] = [];
  const unresolved: Witness[] = [];
  for (const { server: observer, readings } of current) {
    for (const reading of readings.values()) {
      if (!known.has(reading.server)) continue;
      if (reading.result !== 'no-name') testimonies.push({ observer, reading });
      else if (reading.reach === 'unreachable' && observer !== reading.server)
        unresolved.push({ observer, reading });
    }
  }
  return {
    heard: known.difference(silentSince),
    silentSince,
    hosts,
    unresolved,
    ...groupReadings(testimonies),
  };
}

/** `evidence` without the probes from and to `servers`. */
export function withoutServers(evidence: Evidence, servers: ReadonlySet<string>): Evidence {
  if (servers.size === 0) return evidence;
  const own = [...evidence.own].map(([observer, reading]) => ({ observer, reading }));
  const kept = [...evidence.about.values(), own]
    .flat()
    .filter(({ observer, reading }) => !servers.has(observer) && !servers.has(reading.server));
  return {
    ...evidence,
    ...groupReadings(kept),
    misled: evidence.misled.filter(({ name }) => !servers.has(name)),
  };
}

function groupReadings(
  testimonies: readonly Witness[],
): Pick<Evidence, 'about' | 'unreachable' | 'own' | 'misled'> {
  const misled = findMisled(testimonies);
  const isMisled = new Set(misled.map(({ observer, name }) => `${observer} ${name}`));
  const own = new Map<ServerName, SeenReading>();
  const about = new Map<ServerName, Witness[]>();
  const unreachable: Witness[] = [];
  for (const witness of testimonies) {
    const { observer, reading } = witness;
    if (misled.length > 0 && isMisled.has(`${observer} ${reading.server}`)) continue;
    if (observer === reading.server) {
      own.set(observer, reading);
      continue;
    }
    if (reading.reach === 'unreachable') unreachable.push(witness);
    const witnesses = about.get(reading.server);
    if (witnesses === undefined) about.set(reading.server, [witness]);
    else witnesses.push(witness);
  }
  return { about: new Map(sortedByText(about, ([target]) => target)), unreachable, own, misled };
}

/** When each silent one of `servers` was last heard, in their order. */
export function silentAmong(servers: readonly ClusterServer[], now: number): Evidence['silentSince'] {
  const silent = servers.filter((server) => now - heardAt(server) >= silenceMs);
  return new Map(silent.map((server) => [server.name, heardAt(server)]));
}

/** When any message of the server last arrived. */
export function heardAt({ state, view }: ClusterServer): number {
  return Math.max(state.reportAt, state.beatAt ?? 0, view?.heardAt ?? 0);
}

/** Whether a view that arrived at `heardAt` still counts. It does not if two full views are missing since. */
export function isCurrent(heardAt: number, now: number): boolean {
  return now - heardAt <= freshReportMs;
}

export function currentViews(servers: readonly ClusterServer[], now: number): readonly SeenView[] {
  return servers.flatMap(({ view }) => (view !== null && isCurrent(view.heardAt, now) ? view : []));
}
