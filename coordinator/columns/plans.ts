// The columns of plans and their parts, PURE.

import { counted } from '../../shared/lib/counted.ts';
import { journalEvents } from '../../shared/model/plan/journal-events.ts';
import type { Balance, Candidate } from '../../shared/model/plan/plan.ts';
import { planStatuses, planWords } from '../../shared/model/plan/plan-statuses.ts';
import type { JournalView } from '../api/views/journal-view.ts';
import type { PlanSummary } from '../api/views/plan-view.ts';
import type { Field } from './field.ts';
import { shareField, stateField, usageField } from './field.ts';
import { freePercentOf, size } from './wording.ts';

export const planFields: readonly Field<PlanSummary>[] = [
  { title: 'PLAN', names: 'item', value: ({ id }) => id },
  { title: 'PURPOSE', names: 'item', canShrink: true, value: ({ purpose }) => purpose },
  {
    ...stateField(planStatuses),
    title: 'STATUS',
    shown: planWords,
    value: ({ status }) => status,
  },
  shareField('STEPS', ({ progress }) => [progress.done, progress.total]),
  {
    title: 'GROWTH',
    kind: 'bytes',
    canDrop: true,
    value: ({ before, after }) => after.sizeBytes - before.sizeBytes,
    text: (plan) => (hasSizes(plan) ? growthOf(plan) : '-'),
  },
  { title: 'CREATED', kind: 'time', canDrop: true, value: ({ writtenAt }) => writtenAt },
  { title: 'MESSAGE', isText: true, value: ({ standing }) => standing.reason },
];

/** Whether a plan records the size of a volume. Plans for a server or for a single disk do not. */
export function hasSizes({ before, after }: Pick<PlanSummary, 'before' | 'after'>): boolean {
  return before.bricks > 0 || after.bricks > 0;
}

/** Returns "1.0 GiB → 2.0 GiB". */
export function growthOf({ before, after }: Pick<PlanSummary, 'before' | 'after'>): string {
  return `${size(before.sizeBytes)} → ${size(after.sizeBytes)}`;
}

export const candidateFields: readonly Field<Candidate>[] = [
  { title: 'SERVER', names: 'server', canShrink: true, value: ({ server }) => server },
  { title: 'SLOT', canShrink: true, value: ({ slot }) => slot },
  { title: 'FREE', kind: 'bytes', value: ({ freeBytes }) => freeBytes },
  { title: 'SIZE', kind: 'bytes', canDrop: true, value: ({ sizeBytes }) => sizeBytes },
  {
    title: 'EXPECTED USE',
    kind: 'percent',
    canDrop: true,
    value: ({ expectedFillPercent }) => expectedFillPercent,
    // Other plans can promise more of a disk than it has.
    text: ({ expectedFillPercent }) =>
      expectedFillPercent === null ? '-' : `${Math.min(100, expectedFillPercent).toFixed(1)}%`,
  },
  { title: 'VERDICT', value: ({ verdict }) => verdict },
  { title: 'REASON', isText: true, value: ({ reason }) => reason },
];

type Moved = Balance['subvolumes'][number];

export const balanceFields: readonly Field<Moved>[] = [
  { title: 'SUBVOLUME', kind: 'count', value: ({ index }) => index + 1 },
  { title: 'SIZE', kind: 'bytes', value: ({ sizeBytes }) => sizeBytes },
  usedField('USED BEFORE', 'freeBytesBefore'),
  usedField('USED AFTER', 'freeBytesAfter'),
  {
    title: 'CHANGE',
    kind: 'count',
    value: ({ freeBytesBefore, freeBytesAfter }) => freeBytesBefore - freeBytesAfter,
    text: ({ freeBytesBefore: before, freeBytesAfter: after }) =>
      `${after > before ? '-' : '+'}${size(Math.abs(after - before))}`,
  },
];

function usedField(title: string, key: 'freeBytesBefore' | 'freeBytesAfter'): Field<Moved> {
  const field = usageField<Moved>(title, (each) =>
    freePercentOf({ sizeBytes: each.sizeBytes, freeBytes: each[key] }),
  );
  return {
    ...field,
    text: (each) => (each.sizeBytes === 0 ? '-' : `${Number(field.value(each)).toFixed(1)}%`),
  };
}

export const journalFields: readonly Field<JournalView['items'][number]>[] = [
  { title: 'WHEN', kind: 'time', value: ({ at }) => at },
  { title: 'EVENT', words: journalEvents, value: ({ event }) => event },
  { title: 'VOLUME', names: 'volume', canDrop: true, value: ({ volume }) => volume },
  { title: 'SERVER', names: 'server', canDrop: true, value: ({ server }) => server },
  { title: 'MESSAGE', isText: true, value: ({ message }) => message },
];

export const verdicts = ['chosen', 'possible', 'refused'] as const;

/** Returns `9 slots considered: 3 chosen, 4 possible, 2 refused`. */
export function countCandidates(candidates: readonly Candidate[]): string {
  const counts = verdicts.map((each) => `${candidates.filter((one) => one.verdict === each).length} ${each}`);
  return `${counted(candidates.length, 'slot')} considered: ${counts.join(', ')}`;
}
