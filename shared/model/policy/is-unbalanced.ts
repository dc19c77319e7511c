// Whether a rebalance helps a volume more than new bricks. In a file without schemas, so the command can load it quickly.

interface Filled {
  readonly space: { readonly sizeBytes: number; readonly freeBytes: number } | null;
  readonly subvolumes: readonly unknown[];
}

/** Whether the volume as a whole has the space that one subvolume lacks. More bricks would not empty that subvolume. */
export function isUnbalanced(
  { space, subvolumes }: Filled,
  level: { readonly freePercent: number },
): boolean {
  if (subvolumes.length < 2 || space === null || space.sizeBytes === 0) return false;
  return (100 * space.freeBytes) / space.sizeBytes >= level.freePercent;
}
