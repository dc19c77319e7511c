// `mortar disks [SERVER]`: lists disks with their use and health.
import type { DiskView } from '../../api/views/disk-view.ts';
import type { List } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { warn } from '../terminal.ts';

export function addDiskList(parent: MortarCommand, name = 'disks'): void {
  parent
    .listCommand(`${name} [server]`, 'List disks with serial number, use and SMART health')
    .watchAction(async (run, server: string | undefined) => {
      const { unknownServers } = await run.client.get('/v1/disks', {
        server,
        limit: 1,
      });
      if (unknownServers.length > 0)
        warn(
          run.terminal,
          `the disks of ${unknownServers.join(', ')} are unknown; see: mortar servers ${unknownServers[0]}`,
        );
      const items = await run.client.list('/v1/disks', { server });
      const footer = renderFooter(items);
      await run.showList({ items }, { ...diskList, ...(footer !== '' && { footer }) });
    });
}

const diskList: List<DiskView> = {
  fields: [
    { title: 'SERVER', names: 'server', canShrink: true, value: ({ server }) => server },
    { title: 'DEVICE', names: 'item', value: ({ device }) => device },
    { title: 'SERIAL', names: 'item', canShrink: true, value: ({ serial }) => serial },
    { title: 'SIZE', kind: 'bytes', value: ({ sizeBytes }) => sizeBytes },
    {
      title: 'USE',
      words: ['system', 'bricks', 'slot', 'blank', 'other', 'unknown'],
      value: ({ use }) => use,
    },
    {
      title: 'SMART',
      words: ['passed', 'warning', 'failing', 'asleep', 'unknown'],
      value: ({ smart }) => smart?.health ?? null,
    },
    {
      title: 'SLOTS',
      names: 'item',
      canShrink: true,
      canDrop: true,
      value: ({ slots }) => slots.join(', ') || null,
    },
    {
      title: 'VOLUMES',
      names: 'volume',
      canShrink: true,
      canDrop: true,
      value: ({ volumes }) => volumes.join(', ') || null,
    },
    { title: 'NOTE', isText: true, value: noteOn },
  ],
  name: ({ server, device }) => `${server}:${device}`,
  sort: 'server,device',
  empty: 'No known disks.\n',
};

function noteOn({ isFresh, use, sentence, smart }: DiskView): string | null {
  const notes = [
    !isFresh && 'the server is offline',
    (use === 'other' || use === 'unknown') && sentence,
    smart?.detail,
  ];
  return notes.filter(Boolean).join('; ') || null;
}

function renderFooter(disks: readonly DiskView[]): string {
  const hasBlank = disks.some(({ use }) => use === 'blank');
  const lacksSmart = disks.length > 0 && disks.every(({ smart }) => smart === null);
  return [
    hasBlank ? 'To turn a blank disk into a slot: mortar disk add SERVER:DEVICE\n' : '',
    lacksSmart ? 'SMART health needs the package smartmontools on the servers.\n' : '',
  ].join('');
}
