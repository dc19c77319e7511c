// Shows the slots that were considered for new bricks: in a table, or as a summary with each reason once.
import { counted } from '../../shared/lib/counted.ts';
import type { Candidate } from '../../shared/model/plan/plan.ts';
import { candidateFields, countCandidates } from '../columns/plans.ts';
import { unbroken } from './fold.ts';
import { renderList } from './list/list.ts';
import { printable } from './table.ts';

const mostReasons = 10;
/** Next to other answers. */
const fewReasons = 4;

/** Returns a table of all slots with `isWide`. Otherwise they are only counted, with the reasons for refusals. */
export function renderCandidates(candidates: readonly Candidate[], isWide: boolean): string {
  if (candidates.length === 0) return '';
  if (isWide) return renderList({ fields: candidateFields, empty: '' }, candidates, null);
  const reasons = describeSlots(
    candidates.filter(({ verdict }) => verdict === 'refused'),
    fewReasons,
  );
  return [
    `${countCandidates(candidates)} (to list them: ${unbroken('-o wide')})\n`,
    ...reasons.map((reason) => `  - refused ${printable(reason)}\n`),
  ].join('');
}

/** Returns each kind of reason once, with the first slot that it applies to. */
export function describeSlots(candidates: readonly Candidate[], most = mostReasons): string[] {
  const byReason = [...Map.groupBy(candidates, kindOfReason).values()].sort((a, b) => b.length - a.length);
  const lines = byReason.slice(0, most).flatMap(([first, ...others]) => {
    if (first === undefined) return [];
    const likeness = others.every(({ reason }) => reason === first.reason) ? 'more' : 'similar';
    const more = others.length === 0 ? '' : ` (and ${others.length} ${likeness})`;
    return `${first.server}:${first.slot}${more}: ${first.reason}`;
  });
  const rest = byReason.slice(most).flat().length;
  return rest === 0 ? lines : [...lines, `${counted(rest, 'more slot')}: see --json`];
}

/** The reason without its server, paths and figures. Otherwise one cause fills the summary with its variants, and hides the others. */
function kindOfReason({ server, reason }: Candidate): string {
  return reason
    .split(' ')
    .filter((word) => word !== server && !/[\d/]|^(.i)?B\b/.test(word))
    .join(' ');
}
