// The declared cluster, differences from it, and hosts that have not applied their configuration.
import { counted } from '../../../shared/lib/counted.ts';
import { driftWords } from '../../../shared/model/configuration/describe-part.ts';
import type { PartKind } from '../../../shared/model/configuration/part-kinds.ts';
import type { ConfigurationSummary } from '../../api/views/configuration-view.ts';
import { useMay } from '../client/caller.ts';
import { questions } from '../client/questions.ts';
import { linkTo, useFilters } from '../client/route.ts';
import { useAnswer } from '../client/use-answer.ts';
import { ClusterFile } from '../components/cluster/cluster-file.tsx';
import { Answered, Nothing } from '../components/elements/answered.tsx';
import { State } from '../components/elements/badge.tsx';
import { Section, Title } from '../components/elements/headings.tsx';
import { Listing } from '../components/elements/listing.tsx';
import { Ago } from '../components/elements/quantities.tsx';
import { Table } from '../components/elements/table.tsx';
import { ChoiceFilter } from '../components/forms/filter.tsx';

const partTitles: Readonly<Record<PartKind, string>> = {
  hosts: '/etc/hosts',
  firewall: 'firewall',
  mounts: 'mounts',
  nfs: 'NFS',
  s3: 'S3',
  retired: 'retired servers',
};

export function ConfigurationsScreen() {
  return (
    <>
      <Title text="Configuration" />
      <Answered to={useAnswer(questions.declared())}>
        {({ cluster, changedAt }) =>
          cluster === null ? (
            <>
              <Nothing>
                No cluster.toml has been applied yet. To start, load the existing cluster, preview it and
                apply it.
              </Nothing>
              <Declare />
            </>
          ) : (
            <>
              <p class="facts">
                <span>
                  declared <Ago at={changedAt} />
                </span>
                <span>{counted(cluster.servers.length, 'server')}</span>
                {cluster.clients.length > 0 && <span>{counted(cluster.clients.length, 'client')}</span>}
                {cluster.volumes.length > 0 && <span>{counted(cluster.volumes.length, 'volume')}</span>}
                <span>manual changes are {driftWords[cluster.configuration.drift]}</span>
              </p>
              <Differences />
              <Hosts />
              <Declare />
            </>
          )
        }
      </Answered>
    </>
  );
}

function Declare() {
  return (
    useMay('operator') && (
      <Section title="Apply cluster.toml">
        <ClusterFile />
      </Section>
    )
  );
}

function Differences() {
  return (
    <Section title="Differences">
      <Answered to={useAnswer(questions.differences())}>
        {({ differences }) => (
          <Table
            nothing="The cluster matches its declaration."
            caption="Differences from the declaration"
            items={differences}
            atOnce={25}
            columns={[
              { title: 'Subject', cell: ({ subject }) => subject },
              { title: 'Difference', cell: ({ sentence }) => <span class="long">{sentence}</span> },
            ]}
          />
        )}
      </Answered>
    </Section>
  );
}

function Hosts() {
  const [{ taken = '' }] = useFilters();
  return (
    <Section
      title="Hosts"
      aside={
        <ChoiceFilter name="taken" label="Configuration" choices={{ false: 'Pending', true: 'Applied' }} />
      }
    >
      <Listing
        key={taken}
        question={questions.configurations}
        filters={{ taken }}
        nothing={taken === '' ? 'No hosts are declared.' : 'No hosts match the filter.'}
      >
        {(items) => <HostTable items={items} />}
      </Listing>
    </Section>
  );
}

function HostTable({ items }: { items: readonly ConfigurationSummary[] }) {
  return (
    <Table
      caption="Hosts and their configuration"
      items={items}
      columns={[
        { title: 'Host', cell: ({ server }) => <a href={linkTo('configuration', server)}>{server}</a> },
        { title: 'Status', cell: ({ standing }) => <State of={standing} isExplained /> },
        {
          title: 'Parts',
          isExtra: true,
          cell: ({ parts }) =>
            parts
              .filter(({ isDeclared, state }) => isDeclared || state !== 'applied')
              .map(({ kind, standing }) => (
                <span key={kind}>
                  {partTitles[kind]} <State of={standing} />{' '}
                </span>
              )),
        },
        { title: 'Generation', isNumber: true, cell: ({ generation }) => generation },
      ]}
    />
  );
}
