// A finding with its start time and remedy.
import type { ComponentChildren } from 'preact';
import type { ListedFinding } from '../../../../shared/model/findings/finding.ts';
import { splitRemedy } from '../../../../shared/model/findings/split-remedy.ts';
import { useMay } from '../../client/caller.ts';
import { repairsOf, withoutCommand } from '../../client/repairs.ts';
import { linkTo } from '../../client/route.ts';
import { Badge } from '../elements/badge.tsx';
import { Ago } from '../elements/quantities.tsx';
import { Linked, Sentence } from '../elements/text.tsx';

const tones = { critical: 'critical', warning: 'warning', info: 'quiet' } as const;

interface Props {
  readonly finding: ListedFinding;
  /** Leaves out the usual causes. */
  readonly isBrief?: boolean;
  /** Actions for the finding. */
  readonly children?: ComponentChildren;
}

export function FindingCard({ finding, isBrief, children }: Props) {
  const { code, severity, sentence, cause, remedy, since, mutedUntil, consequences } = finding;
  const { plans, links } = repairsOf(finding);
  const hasButton = useMay('operator') && !isBrief && plans.length + links.length > 0;
  const { words, command } = splitRemedy(remedy);
  const steps = hasButton ? withoutCommand(words) : words;
  return (
    <article class="card finding">
      <Badge tone={mutedUntil === null ? tones[severity] : 'quiet'}>{severity}</Badge>
      <div>
        <Sentence text={sentence} />
        {!isBrief && (
          <p class="remedy">
            <strong>Cause</strong> {cause}
          </p>
        )}
        {steps !== '' && (
          <p class="remedy">
            {!isBrief && <strong>Remedy</strong>} {steps}
          </p>
        )}
        {command !== null && (
          <p class="remedy">
            {command.where} <code>{command.text}</code>
          </p>
        )}
        <Consequences of={consequences} most={isBrief ? 3 : 10} />
        {children}
      </div>
      <p class="fine">
        <a href={linkTo('findings', null, { code })}>{code}</a>
        <Ago at={since} />
      </p>
    </article>
  );
}

export function Consequences({ of = [], most }: { of: ListedFinding['consequences']; most: number }) {
  if (of.length === 0) return null;
  return (
    <ul class="consequences" aria-label="Consequences">
      {of.slice(0, most).map(({ code, subject, sentence }) => (
        <li key={`${code} ${subject}`}>
          <Linked text={sentence} />
        </li>
      ))}
      {of.length > most && <li>{of.length - most} more</li>}
    </ul>
  );
}
