// The scrubs of a volume as the API returns them, PURE: the one in progress, what the last one has shown, and the next.
import { type Static, Type } from 'typebox';
import { dayMs } from '../../../shared/lib/time.ts';
import { ServerName, VolumeName } from '../../../shared/model/names.ts';
import { Difference } from '../../../shared/model/report/scrub.ts';
import { Nullable, OneOf } from '../../../shared/model/schema.ts';
import { ScrubTimes, scrubReasons } from '../../../shared/model/volume/scrub-record.ts';
import { brickSpec, bricksOf, type ClusterVolume } from '../../core/cluster/cluster.ts';
import { countUnjudged, differencesOf, never, scrubbedSets } from '../../core/cluster/scrubs.ts';
import { describeCrashed } from '../../core/redundancy/crashed-bricks.ts';
import {
  describeBlindSpots,
  describeUnjudged,
  judgeScrubs,
  sum,
  verdicts,
} from '../../core/scrubs/describe-scrub.ts';
import { acceptUnproved, cancelScrub } from '../../core/scrubs/request-scrub.ts';
import { nextScrub } from '../../core/scrubs/schedule-scrubs.ts';
import { scrubProgress } from '../../core/scrubs/scrub-progress.ts';
import { rateOf, whyNoScrub } from '../../core/scrubs/scrub-turns.ts';
import type { Current } from '../../loop/current.ts';
import { exposeGauges, seconds } from './expose-gauges.ts';
import { Count } from './page.ts';
import { Standing, standing } from './standing.ts';

const mostShown = 200;
/** How long the possible losses of a crash are mentioned. */
const blindSpotMs = 7 * dayMs;

export const ScrubSummaryView = Type.Object({
  /** When all names were last seen equal, in ms since 1970. A scrub that could not judge one of them is no proof. */
  proved: ScrubTimes,
  /** The names that differ, or have differed and are not yet seen equal. */
  differing: Count,
  isRunning: Type.Boolean(),
});
export type ScrubSummaryView = Static<typeof ScrubSummaryView>;

export const ScrubView = Type.Object({
  volume: VolumeName,
  ...ScrubSummaryView.properties,
  /** Null while none runs, and the last one has found nothing. */
  standing: Nullable(Standing),
  /** Why no scrub can be started. */
  obstacle: Nullable(Type.String()),
  running: Nullable(
    Type.Object({
      reason: OneOf(scrubReasons),
      /** What it compares, in words. */
      extent: Type.String(),
      askedAt: Count,
      percent: Type.Integer({ minimum: 0, maximum: 100 }),
      /** Read so far, on one brick of each subvolume. */
      names: Count,
      bytes: Count,
      timeLeftMs: Nullable(Count),
      /** Why no brick is read now. It goes on automatically. */
      whyPaused: Nullable(Type.String()),
      canCancel: Type.Boolean(),
    }),
  ),
  /** Of the scrubs that have ended. `equal` is only about what the sentence names. */
  verdict: OneOf(verdicts),
  sentence: Type.String(),
  /** For `equal`, that of the subvolume with the oldest result. */
  endedAt: Nullable(Count),
  /** The names that were busy, had pending heals, or could not be read. */
  unjudged: Count,
  /** The first 200. Empty while they are compared again. */
  differences: Type.Array(
    Type.Object({
      ...Type.Pick(Difference, ['path', 'shardOf', 'aspects']).properties,
      /** From 0. A directory can differ in several. */
      subvolume: Count,
      /** The bricks that disagree with the majority. Empty if there is none. */
      outliers: Type.Array(Type.String()),
    }),
  ),
  /** The files with all paths. */
  lists: Type.Array(Type.Object({ server: ServerName, path: Type.String() })),
  /** What Mortar cannot know, one sentence each. */
  unknowns: Type.Array(Type.String()),
  /** Whether a finding is left that no comparison can end, but an operator can. */
  canAccept: Type.Boolean(),
  next: Nullable(Type.Object({ at: Count, readsContent: Type.Boolean() })),
  /** For each brick. Null if there is no limit. */
  bytesPerSecond: Nullable(Count),
});
export type ScrubView = Static<typeof ScrubView>;

