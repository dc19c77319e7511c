// Adds figures of which some may be unknown.

/** Returns null if any of `values` is null. */
export function sumKnown(values: readonly (number | null)[]): number | null {
  return values.reduce((sum, value) => (sum === null || value === null ? null : sum + value), 0);
}
