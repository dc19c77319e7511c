// A finding with its start time and remedy.
import type { ComponentChildren } from 'preact';
import type { ListedFinding } from '../../../../shared/model/findings/finding.ts';
import { wordsBeforeCommand } from '../../../../shared/model/findings/remedy.ts';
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
  const { code, severity, sentence, cause, command, since, mutedUntil, consequences } = finding;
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
        <p class="remedy">
          {!isBrief && <strong>Remedy</strong>} {wordsBeforeCommand(finding)}
        </p>
        {command !== undefined && (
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
