// Entries of the journal, one line each.
import { endOfFinding } from '../../../../shared/model/findings/end-of-finding.ts';
import type { JournalView } from '../../../api/views/journal-view.ts';
import { questions } from '../../client/questions.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { Badge } from '../elements/badge.tsx';
import { Ago, Moment } from '../elements/quantities.tsx';
import { Linked } from '../elements/text.tsx';

type Entry = JournalView['items'][number];

interface Props {
  readonly entries: readonly Entry[];
  /** Shortens each entry to two lines. */
  readonly isBrief?: boolean;
  /** For the screen of a plan, which already shows its name and reasons. */
  readonly isOfPlan?: boolean;
}

/** Prefixes for entries whose message alone is ambiguous. */
const beginnings: Readonly<Partial<Record<Entry['event'], string>>> = {
  'plan-written': 'plan created: ',
  'order-sent': 'ordered: ',
  'step-done': 'done: ',
  'step-failed': 'failed: ',
};

/** Events about a plan whose message does not name it. */
const aboutPlan: readonly Entry['event'][] = [
  'approved',
  'plan-paused',
  'plan-resumed',
  'plan-stopping',
  'plan-ended',
];

function wordsOf({ event, plan, message }: Entry, isOfPlan: boolean): string {
  if (isOfPlan && event === 'plan-written') return 'plan created';
  if (aboutPlan.includes(event) && !isOfPlan) return `${plan}: ${message}`;
  return `${beginnings[event] ?? ''}${message}`;
}

/** The newest ends of findings, which may be on an earlier page than the findings. */
const ends = questions.journal({ event: 'finding-ended', limit: 200 });

export function JournalLines({ entries, isBrief, isOfPlan = false }: Props) {
  const ended = useAnswer(ends).value?.items ?? [];
  return (
    <ol class={isBrief ? 'journal brief' : 'journal'}>
      {entries.map((entry, index) => (
        <li key={`${entry.at} ${entry.event} ${index}`}>
          {isBrief ? <Ago at={entry.at} /> : <Moment at={entry.at} />}
          <span title={isBrief ? wordsOf(entry, isOfPlan) : undefined}>
            <End at={endOfFinding(entry, ended)} isBrief={isBrief === true} />
            <Linked text={wordsOf(entry, isOfPlan)} />
          </span>
        </li>
      ))}
    </ol>
  );
}

function End({ at, isBrief }: { at: number | null; isBrief: boolean }) {
  if (at === null) return null;
  return (
    <>
      <Badge tone="quiet">ended {isBrief ? <Ago at={at} /> : <Moment at={at} />}</Badge>{' '}
    </>
  );
}
