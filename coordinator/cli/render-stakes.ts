// What remains of the things that a plan destroys. Its losses are among the risks.
import type { Stake } from '../../shared/model/plan/stake.ts';
import { printable } from './table.ts';

const mostLines = 10;

/** Empty if no copy and no writer is named. */
export function renderStakes(stakes: readonly Stake[] = []): string {
  const lines = stakes.flatMap(({ subject, survivors, writers }) => {
    const facts = [
      ...(survivors.length === 0 ? [] : [`remains on ${survivors.join(', ')}`]),
      ...(writers.length === 0 ? [] : [`in use by ${writers.join(', ')}`]),
    ];
    return facts.length === 0 ? [] : `${subject}: ${facts.join('; ')}`;
  });
  if (lines.length === 0) return '';
  const rest = lines.length - mostLines;
  const shown = [...lines.slice(0, mostLines), ...(rest > 0 ? [`${rest} more; to see all, add --json`] : [])];
  return `At stake:\n${shown.map((line) => `  - ${printable(line)}\n`).join('')}`;
}
