// Answers every question about the hazards of a volume from the table. Previews, approvals, orders, risks and findings all ask here, so they
// cannot disagree. Only the detectors that a question needs are run.

import { memoize } from '../../../shared/lib/memoize.ts';
import type { Risk } from '../../../shared/model/plan/risk.ts';
import { bricksOf } from '../cluster/cluster.ts';
import type { Effect, Hazard, Operation, Setting, Situation, Symptom } from './hazard.ts';
import { hazardTable } from './hazard-table.ts';

/** All lists are in the order of the table. */
export interface Assessment {
  refusals(...operations: Operation[]): string[];
  waits(...operations: Operation[]): string[];
  /** All that prevents the operations, including the closed `gates`. Refusals come first, because no other repair helps before. */
  obstacles(operations: readonly Operation[], gates?: readonly string[]): string[];
  risks(...operations: Operation[]): Risk[];
  settings(operation: Operation): Setting[];
  findings(): Symptom[];
}

export function assess(situation: Situation, table: readonly Hazard[] = hazardTable): Assessment {
  const present = <K extends Effect['kind']>(kind: K, operations: readonly Operation[]) =>
    effectsIn(table, kind, operations).flatMap(({ hazard, effect }) => {
      if (!applies(hazard, situation)) return [];
      const { detect }: Effect = effect;
      const sentence = typeof detect === 'string' ? detect : detect(situation);
      return sentence === null ? [] : [{ effect, sentence }];
    });
  const refusals = (...operations: Operation[]) =>
    present('refuse', operations).map(({ sentence }) => sentence);
  const waits = (...operations: Operation[]) => present('wait', operations).map(({ sentence }) => sentence);
  return {
    refusals,
    waits,
    obstacles: (operations, gates = []) => [
      ...new Set([...refusals(...operations), ...gates, ...waits(...operations)]),
    ],
    risks: (...operations) =>
      present('warn', operations).map(({ effect, sentence }) => ({ code: effect.code, sentence })),
    settings: (operation) => present('set-first', [operation]).map(({ effect }) => effect.setting),
    findings: () =>
      table
        .filter((hazard) => hazard.findings && applies(hazard, situation))
        .flatMap(({ findings }) => findings?.(situation) ?? []),
  };
}

interface Entry<K extends Effect['kind'] = Effect['kind']> {
  readonly hazard: Hazard;
  readonly effect: Extract<Effect, { kind: K }>;
}

/** The effects of that kind which hazards can have on the operations, each once. */
export function effectsIn<K extends Effect['kind']>(
  table: readonly Hazard[],
  kind: K,
  operations: readonly Operation[],
): Entry<K>[] {
  return entriesOf(table).filter(
    (entry): entry is Entry & Entry<K> =>
      entry.effect.kind === kind &&
      operations.some((operation) => entry.hazard.effects[operation].includes(entry.effect)),
  );
}

const entriesOf = memoize((table: readonly Hazard[]): Entry[] =>
  table.flatMap((hazard) =>
    [...new Set(Object.values(hazard.effects).flat())].map((effect) => ({ hazard, effect })),
  ),
);

/** Whether the volume can have the hazard with its type, options and versions. A server of unknown version closes the gates anyway. */
export function applies({ versions, appliesTo }: Hazard, situation: Situation): boolean {
  if (appliesTo?.(situation) === false) return false;
  if (versions === undefined) return true;
  const known = bricksOf(situation.volume).flatMap(({ server }) => server?.gluster?.version ?? []);
  return known.length === 0 || known.some(versions.includes);
}
