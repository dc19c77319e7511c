// Builds sections of a report that were read successfully.

/** Returns a function that wraps a value in a section that was read at `time`, in ms since 1970. */
export function seenAt(time: number): <T>(value: T) => { kind: 'seen'; seenAt: number; value: T } {
  return (value) => ({ kind: 'seen', seenAt: time, value });
}
