// What bricks report of scrubs, and states in which a scrub has ended.
import { withScrubs } from '../../../coordinator/core/cluster/scrubs.ts';
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { followScrubs } from '../../../coordinator/core/scrubs/follow-scrubs.ts';
import { requestScrub } from '../../../coordinator/core/scrubs/request-scrub.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import type { BrickScrub, Difference, ScrubResult } from '../../../shared/model/report/scrub.ts';
import {
  alikeServers,
  type ClusterSpec,
  morning,
  seenValue,
  type VolumeSpec,
} from '../clusters/cluster-builder.ts';
import { gluster } from './section-changes.ts';

export const threeBricks = (volume: string, disk = 'b1'): string[] =>
  [1, 2, 3].map((n) => `gluster${n}:${disk}/${volume}`);

export function clusterWith(change: Partial<VolumeSpec> = {}): ClusterSpec {
  const vol1 = { kind: 'replicate', members: 3, bricks: threeBricks('vol1'), ...change } as const;
  return { servers: alikeServers(3, { b1: {}, b2: {} }), volumes: { vol1 } };
}

export function ableToScrub(report: Report): Report {
  return { ...report, ticket: 'a'.repeat(16) };
}

export function difference(path: string, change: Partial<Difference> = {}): Difference {
  return { path, aspects: ['content'], copies: [], outliers: [2], ...change };
}

export function scrubResult(change: Partial<ScrubResult> = {}): ScrubResult {
  const none = { count: 0, examples: [] };
  const { differences = [] } = change;
  return {
    ...{ round: 1, names: 1200, bytes: 0, suspects: 0, differing: differences.length, differences },
    ...{
      busy: none,
      healing: none,
      unreadable: none,
      report: '/var/lib/mortar/scrub/report' as AbsolutePath,
      ...change,
    },
  };
}

export function withParts(report: Report, scrubs: BrickScrub[]): Report {
  return { ...report, sections: { ...report.sections, ...gluster(() => ({ scrubs }))(report.sections) } };
}

/** `state` with a requested scrub of its first volume, of which each brick reports `part`. A result in it is stored. */
export function scrubbed(state: State, part: Partial<BrickScrub>, readsContent = true): State {
  const able = mapReports(state, ableToScrub);
  const answer = requestScrub(able, viewCluster(able, morning).volumes[0]!, readsContent, morning - 60_000);
  if ('refusal' in answer) throw new Error(answer.refusal);
  const { volumeId, sets } = answer.record;
  const reporting = mapReports({ ...able, scrubs: withScrubs(state.scrubs, [answer.record]) }, (report) =>
    withParts(
      report,
      seenValue(report.sections.bricks).flatMap(({ volume, path }) => {
        const brick = `${report.server}:${path}`;
        const set = sets.find(({ bricks }) => bricks.includes(brick));
        if (!set?.job) return [];
        const idle = {
          key: 'a'.repeat(32),
          listed: part.result?.round ?? 0,
          running: null,
          progress: null,
          problem: null,
        };
        const result = (set.bricks[0] === brick && part.result) || null;
        return { id: set.job.id, volume, volumeId, path, ...idle, ...part, result };
      }),
    ),
  );
  const ended = followScrubs(reporting, viewCluster(reporting, morning));
  return { ...reporting, scrubs: withScrubs(reporting.scrubs, ended) };
}

function mapReports(state: State, change: (report: Report) => Report): State {
  const servers = [...state.servers].map(
    ([name, each]) => [name, { ...each, report: change(each.report) }] as const,
  );
  return { ...state, servers: new Map(servers) };
}
