// The risks of a change, for the place right above its approval.
import type { Risk } from '../../shared/model/plan/risk.ts';
import { printable } from './table.ts';

/** Empty without risks. */
export function renderRisks(risks: readonly Risk[] = []): string {
  if (risks.length === 0) return '';
  return `Risks:\n${risks.map(({ sentence }) => `  - ${printable(sentence)}\n`).join('')}`;
}
