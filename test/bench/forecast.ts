// A backtest of when to grow: Mortar's rule beside a plain level and Prometheus' predict_linear, on generated traces of
// three months. Every growth is there a day after the rule has asked for it, as when a person approves plans in the morning.
// All start on a volume of which nothing is known. What full and needless mean stands in backtest.ts; subvolumes added
// are told beside, because who buys more at once asks less often.
import type { Bench, BenchRow } from './bench.ts';
import { backtest, type Result } from './forecast/backtest.ts';
import { mortarRule } from './forecast/mortar-rule.ts';
import { type NamedRule, rivals } from './forecast/rules.ts';
import { days, type Family, families, givesWarning, makeTrace } from './forecast/traces.ts';

/** Not those on which the rule was chosen (1 to 50): on these it was first run when it was finished. */
const allSeeds = Array.from({ length: 30 }, (_, index) => 1001 + index);
const shortSeeds = allSeeds.slice(0, 1);
const delayMs = 24 * 3_600_000;
const fullDespiteWarning = 'full disks despite a day of warning';

type Results = ReadonlyMap<Family, readonly Result[]>;

export const forecast: Bench = {
  name: 'forecast',
  question: 'Which rule grows volumes in time, and how often for nothing?',
  async run(say, isShort) {
    const seeds = isShort ? shortSeeds : allSeeds;
    const mine = resultsOf(mortarRule, seeds, say);
    const rows = rivals.flatMap((rule) => rowsBeside(rule.name, mine, resultsOf(rule, seeds, say)));
    // One seed is too little to compare rates.
    return isShort ? rows.filter(({ what }) => what === fullDespiteWarning) : rows;
  },
};

function resultsOf(rule: NamedRule, seeds: readonly number[], say: (line: string) => void): Results {
  const results = new Map(
    families.map((family) => [family, seeds.map((seed) => backtest(makeTrace(family, seed), rule, delayMs))]),
  );
  for (const [family, of] of results) {
    const sum = (count: (result: Result) => number) => of.reduce((all, result) => all + count(result), 0);
    say(
      `  ${rule.name}, ${family}: ${sum((one) => one.growths)} growths, ${sum((one) => one.needless)} needless, ${sum((one) => one.full)} full`,
    );
  }
  return results;
}

function rowsBeside(name: string, mine: Results, theirs: Results): BenchRow[] {
  const row = (what: string, unit: string, valuesOf: (results: Results) => number[]) => ({
    group: `beside ${name}`,
    what,
    samples: { unit, values: valuesOf(mine) },
    besides: { what: name, samples: { unit, values: valuesOf(theirs) } },
  });
  const full = row(fullDespiteWarning, 'in all', (results) => [fullOf(results, true)]);
  const burst = row('full disks in bursts of hours', 'in all', (results) => [fullOf(results, false)]);
  const needless = row('needless expansions', 'per 100 volume-months', (results) => [needlessOf(results)]);
  const added = row('subvolumes added', 'per 100 volume-months', (results) => [addedOf(results)]);
  const lead = row('time from the decision to 90% full', 'h', (results) => leadsOf(results));
  return [
    { ...full, goal: { sentence: 'none', isMet: fullOf(mine, true) === 0 } },
    { ...burst, goal: null },
    { ...needless, goal: { sentence: 'fewer', isMet: needlessOf(mine) < needlessOf(theirs) } },
    { ...added, goal: null },
    { ...lead, isHigherBetter: true, goal: null },
  ];
}

function fullOf(results: Results, warned: boolean): number {
  const of = [...results].filter(([family]) => givesWarning(family) === warned).flatMap(([, each]) => each);
  return of.reduce((sum, { full }) => sum + full, 0);
}

function needlessOf(results: Results): number {
  return perVolumeMonths(results, ({ needless }) => needless);
}

function addedOf(results: Results): number {
  return perVolumeMonths(results, ({ added }) => added);
}

function perVolumeMonths(results: Results, count: (result: Result) => number): number {
  const all = [...results.values()].flat();
  const months = (all.length * days) / 30;
  return (100 * all.reduce((sum, result) => sum + count(result), 0)) / months;
}

function leadsOf(results: Results): number[] {
  const leads = [...results.values()].flat().flatMap(({ leadHours }) => leadHours);
  return leads.length === 0 ? [Number.NaN] : leads;
}
