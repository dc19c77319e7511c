// Why an entry waits for its heal. Programs use the codes, and the command line and the page share the words.

const splitBrains = {
  'data-split': 'split-brain: different content',
  'metadata-split': 'split-brain: different owner, mode or attributes',
  'gfid-split': 'split-brain: different files with one name',
  'type-split': 'split-brain: different file types with one name',
} as const;

const deadEnds = {
  nameless: 'cannot heal: the file has no name on any brick',
  'not-created': 'cannot heal: missing on a brick, and its directory has no pending heal',
  'stale-mark': 'cannot heal: the file no longer exists',
} as const;

export const healReasons = {
  ...splitBrains,
  ...deadEnds,
  'brick-down': 'a brick of its subvolume is down or unreachable',
  'healing-off': 'self-heal is turned off',
  'daemon-down': 'the self-heal daemon is down',
  'holds-split': 'contains a name in split-brain',
  'directory-first': 'its directory must heal first',
  deleted: 'deleted; the self-heal daemon removes its mark',
  queued: 'queued for the self-heal daemon',
  'not-compared': 'its copies are not compared yet',
} as const;

export type HealReason = keyof typeof healReasons;
/** A reason that waiting does not end. */
export type HealFault = keyof typeof splitBrains | keyof typeof deadEnds;

export function isSplitBrain(reason: HealReason): boolean {
  return reason in splitBrains;
}

/** Whether the copies have the same path, instead of the same gfid. */
export function isNameSplit(reason: HealReason): boolean {
  return reason === 'gfid-split' || reason === 'type-split';
}

export function describeTrend(changePerMinute: number | null): string {
  if (changePerMinute === null) return 'unknown';
  if (changePerMinute === 0) return 'unchanged';
  return `${changePerMinute < 0 ? 'shrinking' : 'growing'} by ${Math.abs(changePerMinute)} per minute`;
}
