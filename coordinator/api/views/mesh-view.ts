// Connectivity between servers as the API returns it, PURE: the probe results of each server, and the conclusions from all of them.
import { type Static, Type } from 'typebox';
import { findingCodes } from '../../../shared/model/findings/finding.ts';
import { Reading } from '../../../shared/model/mesh/view.ts';
import { ServerName } from '../../../shared/model/names.ts';
import { Nullable, OneOf } from '../../../shared/model/schema.ts';
import type { Cluster, ClusterServer } from '../../core/cluster/cluster.ts';
import { findingId } from '../../core/health/follow-findings.ts';
import { concludeMesh } from '../../core/pool/mesh/conclude-mesh.ts';
import { gatherEvidence } from '../../core/pool/mesh/evidence.ts';
import type { Current } from '../../loop/current.ts';
import { Amount, Count } from './page.ts';

const { server, address, reach, result, helpers, open, closed } = Reading.properties;

export const ReadingView = Type.Object({
  server,
  address,
  reach,
  result,
  /** Age of the last probe, and of the last successful one. */
  probedAgeMs: Type.Number(),
  answeredAgeMs: Amount,
  helpers,
  open,
  closed,
});
export type ReadingView = Static<typeof ReadingView>;

export const ObserverView = Type.Object({
  server: ServerName,
  /** Whether the server was online within the last seconds. Otherwise its results are ignored. */
  isHeard: Type.Boolean(),
  /** Age of its newest view. Null if it never sent one. */
  viewAgeMs: Amount,
  /** From 0 to 4: how much the server extends its timeouts because it or its network is slow. */
  slowness: Nullable(Type.Integer()),
  /** Results for each server that it probed recently, including itself. */
  readings: Type.Array(ReadingView),
});
export type ObserverView = Static<typeof ObserverView>;

export const ConclusionView = Type.Object({
  code: OneOf(findingCodes),
  subject: Type.String(),
  servers: Type.Array(ServerName),
  sentence: Type.String(),
});
export type ConclusionView = Static<typeof ConclusionView>;

export const MeshView = Type.Object({
  /** At most the first 200. */
  conclusions: Type.Array(ConclusionView),
  conclusionCount: Count,
  items: Type.Array(ObserverView),
  next: Nullable(Type.String()),
});
export type MeshView = Static<typeof MeshView>;

/** A longer list would not be read. The findings include all conclusions. */
const mostConclusions = 200;

/** Returns the conclusions from all views. If `server` is given, only those about it. */
export function viewConclusions(
  { cluster, findings }: Pick<Current, 'cluster' | 'findings'>,
  about: ServerName | undefined,
): Pick<MeshView, 'conclusions' | 'conclusionCount'> {
  const all = concludeMesh(cluster).filter(({ servers }) => about === undefined || servers.includes(about));
  const expected = new Map(findings.map((finding) => [findingId(finding), finding.expected?.server]));
  const conclusions = all.slice(0, mostConclusions).map(({ servers, sentence, ...rest }) => {
    const maintained = expected.get(findingId(rest));
    const note = maintained ? `; this is expected during the maintenance of ${maintained}` : '';
    return { ...rest, servers: [...servers], sentence: sentence + note };
  });
  return { conclusions, conclusionCount: all.length };
}

/** Returns one row for each server. With `about`, only probes from and to that server. With `onlyTrouble`, only probes with a problem. */
export function viewObservers(
  cluster: Cluster,
  { about, onlyTrouble }: { about: ServerName | undefined; onlyTrouble: boolean },
): ObserverView[] {
  const heard = new Set(gatherEvidence(cluster).heard);
  return cluster.servers
    .map((observer) => ({
      server: observer.name,
      isHeard: heard.has(observer.name),
      viewAgeMs: observer.view === null ? null : Math.max(0, cluster.now - observer.view.heardAt),
      slowness: observer.view?.slowness ?? null,
      readings: readingsOf(observer, cluster.now).filter(
        (reading) =>
          (about === undefined || observer.name === about || reading.server === about) &&
          (!onlyTrouble || isTrouble(reading)),
      ),
    }))
    .filter(({ server, readings }) => readings.length > 0 || (!onlyTrouble && (about ?? server) === server));
}

function readingsOf({ view }: ClusterServer, now: number): ReadingView[] {
  return [...(view?.readings.values() ?? [])]
    .map(({ probedAt, answeredAt, ...rest }) => ({
      ...rest,
      probedAgeMs: Math.max(0, now - probedAt),
      answeredAgeMs: answeredAt === null ? null : Math.max(0, now - answeredAt),
    }))
    .sort((a, b) => (a.server < b.server ? -1 : 1));
}

function isTrouble({ reach, result, closed }: ReadingView): boolean {
  return reach !== 'answers' || result !== 'open' || closed.length > 0;
}
