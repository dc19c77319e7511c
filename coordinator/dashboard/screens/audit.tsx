// The audit log: requested changes with caller, address and result, newest first.
import type { AuditEntry } from '../../columns/access.ts';
import { auditFields } from '../../columns/access.ts';
import { questions } from '../client/questions.ts';
import { useFilters } from '../client/route.ts';
import { State } from '../components/elements/badge.tsx';
import { Title } from '../components/elements/headings.tsx';
import { Listing } from '../components/elements/listing.tsx';
import { Moment } from '../components/elements/quantities.tsx';
import { Table } from '../components/elements/table.tsx';
import { TextFilter, TimeFilter, timeRangeOf } from '../components/forms/filter.tsx';

export function AuditScreen() {
  const [filters] = useFilters();
  const { who = '', path = '' } = filters;
  return (
    <>
      <Title text="Audit">
        <p class="facts">
          <TimeFilter />
          <TextFilter name="who" label="Caller" />
          <TextFilter name="path" label="Volume, server or path" />
        </p>
      </Title>
      <Listing
        key={JSON.stringify(filters)}
        question={questions.audit}
        filters={{ who, path, ...timeRangeOf(filters), limit: 50 }}
        file={['audit', auditFields]}
        nothing={Object.keys(filters).length === 0 ? 'No changes recorded.' : 'No matching changes.'}
      >
        {(entries) => <AuditTable entries={entries} />}
      </Listing>
    </>
  );
}

function AuditTable({ entries }: { entries: readonly AuditEntry[] }) {
  return (
    <Table
      caption="Requested changes"
      items={entries}
      fields={auditFields}
      looks={{
        when: { cell: ({ at }) => <Moment at={at} /> },
        request: { cell: (entry) => <RequestedChange entry={entry} /> },
        result: false,
        status: false,
        error: false,
      }}
      onPhone={['caller', 'request']}
    />
  );
}

/** Shows `approve plan` for `approvePlan`. The path identifies the plan. */
function RequestedChange({
  entry: { operation, method, path, standing, problem, changes },
}: {
  entry: AuditEntry;
}) {
  return (
    <>
      {operation?.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`) ?? 'unknown operation'}{' '}
      <State of={standing} />
      <p class="fine long">
        {method} {path}
      </p>
      {changes !== null && changes.length > 0 && (
        <ul class="changes" aria-label="Changed settings">
          {changes.map((change) => (
            <li key={change}>{change}</li>
          ))}
        </ul>
      )}
      {problem !== null && <p class="long refusal">{problem}</p>}
    </>
  );
}
