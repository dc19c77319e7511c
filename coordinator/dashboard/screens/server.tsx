// One server: findings, slots, bricks, mounts, and the age of its data.
import { causesAmong } from '../../../shared/model/findings/root-causes.ts';
import type { BrickView } from '../../api/views/brick-view.ts';
import type { MountView } from '../../api/views/mount-view.ts';
import type { ServerView } from '../../api/views/server-view.ts';
import { questions } from '../client/questions.ts';
import { linkTo } from '../client/route.ts';
import { useAnswer } from '../client/use-answer.ts';
import { Answered, Nothing } from '../components/elements/answered.tsx';
import { Badge } from '../components/elements/badge.tsx';
import { Figures } from '../components/elements/figures.tsx';
import { Section, Title } from '../components/elements/headings.tsx';
import { Listing } from '../components/elements/listing.tsx';
import { Ago, OutOf, Size } from '../components/elements/quantities.tsx';
import { ServerState } from '../components/elements/state-badges.tsx';
import { Table } from '../components/elements/table.tsx';
import { Path } from '../components/elements/text.tsx';
import { FindingCard } from '../components/findings/finding-card.tsx';
import { Performance } from '../components/load/performance.tsx';
import { DiskList } from '../components/servers/disk-list.tsx';
import { ServerChanges } from '../components/servers/server-changes.tsx';
import { SlotTable } from '../components/servers/slot-table.tsx';
import { ThinPoolTable } from '../components/servers/thin-pool-table.tsx';
import { FreePercent } from '../components/space/space-bar.tsx';
import { IfVolumesKnown } from '../components/volumes/volume-table.tsx';

export function ServerScreen({ name }: { name: string }) {
  const findings = useAnswer(questions.findings({ server: name })).value?.items ?? [];
  return (
    <Answered to={useAnswer(questions.server(name))}>
      {(server, at) => (
        <>
          <Title text={name}>
            <ServerState server={server} />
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
          {!server.isFresh && (
            <p class="notice warning">This server is offline. The data below is from its last report.</p>
          )}
          {causesAmong(findings).map((finding) => (
            <FindingCard key={`${finding.code} ${finding.subject}`} finding={finding} isBrief />
          ))}
          {server.role === 'server' && <Holdings server={server} />}
          {server.role === 'server' && <ServerChanges server={server} />}
          <Mounts name={name} />
          <Performance of={{ server: name }} />
          <CollectionErrors sections={server.sections} at={at} />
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
            { name: 'Bricks', value: <OutOf part={bricks?.up} total={bricks?.total} />, note: 'up' },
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
      {server.thinPools && (
        <Section title="Thin pools">
          <ThinPoolTable pools={server.thinPools} />
        </Section>
      )}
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
  const usable = slots.filter(({ problem }) => problem === null);
  const empty = `${usable.filter(({ bricks }) => bricks.length === 0).length} empty`;
  return usable.length === slots.length ? empty : `${empty}, ${slots.length - usable.length} not usable`;
}

function BrickTable({ bricks }: { bricks: readonly BrickView[] }) {
  return (
    <Table
      caption="Bricks"
      items={bricks}
      keyOf={({ volume, path }) => `${volume} ${path}`}
      atOnce={25}
      columns={[
        { title: 'Volume', cell: ({ volume }) => <a href={linkTo('volumes', volume)}>{volume}</a> },
        { title: 'Brick', cell: ({ path }) => <Path of={path} /> },
        {
          title: 'State',
          cell: ({ isUp }) => (
            <Badge tone={isUp === null ? 'quiet' : isUp ? 'good' : 'critical'}>
              {isUp === null ? 'unknown' : isUp ? 'up' : 'down'}
            </Badge>
          ),
        },
        { title: 'Pending heals', isNumber: true, cell: ({ pendingHeals }) => pendingHeals ?? '–' },
        { title: 'Port', isNumber: true, isExtra: true, cell: ({ port }) => port ?? '–' },
      ]}
    />
  );
}

function Mounts({ name }: { name: string }) {
  const mounts = useAnswer(questions.mounts({ server: name })).value?.items ?? [];
  if (mounts.length === 0) return null;
  return (
    <Section title="Mounted volumes">
      <Table
        caption="Mounted volumes"
        items={mounts}
        keyOf={({ at }) => at}
        columns={[
          { title: 'Mount point', cell: ({ at }) => <Path of={at} /> },
          { title: 'Volume', cell: ({ volume }) => volume ?? '–' },
          { title: 'State', cell: (mount) => <MountState mount={mount} /> },
          { title: 'Reason', isExtra: true, cell: ({ reason }) => reason },
        ]}
      />
    </Section>
  );
}

function MountState({ mount: { answer, state } }: { mount: MountView }) {
  if (answer === 'answers') return <Badge tone="good">answers</Badge>;
  return <Badge tone={answer === null ? 'warning' : 'critical'}>{answer ?? state ?? 'not mounted'}</Badge>;
}

/** Data that the agent failed to collect, with the time of the last success. */
function CollectionErrors({ sections, at }: { sections: ServerView['sections']; at: number }) {
  const failed = sections.filter(({ problem }) => problem !== null);
  if (failed.length === 0) return null;
  return (
    <Section title="Data collection errors">
      <Table
        caption="Data collection errors"
        items={failed}
        keyOf={({ name }) => name}
        columns={[
          { title: 'Data', cell: ({ name }) => name },
          { title: 'Error', cell: ({ problem }) => problem?.message },
          {
            title: 'Collected',
            isNumber: true,
            cell: ({ seenAgeMs }) => <Ago at={seenAgeMs === null ? null : at - seenAgeMs} />,
          },
        ]}
      />
    </Section>
  );
}
