// The leader and its followers.
import { counted } from '../../../../shared/lib/counted.ts';
import type { GroupView, MemberView } from '../../../api/views/group-view.ts';
import { State } from '../elements/badge.tsx';
import type { Column } from '../elements/field-column.tsx';
import { Table } from '../elements/table.tsx';

/** Versions are shown only if they differ, as during an upgrade. */
export function Coordinators({ group: { members } }: { group: GroupView }) {
  const areAlike = new Set(members.flatMap(({ version }) => version ?? [])).size <= 1;
  const columns: Column<MemberView>[] = [
    {
      title: 'Name',
      cell: ({ name, version }) => (
        <>
          <span title={version ?? undefined}>{name}</span>
          {!areAlike && <p class="fine long">{version}</p>}
        </>
      ),
    },
    { title: 'State', cell: ({ standing }) => <State of={standing} /> },
    { title: 'Lag', isNumber: true, cell: ({ lag }) => (lag === null ? '–' : counted(lag, 'change')) },
  ];
  return <Table caption="Coordinators" isSection columns={columns} items={members} />;
}

/** For a page that has lost its coordinator. Behind a proxy or under another name, it cannot tell which one that is, and lists all. */
export function OtherCoordinators({ group: { members } }: { group: GroupView }) {
  const others = members.filter(({ url }) => url !== location.origin);
  return (
    <>
      {' '}
      Try another coordinator:{' '}
      {others.map(({ name, url }, index) => (
        <span key={name}>
          {index > 0 && ', '}
          {url !== undefined && /^https?:/.test(url) ? <a href={`${url}/${location.hash}`}>{name}</a> : name}
        </span>
      ))}
      .
    </>
  );
}

export function NoLeaderBanner({ group: { leader, answeredBy } }: { group: GroupView }) {
  return (
    <div role="status">
      {answeredBy !== leader && (
        <p class="banner">
          <strong>
            {leader === null ? 'No coordinator leads.' : `The leader ${leader} does not answer.`}
          </strong>{' '}
          The data below is from {answeredBy} and may be out of date. Changes are refused.
        </p>
      )}
    </div>
  );
}
