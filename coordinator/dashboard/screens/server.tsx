// One server: findings, slots, bricks, mounts, and the age of its data.
import { causesAmong } from '../../../shared/model/findings/root-causes.ts';
import type { BrickView } from '../../api/views/brick-view.ts';
import type { ServerView } from '../../api/views/server-view.ts';
import { brickFields, mountFields } from '../../columns/places.ts';
import { sectionFields, thinPoolFields } from '../../columns/servers.ts';
import { questions } from '../client/questions.ts';
import { linkTo } from '../client/route.ts';
import { useAnswer } from '../client/use-answer.ts';
import { Answered, Nothing } from '../components/elements/answered.tsx';
import { State } from '../components/elements/badge.tsx';
import { Figures } from '../components/elements/figures.tsx';
import { Section, Title } from '../components/elements/headings.tsx';
import { Listing } from '../components/elements/listing.tsx';
import { Ago, OutOf, Size } from '../components/elements/quantities.tsx';
import { Table } from '../components/elements/table.tsx';
import { Path, Sentence } from '../components/elements/text.tsx';
import { FindingCard } from '../components/findings/finding-card.tsx';
import { Performance } from '../components/load/performance.tsx';
import { DiskList } from '../components/servers/disk-list.tsx';
import { ServerChanges } from '../components/servers/server-changes.tsx';
import { SlotTable } from '../components/servers/slot-table.tsx';
import { FreePercent } from '../components/space/space-bar.tsx';
import { IfVolumesKnown } from '../components/volumes/volume-table.tsx';

export function ServerScreen({ name }: { name: string }) {
  const findings = useAnswer(questions.findings({ server: name })).value?.items ?? [];
  const mounts = useAnswer(questions.mounts({ server: name })).value?.items ?? [];
  return (
    <Answered to={useAnswer(questions.server(name))} name={name}>
      {(server, at) => (
        <>
          <Title text={name}>
            <State of={server.standing} />
          </Title>
          <p class="facts">
            <span>
              last seen <Ago at={at - server.silentMs} />
            </span>
            {server.zone !== null && (
              <a href={linkTo('servers', null, { zone: server.zone })}>{server.zone}</a>
            )}
            {server.tags.length > 0 && <span>{server.tags.join(', ')}</span>}
            <span>agent {server.agentVersion}</span>
            <a href={linkTo('configuration', name)}>configuration</a>
            <a href={linkTo('journal', null, { server: name })}>journal</a>
          </p>
          {server.standing.notes.includes('maintenance') && (
            <Sentence text={`In maintenance: ${server.standing.reason}`} />
          )}
          {!server.isFresh && (
            <p class="notice warning">This server is offline. The data below is from its last report.</p>
          )}
          {causesAmong(findings).map((finding) => (
            <FindingCard key={`${finding.code} ${finding.subject}`} finding={finding} isBrief />
          ))}
          {server.role === 'server' && <Holdings server={server} />}
          {server.role === 'server' && <ServerChanges server={server} />}
          <Table
            caption="Mounted volumes"
            isSection
            items={mounts}
            fields={mountFields}
            looks={{ host: false }}
            onPhone={['volume', 'reason']}
          />
          <Performance of={{ server: name }} />
          <Table
            caption="Data collection errors"
            isSection
            items={server.sections.filter(({ problem }) => problem !== null)}
            fields={sectionFields}
            onPhone={['collected', 'error']}
          />
        </>
      )}
    </Answered>
  );
}

function Holdings({ server }: { server: ServerView }) {
  const { name, space, slots, bricks, glusterVersion, opVersion, slotList } = server;
  const peers = server.isFresh ? server.peers : null;
  return (
    <>
      <Section title="Overview">
        <Figures
          of={[
            {
              name: 'Free',
              value: <Size bytes={space?.freeBytes ?? null} />,
              note: (
                <>
                  of <Size bytes={space?.sizeBytes ?? null} />
                </>
              ),
            },
            {
              name: 'Free on fullest disk',
              value: <FreePercent value={space?.leastFreePercent} />,
            },
            { name: 'Slots', value: slots?.total ?? '–', note: slotList && describeSlots(slotList) },
            {
              name: 'Bricks',
              value: <OutOf part={server.isFresh ? bricks?.up : undefined} total={bricks?.total} />,
              note: 'up',
            },
            {
              name: 'Peers',
              value: <OutOf part={peers?.connected} total={peers?.total} />,
              note: 'connected',
            },
            { name: 'GlusterFS', value: glusterVersion ?? '–', note: opVersion && `op-version ${opVersion}` },
          ]}
        />
      </Section>
      <Section title="Slots">
        {slotList === null ? <Nothing>No slot data from the agent.</Nothing> : <SlotTable slots={slotList} />}
      </Section>
      <Section title="Disks">
        <DiskList key={name} server={name} />
      </Section>
      <Table
        caption="Thin pools"
        isSection
        items={server.thinPools ?? []}
        fields={thinPoolFields}
        onPhone={['free', 'metadata-free']}
      />
      <Section title="Bricks">
        <Listing
          question={questions.bricks}
          filters={{ server: name }}
          nothing={<IfVolumesKnown>No bricks on this server.</IfVolumesKnown>}
        >
          {(items) => <BrickTable bricks={items} />}
        </Listing>
      </Section>
    </>
  );
}

/** Returns `2 empty`, with the number of those that cannot be used. */
function describeSlots(slots: NonNullable<ServerView['slotList']>): string {
  const usable = slots.filter(({ standing }) => standing.severity !== 'warning');
  const empty = `${usable.filter(({ bricks }) => bricks.length === 0).length} empty`;
  return usable.length === slots.length ? empty : `${empty}, ${slots.length - usable.length} not usable`;
}

function BrickTable({ bricks }: { bricks: readonly BrickView[] }) {
  return (
    <Table
      caption="Bricks"
      items={bricks}
      atOnce={25}
      fields={brickFields}
      looks={{ brick: { cell: ({ path }) => <Path of={path} /> }, subvolume: false, 'heals-1-min': false }}
      onPhone={['brick', 'heals']}
    />
  );
}