/** Null for a volume without copies. */
export function summarizeScrubs({ state }: Current, whole: ClusterVolume): ScrubSummaryView | null {
  if (whole.volume.kind === 'distribute') return null;
  const { proved = never, sets = [] } = state.scrubs?.get(whole.volume.id) ?? {};
  const differing = sum(differencesOf(state, whole).map(({ found }) => found.count));
  return { proved, differing, isRunning: sets.some(({ job }) => job !== null) };
}

export function viewScrubs(current: Current, whole: ClusterVolume): ScrubView {
  const { state, cluster, now } = current;
  const { volume } = whole;
  const sets = scrubbedSets(state, whole);
  const ended = sets.flatMap(({ last }) => last ?? []);
  const obstacle = whyNoScrub(whole);
  const progress = scrubProgress(state, cluster, whole);
  const open = differencesOf(state, whole);
  const judged = judgeScrubs(state, whole);
  const endings = ended.map(({ endedAt }) => endedAt).sort((a, b) => a - b);
  const recent = sets.filter(({ blindSpot }) => blindSpot && now - blindSpot.noticedAt < blindSpotMs);
  return {
    volume: volume.name,
    ...(summarizeScrubs(current, whole) ?? { proved: never, differing: 0, isRunning: false }),
    standing: scrubStanding(judged.verdict, progress),
    obstacle,
    running: progress && { ...progress, canCancel: 'record' in cancelScrub(state, whole, now) },
    ...judged,
    endedAt: (judged.verdict === 'equal' ? endings[0] : endings.at(-1)) ?? null,
    unjudged: sum(ended.map(({ result }) => (result ? countUnjudged(result) : 0))),
    differences: open
      .flatMap(({ subvolume, differences }) => differences.map((each) => ({ ...each, subvolume })))
      .slice(0, mostShown)
      .map(({ path, shardOf, aspects, outliers, subvolume }) => ({
        path,
        ...(shardOf !== undefined && { shardOf }),
        aspects,
        subvolume: subvolume.index,
        outliers: subvolume.bricks.flatMap(({ brick }, at) =>
          outliers.includes(at) ? brickSpec(brick) : [],
        ),
      })),
    lists: open.flatMap(({ subvolume: { bricks, index }, differences }) => {
      const [server, path] = [bricks[0]?.server?.name, sets[index]?.last?.result?.report];
      return server && path && differences.length > 0 ? { server, path } : [];
    }),
    // Without differences, the sentence has the names that were not judged.
    unknowns: [
      describeCrashed(bricksOf(whole)),
      open.length > 0 && describeUnjudged(ended),
      describeBlindSpots(volume, recent),
    ].flatMap((sentence) => sentence || []),
    canAccept: 'record' in acceptUnproved(state, whole, now),
    next: obstacle === null ? nextScrub(state, volume, now) : null,
    bytesPerSecond: rateOf(state, volume, progress?.reason),
  };
}

function scrubStanding(
  verdict: ScrubView['verdict'],
  running: { whyPaused: string | null } | null,
): Standing | null {
  if (verdict === 'differ') return standing('copies differ', 'critical');
  if (running === null) return verdict === 'failed' ? standing('failed', 'warning') : null;
  return running.whyPaused === null ? standing('in progress', 'busy') : standing('paused', 'quiet');
}

export function exposeScrubs(current: Current): string {
  const volumes = current.cluster.volumes.flatMap((each) => {
    const summary = summarizeScrubs(current, each);
    return summary === null ? [] : { ...summary, volume: each.volume.name };
  });
  const proofs = volumes.flatMap(({ volume, proved }) => [
    { volume, compared: 'metadata', at: proved.metadataAt },
    { volume, compared: 'content', at: proved.contentAt },
  ]);
  return (
    exposeGauges(proofs, ({ volume, compared }) => ({ volume, compared }), {
      mortar_volume_proved_equal_timestamp_seconds: [
        'When a scrub last found all copies equal; missing if none has',
        ({ at }) => seconds(at),
      ],
    }) +
    exposeGauges(volumes, ({ volume }) => ({ volume }), {
      mortar_volume_differing_names: ['Names whose copies are known to differ', ({ differing }) => differing],
      mortar_volume_scrubbing: ['Whether a scrub is in progress or paused', ({ isRunning }) => isRunning],
    })
  );
}
