// The seeds that every landing runs. proof/ has further ones for the full run.
import { drillNames } from './drills.ts';
import type { FocusName } from './focuses.ts';

/** Everything that determines a run. */
export interface Seed {
  readonly seed: number;
  readonly focus: FocusName | undefined;
}

export function seedsFrom(from: number, count: number, focus?: FocusName): Seed[] {
  return Array.from({ length: count }, (_, index) => ({ seed: from + index, focus }));
}

export function drillSeeds(from: number, count: number): Seed[] {
  return drillNames.flatMap((name) => seedsFrom(from, count, name));
}

/** The drills order every kind of step. */
export const gateSeeds = [...seedsFrom(1, 120), ...drillSeeds(1, 6)];
