// `mortar top`: lists the volumes by the time until they are full, with their growth.
import { formatDuration } from '../../../shared/lib/duration.ts';
import type { VolumeSummary } from '../../api/views/volume-view.ts';
import { usageField } from '../../columns/field.ts';
import { size } from '../../columns/wording.ts';
import type { Client } from '../client.ts';
import type { List } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';

interface Growth {
  readonly volume: string;
  readonly fullestFreePercent: number | null;
  readonly freeBytes: number | null;
  /** Of all subvolumes together. */
  readonly bytesPerDay: number | null;
  readonly fullInMs: number | null;
}

export function addTopCommand(program: MortarCommand): void {
  const summary = 'List volumes by growth and time until full';
  program.listCommand('top', summary).watchAction(async (run) => {
    const volumes = await run.client.list('/v1/volumes');
    const items: Growth[] = [];
    // One after another, so a cluster with hundreds of volumes does not block the coordinator.
    for (const volume of volumes) items.push(await growthOf(run.client, volume));
    await run.showList({ items }, growthList);
  });
}

async function growthOf(client: Client, { name, fullest, space, isFull }: VolumeSummary): Promise<Growth> {
  const path = `/v1/volumes/${encodeURIComponent(name)}/forecast` as const;
  const { asOf, whole, outOfSpace } = await client.get(path);
  return {
    volume: name,
    fullestFreePercent: fullest?.freePercent ?? null,
    freeBytes: space?.freeBytes ?? null,
    bytesPerDay: whole.bytesPerDay,
    fullInMs: isFull ? 0 : outOfSpace.fullAt && Math.max(0, outOfSpace.fullAt.likely - asOf),
  };
}

const growthList: List<Growth> = {
  fields: [
    { title: 'VOLUME', names: 'volume', value: ({ volume }) => volume },
    {
      title: 'FULL IN',
      kind: 'duration',
      value: ({ fullInMs }) => fullInMs,
      text: ({ fullInMs }) =>
        fullInMs === null ? 'no forecast' : fullInMs === 0 ? 'full now' : formatDuration(fullInMs),
    },
    {
      title: 'PER DAY',
      kind: 'bytes',
      value: ({ bytesPerDay }) => bytesPerDay,
      text: ({ bytesPerDay }) => (bytesPerDay === null ? '-' : size(Math.round(bytesPerDay))),
    },
    { ...usageField('MOST USED SUBVOLUME', (each) => each.fullestFreePercent), key: 'fullest-subvolume' },
    { title: 'FREE', kind: 'bytes', value: ({ freeBytes }) => freeBytes },
  ],
  sort: 'full-in,-fullest-subvolume,volume',
  needsVolumes: true,
  empty: 'No volumes. To create one: mortar volume create NAME\n',
};
