// All findings, most severe first, and the mutes.

import type { ItemOf } from '../../api/contract.ts';
import { findingFields, muteFields } from '../../columns/findings.ts';
import { cardKeyOf } from '../client/problems.ts';
import { questions } from '../client/questions.ts';
import { linkTo, useFilters } from '../client/route.ts';
import { useAnswer } from '../client/use-answer.ts';
import { Answered } from '../components/elements/answered.tsx';
import { Title } from '../components/elements/headings.tsx';
import { Listing } from '../components/elements/listing.tsx';
import { Ago } from '../components/elements/quantities.tsx';
import { Table } from '../components/elements/table.tsx';
import { FindingCard } from '../components/findings/finding-card.tsx';
import { Repairs } from '../components/findings/repairs.tsx';
import { Action } from '../components/forms/action.tsx';
import { ChoiceFilter } from '../components/forms/filter.tsx';

const severities = { critical: 'critical', warning: 'warning', info: 'info' };

export function FindingsScreen() {
  const [{ severity = '', code = '' }] = useFilters();
  const isFiltered = severity !== '' || code !== '';
  return (
    <>
      <Title text="Findings">
        <p class="facts">
          {code !== '' && (
            <span>
              only <code>{code}</code> <a href={linkTo('findings')}>show all</a>
            </span>
          )}
          <ChoiceFilter name="severity" label="Severity" choices={severities} />
        </p>
      </Title>
      <Listing
        key={`${severity} ${code}`}
        question={questions.findings}
        filters={isFiltered ? { severity, code } : { causes: true }}
        file={['findings', findingFields]}
        fileFilters={{ severity, code }}
        nothing={isFiltered ? 'No matching findings.' : 'No findings.'}
      >
        {(findings) =>
          findings.map((finding) => (
            <FindingCard key={cardKeyOf(finding, findings)} finding={finding}>
              {finding.mutedUntil === null ? (
                <div class="actions">
                  <Repairs finding={finding} />
                </div>
              ) : (
                <p class="fine">
                  muted, expires <Ago at={finding.mutedUntil} />
                </p>
              )}
            </FindingCard>
          ))
        }
      </Listing>
      <Answered to={useAnswer(questions.mutes())}>{({ items }) => <MuteTable mutes={items} />}</Answered>
    </>
  );
}

function MuteTable({ mutes }: { mutes: readonly ItemOf<'/v1/mutes'>[] }) {
  return (
    <Table
      caption="Muted findings"
      isSection
      items={mutes}
      keyOf={({ code, subject }) => `${code} ${subject}`}
      fields={muteFields}
      onPhone={['subject', 'expires']}
      action={({ code, subject, version }) => (
        <Action
          method="DELETE"
          version={version}
          path={`/v1/findings/${code}/mute?${new URLSearchParams(subject === null ? {} : { subject })}`}
        >
          Unmute
        </Action>
      )}
    />
  );
}
