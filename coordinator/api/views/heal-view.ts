// The pending heals of a volume: how many, whether they decrease, and the oldest entries with their reasons.
import { type Static, Type } from 'typebox';
import { Gfid } from '../../../shared/model/entry-names.ts';
import { VolumeName } from '../../../shared/model/names.ts';
import { mostPendingHeals } from '../../../shared/model/report/brick.ts';
import { describeEntry } from '../../../shared/model/report/heal-entries.ts';
import { type HealReason, healReasons } from '../../../shared/model/report/heal-reasons.ts';
import { Nullable, OneOf } from '../../../shared/model/schema.ts';
import {
  brickSpec,
  bricksOf,
  type ClusterBrick,
  type ClusterVolume,
  hasOwnRelease,
} from '../../core/cluster/cluster.ts';
import { inspectionOf, isFullyInspected } from '../../core/redundancy/heals/compared-entries.ts';
import { splitEntries, stuckEntries } from '../../core/redundancy/heals/faulty-entries.ts';
import { waitingEntries } from '../../core/redundancy/heals/waiting-entries.ts';
import { Count } from './page.ts';

export const HealView = Type.Object({
  volume: VolumeName,
  bricks: Type.Array(
    Type.Object({
      brick: Type.String({ description: 'HOST:/PATH' }),
      pending: Nullable(
        Type.Integer({
          description: `Entries that wait to be healed from this brick, up to ${mostPendingHeals}.`,
        }),
      ),
      changePerMinute: Nullable(
        Type.Number({
          description: 'Over the last five minutes at most. Negative while the backlog shrinks.',
        }),
      ),
      needsUpgrade: Type.Boolean({
        description: 'Whether its agent has another release than the coordinator.',
      }),
    }),
    { description: 'Those with pending heals, or with an unknown number.' },
  ),
  splitBrainCount: Count,
  stuckCount: Count,
  isComplete: Type.Boolean({ description: 'Whether `entries` has all that are pending.' }),
  entries: Type.Array(
    Type.Object({
      path: Type.String({
        description: '`<gfid:…>` if it has none. Unusual bytes are a backslash and three octal digits.',
      }),
      gfid: Gfid,
      subvolume: Count,
      since: Type.Number({ description: 'When an agent first saw it, ms since 1970.' }),
      reason: OneOf(Object.keys(healReasons) as HealReason[], {
        description: 'Later versions can add reasons.',
      }),
      sentence: Type.String(),
    }),
    { description: 'Split-brain first, then the oldest.' },
  ),
});
export type HealView = Static<typeof HealView>;

/** Bricks are counted twice a minute. */
const leastTrendMs = 40_000;

export function hasHeals(whole: ClusterVolume): boolean {
  return waitingBricks(whole).length > 0 || splitEntries(whole).length > 0;
}

export function viewHeals(whole: ClusterVolume, mostEntries: number): HealView {
  const entries = waitingEntries(whole);
  return {
    volume: whole.volume.name,
    bricks: waitingBricks(whole).map((member) => ({
      brick: brickSpec(member.brick),
      pending: pendingOn(member),
      changePerMinute: changePerMinute(member),
      needsUpgrade: member.server !== null && !hasOwnRelease(member.server),
    })),
    splitBrainCount: splitEntries(whole).length,
    stuckCount: stuckEntries(whole).length,
    isComplete: entries.length <= mostEntries && isFullyInspected(whole),
    entries: entries
      .slice(0, mostEntries)
      .map((entry) => ({ ...entry, path: describeEntry(entry), sentence: healReasons[entry.reason] })),
  };
}

function waitingBricks(whole: ClusterVolume): ClusterBrick[] {
  const { kind, status } = whole.volume;
  return kind === 'distribute' || status !== 'started'
    ? []
    : bricksOf(whole).filter((member) => pendingOn(member) !== 0);
}

function pendingOn({ server, seen }: ClusterBrick): number | null {
  return server?.isFresh ? (seen?.pendingHeals ?? null) : null;
}

function changePerMinute(member: ClusterBrick): number | null {
  const [inspection, pending] = [inspectionOf(member), pendingOn(member)];
  if (inspection === undefined || pending === null || pending >= mostPendingHeals) return null;
  const { startedAt, earlier } = inspection;
  const spanMs = startedAt - earlier.at;
  return spanMs < leastTrendMs ? null : Math.round(((pending - earlier.count) * 600_000) / spanMs) / 10;
}
