// The result of one check of a doctor command, PURE: the condition, and a remedy if there is a problem.
import { describeError, errorCodeOf } from './errors.ts';

export type Condition = 'ok' | 'warning' | 'wrong' | 'unknown';

/** Colour names for the terminal. */
export const conditionColours = { ok: 'green', warning: 'yellow', wrong: 'red', unknown: 'yellow' } as const;

export interface Diagnosis {
  readonly condition: Condition;
  readonly sentence: string;
  /** A command, or where to look. Null if no action is needed. */
  readonly remedy: string | null;
}

/** An observed value, or a sentence that says why it could not be read. */
export type Sight<T> = { readonly value: T } | { readonly problem: string };

/** Returns the result of `look`. Never rejects, because a failed observation is itself a result. */
export async function sightOf<T>(look: () => Promise<T>): Promise<Sight<T>> {
  try {
    return { value: await look() };
  } catch (error) {
    return { problem: describeError(error) };
  }
}

/** The result of a check with the name of that check. */
export interface Examined extends Diagnosis {
  readonly check: string;
}

export function fine(sentence: string): Diagnosis {
  return { condition: 'ok', sentence, remedy: null };
}

export function ailing(
  condition: Exclude<Condition, 'ok'>,
  sentence: string,
  remedy: string | null,
): Diagnosis {
  return { condition, sentence, remedy };
}

/** Applies `checks` to `facts` in their order. Checks that return null are left out. */
export function examine<T>(
  facts: T,
  checks: Readonly<Record<string, (facts: T) => Diagnosis | null>>,
): Examined[] {
  return Object.entries(checks).flatMap(([check, judge]) => {
    const diagnosis = judge(facts);
    return diagnosis === null ? [] : [{ check, ...diagnosis }];
  });
}

/** Returns the only result for a daemon whose configuration is invalid, because nothing else can be checked. Throws any other `error`. */
export function badConfiguration(error: unknown, file: string): Examined[] {
  if (errorCodeOf(error) !== 'bad-config') throw error;
  return [
    { check: 'configuration', ...ailing('wrong', describeError(error), `For all settings: man 5 ${file}`) },
  ];
}

/** Returns the exit code of a doctor command: 0 if everything could be checked and is OK, 2 if attention is required. */
export function exitCodeOf(examined: readonly Examined[]): 0 | 2 {
  return examined.every(({ condition }) => condition === 'ok') ? 0 : 2;
}

/** Formats the results: two columns and the sentence, with the remedy below. `paint` may colour the first word. */
export function renderExamined(
  examined: readonly Examined[],
  paint: (word: string, condition: Condition) => string = (word) => word,
): string {
  const width = Math.max(0, ...examined.map(({ check }) => check.length));
  const lines = examined.map(({ check, condition, sentence, remedy }) => {
    const mark = paint(condition, condition) + ' '.repeat('warning'.length - condition.length);
    const below = remedy === null ? '' : `${' '.repeat('warning'.length + 2)}${remedy}\n`;
    return `${mark}  ${check.padEnd(width)}  ${sentence}\n${below}`;
  });
  return lines.join('');
}
