// `mortar disks [SERVER]`: lists disks with their use and health.
import type { DiskView } from '../../api/views/disk-view.ts';
import { diskFields } from '../../columns/places.ts';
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
  fields: diskFields,
  name: ({ server, device }) => `${server}:${device}`,
  sort: 'server,device',
  empty: 'No known disks.\n',
};

function renderFooter(disks: readonly DiskView[]): string {
  const hasBlank = disks.some(({ use }) => use === 'blank');
  const lacksSmart = disks.length > 0 && disks.every(({ smart }) => smart === null);
  return [
    hasBlank ? 'To turn a blank disk into a slot: mortar disk add SERVER:DEVICE\n' : '',
    lacksSmart ? 'SMART health needs the package smartmontools on the servers.\n' : '',
  ].join('');
}
