// `mortar servers [NAME]`: lists the servers with the age of their data and any collection errors.
import { counted } from '../../../shared/lib/counted.ts';
import type { ServerSummary, ServerView } from '../../api/views/server-view.ts';
import type { ThinPoolView } from '../../api/views/thin-pool-view.ts';
import type { Query } from '../client.ts';
import { type Field, type List, renderList, shareField } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { printable } from '../table.ts';
import { ago, outOf } from '../wording.ts';
import { slotList } from './slots.ts';

export function addServersCommand(program: MortarCommand): void {
  program
    .listCommand('servers [server]', 'List servers, or show one in detail')
    .option('--zone <zone>', 'Only this zone and those within it')
    .watchAction(async (run, name: string | undefined, { zone }: Query) => {
      if (name === undefined) return await run.showAll('/v1/servers', serverList, { zone });
      run.show(await run.client.get(`/v1/servers/${encodeURIComponent(name)}`), renderServer);
    });
}

const unknown = [undefined, undefined] as const;

export const serverList: List<ServerSummary> = {
  fields: [
    { title: 'SERVER', names: 'server', canShrink: true, value: ({ name }) => name },
    {
      title: 'TYPE',
      key: 'role',
      words: ['server', 'client'],
      usual: 'server',
      canDrop: true,
      value: ({ role }) => role,
    },
    {
      title: 'STATE',
      words: ['online', 'offline'],
      value: ({ isFresh }) => (isFresh ? 'online' : 'offline'),
    },
    {
      title: 'LAST SEEN',
      kind: 'duration',
      value: ({ silentMs }) => silentMs,
      text: ({ silentMs }) => ago(silentMs),
    },
    {
      title: 'GLUSTER',
      names: 'item',
      canDrop: true,
      value: ({ role, glusterVersion }) => (role === 'client' ? null : (glusterVersion ?? '?')),
    },
    ofServer('PEERS', ({ isFresh, peers }) => (isFresh ? [peers?.connected, peers?.total] : unknown)),
    ofServer('BRICKS UP', ({ bricks }) => [bricks?.up, bricks?.total]),
    {
      ...ofServer('SLOTS OK', ({ isFresh, slots }) => (isFresh ? [slots?.usable, slots?.total] : unknown)),
      canDrop: true,
    },
    { title: 'ERRORS', isText: true, value: ({ failedSections }) => failedSections.join(', ') || null },
  ],
  // Offline servers come first.
  sort: 'state,server',
  empty: 'No servers. To add one: mortar join-token create\n',
};

/** Returns a column that clients do not have. */
function ofServer(
  title: string,
  partOf: (server: ServerSummary) => readonly [part: number | undefined, whole: number | undefined],
): Field<ServerSummary> {
  const text = (server: ServerSummary) => (server.role === 'client' ? '-' : outOf(...partOf(server)));
  return { ...shareField(title, partOf), text };
}

/** On a terminal, data that was collected and peers that are connected are left out. */
function renderServer(server: ServerView, width: number | null): string {
  const { name, role, zone, tags, findings } = server;
  const found = findings.critical + findings.warning;
  const head = [
    `${name}: ${role}, ${server.isFresh ? 'online' : 'offline'}, last seen ${ago(server.silentMs)}${server.isFresh ? '' : ': its data is stale, and Mortar makes no changes'}`,
    `zone ${zone ?? '-'}, tags ${tags.join(', ') || '-'}`,
    `agent ${server.agentVersion}, Gluster ${server.glusterVersion ?? '-'}, bricks up ${outOf(server.bricks?.up, server.bricks?.total)}, peers connected ${outOf(server.peers?.connected, server.peers?.total)}`,
    ...(found === 0 ? [] : [`${counted(found, 'finding')}. For details: mortar findings`]),
  ];
  const sections = server.sections.filter(({ problem }) => width === null || problem !== null);
  const peers = (server.peerList ?? []).filter(({ isConnected }) => width === null || !isConnected);
  const tables = [
    renderList({ fields: sectionFields, empty: '' }, sections, width),
    renderList({ fields: peerFields, empty: '' }, peers, width),
    renderList({ ...slotList, empty: '' }, server.slotList ?? [], width),
    renderList({ fields: thinPoolFields, empty: '' }, server.thinPools ?? [], width),
  ];
  return [`${head.map(printable).join('\n')}\n`, ...tables.filter((table) => table !== '')].join('\n');
}

const sectionFields: readonly Field<ServerView['sections'][number]>[] = [
  { title: 'DATA', value: (section) => section.name },
  {
    title: 'COLLECTED',
    value: ({ seenAgeMs }) => (seenAgeMs === null ? 'never' : ago(seenAgeMs)),
  },
  { title: 'ERROR', isText: true, value: ({ problem }) => problem?.message ?? null },
];

const thinPoolFields: readonly Field<ThinPoolView>[] = [
  { title: 'THIN POOL', canShrink: true, value: ({ name }) => name },
  { title: 'STATE', value: ({ mode }) => mode },
  { title: 'SIZE', kind: 'bytes', value: (pool) => pool.sizeBytes },
  { title: 'FREE', kind: 'bytes', value: (pool) => pool.freeBytes },
  { title: 'METADATA', kind: 'bytes', canDrop: true, value: (pool) => pool.metadataSizeBytes },
  { title: 'METADATA FREE', kind: 'bytes', value: (pool) => pool.metadataFreeBytes },
  { title: 'GROUP FREE', kind: 'bytes', value: (pool) => pool.groupFreeBytes },
];

const peerFields: readonly Field<NonNullable<ServerView['peerList']>[number]>[] = [
  { title: 'PEER', canShrink: true, value: ({ hostNames }) => hostNames.join(', ') },
  { title: 'CONNECTED', value: ({ isConnected }) => (isConnected ? 'yes' : 'no') },
  { title: 'STATE', isText: true, value: ({ state }) => state },
];
