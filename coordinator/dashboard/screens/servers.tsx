// All servers, those with problems first, and their zones.

import type { ServerSummary } from '../../api/views/server-view.ts';
import { serverFields } from '../../columns/servers.ts';
import { questions } from '../client/questions.ts';
import { linkTo, useFilters } from '../client/route.ts';
import { useAnswer } from '../client/use-answer.ts';
import { State } from '../components/elements/badge.tsx';
import { Section } from '../components/elements/headings.tsx';
import { Listing } from '../components/elements/listing.tsx';
import { Ago } from '../components/elements/quantities.tsx';
import { Table } from '../components/elements/table.tsx';
import { ChoiceFilter, TextFilter } from '../components/forms/filter.tsx';
import { ListTitle } from '../components/forms/list-title.tsx';
import { AddServer } from '../components/servers/add-server.tsx';
import { HowToJoin } from '../components/servers/how-to-join.tsx';
import { ZoneTable } from '../components/servers/zone-table.tsx';

const orders = { fullest: 'Fullest first', name: 'By name' };

export function ServersScreen() {
  const [{ search = '', zone = '', order = '' }] = useFilters();
  const { value: zones } = useAnswer(questions.zones());
  return (
    <>
      <ListTitle
        text="Servers"
        label="Add server"
        needs="admin"
        form={(close) => <AddServer onClose={close} />}
      >
        <TextFilter name="search" label="Search servers" />
        <ChoiceFilter name="order" label="Order" choices={orders} none="Problems first" />
      </ListTitle>
      {zone !== '' && (
        <p class="facts">
          <span>
            in <strong>{zone}</strong>
          </span>
          <a href={linkTo('servers', null, { zone: zone.split('/').slice(0, -1).join('/') })}>one level up</a>
        </p>
      )}
      <ZoneTable zones={zones?.items ?? []} around={zone} />
      <Section title={zone === '' ? 'All servers' : `Servers in ${zone}`}>
        <Listing
          key={`${search} ${zone} ${order}`}
          question={questions.servers}
          filters={{ search, zone, order: order === '' ? 'worst' : order, limit: 50 }}
          file={['servers', serverFields]}
          nothing={search === '' && zone === '' ? <HowToJoin /> : 'No servers match the filter.'}
        >
          {(servers, at) => <ServerTable servers={servers} at={at} />}
        </Listing>
      </Section>
    </>
  );
}

function ServerTable({ servers, at }: { servers: readonly ServerSummary[]; at: number }) {
  return (
    <Table
      caption="Servers with their state and usage"
      items={servers}
      keyOf={({ name }) => name}
      fields={serverFields}
      looks={{
        'last-seen': { cell: ({ silentMs }) => <Ago at={at - silentMs} /> },
        gluster: false,
        peers: false,
        'slots-ok': false,
        errors: false,
        notes: false,
        state: {
          cell: ({ standing }) => (
            <State of={standing} isExplained={['busy', 'quiet'].includes(standing.severity)} />
          ),
        },
      }}
      onPhone={['free', 'last-seen']}
    />
  );
}
