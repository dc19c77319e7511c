// Chooses the files of each command, by their tier and their last results.
import type { Tier } from '../../slow-tests.ts';
import { byUrgency, type History, hasFullyPassed, whyOwed } from '../results/owed-tests.ts';
import { estimateSeconds } from './lanes.ts';
import type { TestFile } from './list-tests.ts';

/** The usual duration of the gate after `npm test`. */
export const gateSeconds = 40 * 60;

const inMain: readonly Tier[] = ['main', 'main+turn'];
const inTurn: readonly Tier[] = ['turn', 'main+turn'];

/** Each takes the files with the longest first, and keeps that order. */
const suites = {
  main: (files) => ofTiers(files, inMain),
  gate: fillGate,
  owed: owedTests,
  all: (files, history) => files.filter((file) => file.tier !== 'manual' && !hasFullyPassed(file, history)),
} satisfies Record<string, (files: readonly TestFile[], history: History) => TestFile[]>;

export type Suite = keyof typeof suites;

export function isSuite(word: string): word is Suite {
  return Object.hasOwn(suites, word);
}

export function selectTests(files: readonly TestFile[], suite: Suite, history: History): TestFile[] {
  return suites[suite](files, history);
}

export function owedTests(files: readonly TestFile[], history: History): TestFile[] {
  return ofTiers(files, ['gate', ...inTurn, 'long']).filter((file) => whyOwed(file, history) !== null);
}

/** A file that does not fit is left out, and later ones may fill the gap. */
function fillGate(files: readonly TestFile[], history: History): TestFile[] {
  let chosen = ofTiers(files, ['gate']);
  for (const next of byUrgency(ofTiers(files, inTurn), history)) {
    const more = files.filter((file) => file === next || chosen.includes(file));
    if (estimateSeconds(more) <= gateSeconds) chosen = more;
  }
  return chosen;
}

function ofTiers(files: readonly TestFile[], tiers: readonly Tier[]): TestFile[] {
  return files.filter(({ tier }) => tiers.includes(tier));
}
