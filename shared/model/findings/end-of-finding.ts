// Matches journal entries about the beginning and the end of the same finding. They have the same sentence, unless the coordinator was
// restarted in between.

interface Entry {
  readonly at: number;
  readonly event: string;
  readonly message: string;
}

/**
 * When the finding that `entry` reports has ended, in ms since 1970. Null for other entries, and if `ends`, the entries `finding-ended`
 * with the newest first, do not show it.
 */
export function endOfFinding({ at, event, message }: Entry, ends: readonly Entry[]): number | null {
  if (event !== 'finding-began') return null;
  const start = `${message.replace(/^new finding: /, 'resolved: ')} (ended at `;
  const end = ends.findLast((each) => each.at >= at && each.message.startsWith(start));
  return end === undefined ? null : Date.parse(end.message.slice(start.length, -1));
}
