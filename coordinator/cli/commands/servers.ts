// `mortar servers [NAME]`: lists the servers with the age of their data and any collection errors.
import { counted } from '../../../shared/lib/counted.ts';
import type { ServerSummary, ServerView } from '../../api/views/server-view.ts';
import { labelOf } from '../../columns/field.ts';
import { peerFields, sectionFields, serverFields, thinPoolFields } from '../../columns/servers.ts';
import { ago, outOf } from '../../columns/wording.ts';
import type { Query } from '../client.ts';
import { type List, renderList } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { printable } from '../table.ts';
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

export const serverList: List<ServerSummary> = {
  fields: serverFields,
  // Offline servers come first.
  sort: 'state,server',
  empty: 'No servers. To add one: mortar join-token create\n',
};

/** On a terminal, data that was collected and peers that are connected are left out. */
function renderServer(server: ServerView, width: number | null): string {
  const { name, role, zone, tags, findings } = server;
  const found = findings.critical + findings.warning;
  const head = [
    `${name}: ${role}, ${labelOf(server.standing)}, last seen ${ago(server.silentMs)}${server.isFresh ? '' : ': its data is stale, and Mortar makes no changes'}`,
    ...(server.standing.notes.includes('maintenance') ? [`in maintenance: ${server.standing.reason}`] : []),
    `zone ${zone ?? '-'}, tags ${tags.join(', ') || '-'}`,
    `agent ${server.agentVersion}, Gluster ${server.glusterVersion ?? '-'}, bricks up ${outOf(server.isFresh ? server.bricks?.up : undefined, server.bricks?.total)}, peers connected ${outOf(server.peers?.connected, server.peers?.total)}`,
    ...(found === 0 ? [] : [`${counted(found, 'finding')}. For details: mortar findings`]),
  ];
  const sections = server.sections.filter(({ problem }) => width === null || problem !== null);
  const peers = ((server.peers && server.peerList) ?? []).filter(
    ({ isConnected }) => width === null || !isConnected,
  );
  const tables = [
    renderList({ fields: sectionFields, empty: '' }, sections, width),
    renderList({ fields: peerFields, empty: '' }, peers, width),
    renderList({ ...slotList, empty: '' }, server.slotList ?? [], width),
    renderList({ fields: thinPoolFields, empty: '' }, server.thinPools ?? [], width),
  ];
  return [`${head.map(printable).join('\n')}\n`, ...tables.filter((table) => table !== '')].join('\n');
}
