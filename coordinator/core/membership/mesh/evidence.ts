// Collects the views of all online servers, grouped by the server that they are about. If a name resolves to a different machine on one
// server, its readings are about that machine and are left out.

import { sortedByText } from '../../../../shared/lib/compare-text.ts';
import { memoizeLast } from '../../../../shared/lib/memoize.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { Cluster, ClusterServer } from '../../cluster/cluster.ts';
import { collectChanged } from '../../cluster/collect-changed.ts';
import type { SeenReading, SeenView } from '../../cluster/seen-view.ts';
import { freshReportMs } from '../../cluster/state.ts';
import { findMisled, type Misled } from './find-misled.ts';

/** Four missed beats. The bus may lose one, and two while it reconnects. */
export const silenceMs = 4_000;

export interface Witness {
  readonly observer: ServerName;
  readonly reading: SeenReading;
}

export interface Evidence {
  /** Servers that were last seen less than `silenceMs` ago. */
  readonly heard: ReadonlySet<ServerName>;
  /** The other servers, with the time at which they were last seen. */
  readonly silentSince: ReadonlyMap<ServerName, number>;
  /** The readings of online servers about each other server. */
  readonly about: ReadonlyMap<ServerName, readonly Witness[]>;
  /** The readings of servers about their own address. */
  readonly own: ReadonlyMap<ServerName, SeenReading>;
  readonly misled: readonly Misled[];
}

/** The evidence in the views of `servers`, which are sorted by name; cached. */
export function gatherEvidence({ servers, now }: Pick<Cluster, 'servers' | 'now'>): Evidence {
  return gather(servers, now);
}

const gather = memoizeLast(
  (servers: readonly ClusterServer[], now: number): Evidence => gatherFrom(servers, now, () => true),
);

/** The same with the readings of only some views. */
export function gatherFrom(
  servers: readonly ClusterServer[],
  now: number,
  isWanted: (view: SeenView) => boolean,
): Evidence {
  const known = new Set(servers.map(({ name }) => name));
  const heard = new Set<ServerName>();
  const silentSince = new Map<ServerName, number>();
  const testimonies: Witness[] = [];
  for (const server of servers) {
    const { name: observer, view } = server;
    if (isSilent(server, now)) {
      silentSince.set(observer, heardAt(server));
      continue;
    }
    heard.add(observer);
    if (view === null || !isWanted(view) || !isCurrent(view, now)) continue;
    for (const reading of view.readings.values()) {
      if (known.has(reading.server)) testimonies.push({ observer, reading });
    }
  }
  const misled = findMisled(testimonies);
  const isMisled = new Set(misled.map(({ observer, name }) => `${observer} ${name}`));
  const own = new Map<ServerName, SeenReading>();
  const about = new Map<ServerName, Witness[]>();
  for (const witness of testimonies) {
    const { observer, reading } = witness;
    if (isMisled.has(`${observer} ${reading.server}`)) continue;
    if (observer === reading.server) {
      own.set(observer, reading);
      continue;
    }
    const witnesses = about.get(reading.server);
    if (witnesses === undefined) about.set(reading.server, [witness]);
    else witnesses.push(witness);
  }
  return { heard, silentSince, about: new Map(sortedByText(about, ([target]) => target)), own, misled };
}

/** The names of the silent ones of `servers`, in their order. */
export function silentAmong(servers: readonly ClusterServer[], now: number): ServerName[] {
  if (now - Math.min(...heardTimes(servers)) < silenceMs) return [];
  return servers.filter((server) => isSilent(server, now)).map(({ name }) => name);
}

const heardTimes = collectChanged(heardAt);

function isSilent(server: ClusterServer, now: number): boolean {
  return now - heardAt(server) >= silenceMs;
}

/** When any message of the server last arrived. */
export function heardAt({ state, view }: ClusterServer): number {
  return Math.max(state.reportAt, state.beatAt ?? 0, view?.heardAt ?? 0);
}

/** Whether a view still counts. It does not if two full views are missing since. */
export function isCurrent({ heardAt }: SeenView, now: number): boolean {
  return now - heardAt <= freshReportMs;
}
