// A finding with its start time and remedy.
import type { ComponentChildren } from 'preact';
import type { ListedFinding } from '../../../../shared/model/findings/finding.ts';
import { wordsBeforeCommand } from '../../../../shared/model/findings/remedy.ts';
import { linkTo } from '../../client/route.ts';
import { Badge } from '../elements/badge.tsx';
import { Ago } from '../elements/quantities.tsx';
import { Linked, Sentence } from '../elements/text.tsx';

interface Props {
  readonly finding: ListedFinding;
  /** Leaves out the usual causes. */
  readonly isBrief?: boolean;
  /** Actions for the finding. */
  readonly children?: ComponentChildren;
}

export function FindingCard({ finding, isBrief, children }: Props) {
  const { code, sentence, cause, command, since, expected, consequences } = finding;
  return (
    <article class="card finding">
      <Severity of={finding} />
      <div>
        <Sentence text={sentence} />
        {expected === undefined ? (
          <>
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
          </>
        ) : (
          <p class="remedy">This is expected during the maintenance of {expected.server}.</p>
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

export function Severity({ of: { severity, mutedUntil, expected } }: { of: ListedFinding }) {
  if (mutedUntil !== null) return <Badge tone="quiet">{expected === undefined ? 'muted' : 'expected'}</Badge>;
  return <Badge tone={severity === 'info' ? 'quiet' : severity}>{severity}</Badge>;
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
