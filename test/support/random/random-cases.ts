// Sets the number of random cases of a test: a fifth in `npm test`, all in the gate.
import { expect } from 'vitest';
import { testPart } from '../runner/test-part.ts';

/** Returns `all`, or the share of it set in MORTAR_RANDOM_SHARE, a number above 0 (10 is ten times as many); at least one. */
export function randomCases(all: number): number {
  const share = Number(process.env.MORTAR_RANDOM_SHARE ?? (testPart() === 'main' ? 0.2 : 1));
  if (!(share > 0)) throw new Error(`MORTAR_RANDOM_SHARE must be a number above 0`);
  return Math.max(1, Math.ceil(all * share));
}

/** With fewer cases, chance alone could make the share too small. */
const enoughCases = 100;

/** Fails if at most `share` of the random `cases` have led to a plan, because a law about plans would then be kept by doing nothing. */
export function expectPlans(plans: number, cases: number, share: number): void {
  if (cases >= enoughCases) expect(plans / cases).toBeGreaterThan(share);
}

/** Returns the same share of a fixed list of cases, evenly distributed. */
export function spreadCases<T>(all: readonly T[]): T[] {
  const count = Math.min(all.length, randomCases(all.length));
  return Array.from({ length: count }, (_, index) => all[Math.floor((index * all.length) / count)] as T);
}
