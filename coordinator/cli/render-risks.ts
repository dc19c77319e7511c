// The risks of a change, for the place right above its approval.
import type { Risk } from '../../shared/model/plan/risk.ts';
import { printable } from './table.ts';

/** Empty without risks and caveats. */
export function renderRisks(risks: readonly Risk[] = [], caveats: readonly string[] = []): string {
  const listed = risks.length === 0 ? [] : ['Risks:', ...risks.map(({ sentence }) => `  - ${sentence}`)];
  return [...caveats, ...listed].map((line) => `${printable(line)}\n`).join('');
}
