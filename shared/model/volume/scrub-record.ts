// What the coordinator stores about the scrubs of a volume. The lists and the details of differences stay on the bricks
// (report/scrub.ts). Times are ms since 1970.
import { type Static, Type } from 'typebox';
import { VolumeId } from '../names.ts';
import { CrashId } from '../report/crash.ts';
import { ScrubId, ScrubResult } from '../report/scrub.ts';
import { Nullable, OneOf } from '../schema.ts';

const Time = Type.Integer({ minimum: 0 });
const Count = Type.Integer({ minimum: 0 });

/** The metadata of all names is always compared. `since` limits the content to recent changes. */
const Extent = Type.Object({ readsContent: Type.Boolean(), since: Nullable(Time) });
export type Extent = Static<typeof Extent>;

/** The most urgent first. `recheck` looks again at what an earlier scrub has left open. */
export const scrubReasons = ['crash', 'heal', 'recheck', 'request', 'schedule'] as const;

const ScrubJob = Type.Object({
  ...Extent.properties,
  /** That of the lists on the bricks. */
  id: ScrubId,
  reason: OneOf(scrubReasons),
  askedAt: Time,
  /** The crashes that it began after, and whose windows it covers. */
  crashes: Type.Array(CrashId),
  /** Above 1 if it continues the lists of a scrub that ended at `readAt`. */
  leastRound: Type.Integer({ minimum: 1 }),
  readAt: Type.Optional(Time),
  /** How many looks in a row have come before it without a new reason. */
  repeats: Count,
  /** Since when it cannot read, for another reason than other scrubs. */
  pausedAt: Type.Optional(Time),
  failures: Type.Optional(Type.Object({ count: Count, at: Time })),
});
export type ScrubJob = Static<typeof ScrubJob>;

export const unjudgedKinds = ['busy', 'healing', 'unreadable'] as const;

const ScrubSummary = Type.Omit(ScrubResult, ['suspects', 'differences']);
export type ScrubSummary = Static<typeof ScrubSummary>;

/** Without a result and a problem, it was cancelled. */
const EndedJob = Type.Object({
  ...ScrubJob.properties,
  endedAt: Time,
  result: Nullable(ScrubSummary),
  problem: Nullable(Type.String()),
});
export type EndedJob = Static<typeof EndedJob>;

/** Differences stay until a scrub of at least their extent has seen them equal. */
const Found = Type.Object({
  ...Extent.properties,
  count: Count,
  /** The first few. Of a long path, only the end. */
  paths: Type.Array(Type.String()),
  /** How many of the reported ones have no copy that is known to be wrong. */
  undecided: Count,
  /** Set if the lists on the bricks began after them, so that they may be among the names that were not judged. */
  isUntraced: Type.Boolean(),
  /** Some names that were not judged either, and are none of them. */
  others: Type.Array(Type.String()),
  /** The positions of the bricks that were just healed. Set only if all reported differences are wrong fragments on them. */
  healed: Type.Optional(Type.Array(Count)),
});
export type Found = Static<typeof Found>;

/** When all names were last seen equal. A proof of the content is also one of the metadata. */
export const ScrubTimes = Type.Object({ metadataAt: Nullable(Time), contentAt: Nullable(Time) });
export type ScrubTimes = Static<typeof ScrubTimes>;

/** The time before a crash for which no brick can tell what was written. */
const BlindSpot = Type.Object({ since: Time, until: Time, noticedAt: Time, crashes: Type.Array(CrashId) });
export type BlindSpot = Static<typeof BlindSpot>;

/** The check of a dispersed subvolume after a heal. `backAt` is missing while a brick still misses writes. */
const OwedScrub = Type.Object({
  since: Nullable(Time),
  healed: Type.Array(Count),
  backAt: Type.Optional(Time),
});
export type OwedScrub = Static<typeof OwedScrub>;

const SetScrubs = Type.Object({
  /** As HOST:/PATH, in the order of the subvolume. */
  bricks: Type.Array(Type.String()),
  job: Nullable(ScrubJob),
  last: Nullable(EndedJob),
  found: Nullable(Found),
  proved: ScrubTimes,
  owed: Type.Optional(OwedScrub),
  /** Of the last crash without a survivor. */
  blindSpot: Type.Optional(BlindSpot),
  /** The crashes that an operator has ended without a proof. */
  accepted: Type.Optional(Type.Array(CrashId)),
});
export type SetScrubs = Static<typeof SetScrubs>;

export const VolumeScrubs = Type.Object({
  volumeId: VolumeId,
  /** Empty only in the change that deletes the record. */
  sets: Type.Array(SetScrubs),
  /** When scrubs of the whole volume were last asked for. The schedule counts from there. */
  asked: ScrubTimes,
  /** The oldest proof of its subvolumes, when all last had one. */
  proved: ScrubTimes,
});
export type VolumeScrubs = Static<typeof VolumeScrubs>;
