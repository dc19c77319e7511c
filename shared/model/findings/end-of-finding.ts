// Matches journal entries about the beginning and the end of the same finding. They have the same sentence, unless the coordinator was
// restarted in between.

interface Entry {
  readonly at: number;
  readonly finding?: { readonly sentence: string; readonly endedAt: number | null };
}

/**
 * When the finding that `entry` reports has ended, in ms since 1970. Null for other entries, and if `ends`, the entries `finding-ended`
 * with the newest first, do not show it.
 */
export function endOfFinding({ at, finding }: Entry, ends: readonly Entry[]): number | null {
  if (finding?.endedAt !== null) return null;
  const end = ends.findLast((each) => each.at >= at && each.finding?.sentence === finding.sentence);
  return end?.finding?.endedAt ?? null;
}
