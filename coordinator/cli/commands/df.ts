// `mortar df`: shows the capacity of the cluster, its volumes, zones and thin pools, and the slots that are free for new bricks.
import { sumKnown } from '../../../shared/lib/sum-known.ts';
import { sumWithinPools } from '../../../shared/model/report/thin-space.ts';
import type { CapacityView } from '../../api/views/capacity-view.ts';
import type { ServerSummary } from '../../api/views/server-view.ts';
import type { SlotView } from '../../api/views/slot-view.ts';
import type { VolumeSummary } from '../../api/views/volume-view.ts';
import { freeField, usageField } from '../../columns/field.ts';
import { freePercentOf } from '../../columns/wording.ts';
import type { List } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';

/** Sizes are null if any part is unknown. */
interface Capacity {
  readonly name: string;
  readonly kind: 'volumes' | 'volume' | 'slots' | 'zone' | 'thin-pool';
  readonly sizeBytes: number | null;
  readonly freeBytes: number | null;
  /** Slots without bricks that can be used. Null for volumes. */
  readonly freeSlots: number | null;
}

export function addDfCommand(program: MortarCommand): void {
  const summary = 'Show capacity: total, per volume and per zone';
  program.listCommand('df', summary).watchAction(async (run) => {
    const [volumes, slots, servers, total] = await Promise.all([
      run.client.list('/v1/volumes'),
      run.client.list('/v1/slots'),
      run.client.list('/v1/servers'),
      run.client.get('/v1/capacity', { days: 1 }),
    ]);
    await run.showList({ items: capacitiesOf(volumes, slots, servers, total) }, capacityList);
  });
}

function capacitiesOf(
  volumes: readonly VolumeSummary[],
  slots: readonly SlotView[],
  servers: readonly ServerSummary[],
  total: CapacityView,
): Capacity[] {
  const spaces = volumes.map(({ name, space }): Capacity => {
    const { sizeBytes = null, freeBytes = null } = space ?? {};
    return { name, kind: 'volume', sizeBytes, freeBytes, freeSlots: null };
  });
  const zones = new Map(servers.map(({ name, zone }) => [name, zone]));
  const byZone = [...Map.groupBy(slots, ({ server }) => zones.get(server) ?? 'no zone')];
  const sum = {
    sizeBytes: sumKnown(spaces.map(({ sizeBytes }) => sizeBytes)),
    freeBytes: sumKnown(spaces.map(({ freeBytes }) => freeBytes)),
  };
  const { sizeBytes, freeBytes = null } = sum.sizeBytes !== null && total.freeBytes !== null ? total : sum;
  return [
    { sizeBytes, freeBytes, name: 'all volumes', kind: 'volumes', freeSlots: null },
    ...spaces,
    slotsOf('all slots', 'slots', slots),
    ...(byZone.length < 2 ? [] : byZone.map(([zone, some]) => slotsOf(zone, 'zone', some))),
    ...servers
      .flatMap(({ thinPools = [] }) => thinPools)
      .map(
        ({ server, name, sizeBytes, freeBytes }): Capacity => ({
          name: `${server}:${name}`,
          kind: 'thin-pool',
          sizeBytes,
          freeBytes,
          freeSlots: null,
        }),
      ),
  ];
}

function slotsOf(name: string, kind: Capacity['kind'], slots: readonly SlotView[]): Capacity {
  const usable = slots.filter(({ problem }) => problem === null);
  // Several slots can be on one filesystem.
  const disks = new Map(usable.map((slot) => [`${slot.server} ${slot.device ?? slot.mountPoint}`, slot]));
  const known = [...disks.values()].flatMap(({ sizeBytes, freeBytes, ...slot }) =>
    sizeBytes === null || freeBytes === null ? [] : { ...slot, sizeBytes, freeBytes },
  );
  return {
    ...(known.length < disks.size ? { sizeBytes: null, freeBytes: null } : sumWithinPools(known)),
    name,
    kind,
    freeSlots: usable.filter(({ bricks }) => bricks.length === 0).length,
  };
}

const usedBytes = ({ sizeBytes, freeBytes }: Capacity): number | null =>
  sizeBytes === null || freeBytes === null ? null : sizeBytes - freeBytes;

const capacityList: List<Capacity> = {
  fields: [
    { title: 'NAME', names: 'item', canShrink: true, value: ({ name }) => name },
    {
      title: 'KIND',
      words: ['volumes', 'volume', 'slots', 'zone', 'thin-pool'],
      canDrop: true,
      value: ({ kind }) => kind,
    },
    { title: 'SIZE', kind: 'bytes', value: ({ sizeBytes }) => sizeBytes },
    { title: 'USED', kind: 'bytes', value: usedBytes, whole: ({ sizeBytes }) => sizeBytes },
    freeField,
    usageField('USE', freePercentOf),
    {
      title: 'FREE SLOTS',
      kind: 'count',
      value: ({ freeSlots }) => freeSlots,
      text: ({ freeSlots }) => String(freeSlots ?? '-'),
    },
  ],
  empty: '',
};
