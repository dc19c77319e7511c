// Answers every question about the hazards of a volume from the table. Previews, approvals, orders, risks and findings all ask here, so they
// cannot disagree. Only the detectors that a question needs are run.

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
    table.flatMap((hazard) => {
      const effects = effectsOf(hazard, kind, operations);
      if (effects.length === 0 || !applies(hazard, situation)) return [];
      return effects.flatMap((effect) => {
        const { detect }: Effect = effect;
        const sentence = typeof detect === 'string' ? detect : detect(situation);
        return sentence === null ? [] : [{ effect, sentence }];
      });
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
      table.flatMap((hazard) =>
        hazard.findings && applies(hazard, situation) ? hazard.findings(situation) : [],
      ),
  };
}

/** The effects of that kind which `hazard` can have on the operations, each once. */
export function effectsOf<K extends Effect['kind']>(
  { effects }: Hazard,
  kind: K,
  operations: readonly Operation[],
): Extract<Effect, { kind: K }>[] {
  const all = new Set(operations.flatMap((operation) => effects[operation]));
  return [...all].filter((effect): effect is Extract<Effect, { kind: K }> => effect.kind === kind);
}

/** Whether the volume can have the hazard with its type, options and versions. A server of unknown version closes the gates anyway. */
export function applies({ versions, appliesTo }: Hazard, situation: Situation): boolean {
  if (appliesTo?.(situation) === false) return false;
  if (versions === undefined) return true;
  const known = bricksOf(situation.volume).flatMap(({ server }) => server?.gluster?.version ?? []);
  return known.length === 0 || known.some(versions.includes);
}
