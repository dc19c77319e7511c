// Selects the marks of a heal index that are compared with the other bricks. PURE. Half of them are the oldest. The other half changes with
// each round, so that entries which never heal do not hide the rest.
import { isUuid } from '../../brick/handles.ts';

export interface Sampling {
  readonly size: number;
  /** Counts the samples of the brick. */
  readonly round: number;
}

/** Listing this many names costs about as much as inspecting one entry. */
export const listedPerSampled = 100;

export function sampleMarks(
  names: readonly string[],
  { size, round }: Sampling,
  markedSince: (gfid: string) => number,
): string[] {
  const ages = Map.groupBy(names.filter(isUuid), markedSince);
  const byAge = [...ages].sort(([a], [b]) => a - b).flatMap(([, gfids]) => gfids);
  const half = Math.ceil(size / 2);
  return [...byAge.slice(0, half), ...partInTurn(byAge.slice(half), size - half, round)];
}

export function partInTurn(items: readonly string[], size: number, round: number): string[] {
  const start = (round % Math.max(1, Math.ceil(items.length / size))) * size;
  return items.slice(start, start + size);
}
