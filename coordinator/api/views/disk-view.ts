// The disks of servers as the API returns them, PURE.

import { type Static, Type } from 'typebox';
import { AbsolutePath, ServerName } from '../../../shared/model/names.ts';
import { SeenDisk } from '../../../shared/model/report/disk.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { Smart } from '../../../shared/model/report/smart.ts';
import { Nullable, OneOf } from '../../../shared/model/schema.ts';
import type { Cluster, ClusterServer } from '../../core/cluster/cluster.ts';
import { disksOf, isStacked, mountsOn, slotsOn, volumesOn } from '../../core/cluster/disks/server-disks.ts';
import type { State } from '../../core/cluster/state.ts';
import { fitting } from '../../core/declared/refuse-disks.ts';
import { DeclarationPreviewView } from './declaration-view.ts';
import { ifFresh, Standing, standing } from './standing.ts';

const { device, links, sizeBytes, sentence } = SeenDisk.properties;

export const DiskView = Type.Object({
  server: ServerName,
  device,
  links,
  serial: Nullable(Type.String()),
  sizeBytes,
  use: OneOf(['system', 'bricks', 'slot', 'blank', 'other', 'unknown'], {
    description:
      'The first that applies. system: it has the root filesystem. other: it is not blank, as `sentence` says',
  }),
  sentence,
  /** Set for a blank disk that is declared as a slot, until its server has applied that. */
  isPending: Type.Optional(Type.Boolean()),
  /** These three include what is on logical volumes and arrays of the disk. */
  mountPoints: Type.Array(AbsolutePath),
  slots: Type.Array(AbsolutePath),
  volumes: Type.Array(Type.String()),
  /** Null without smartctl, and until the first check. */
  smart: Nullable(Smart),
  /** By `smart`. */
  standing: Nullable(Standing),
  isFresh: Type.Boolean(),
});
export type DiskView = Static<typeof DiskView>;

export const AddedDisksView = Type.Object({
  ...DeclarationPreviewView.properties,
  /** The slot of each disk, in the order of the request. */
  slots: Type.Array(Type.Object({ server: ServerName, path: AbsolutePath })),
});
export type AddedDisksView = Static<typeof AddedDisksView>;

const smartSeverities = {
  passed: 'good',
  warning: 'warning',
  failing: 'critical',
  asleep: 'quiet',
  unknown: 'quiet',
} as const;

interface ServerDisk {
  readonly server: ClusterServer;
  readonly disk: SeenDisk;
}

/** A logical volume or an array is listed only while it can be added. Otherwise its disks show what is on it. */
export function listedDisks(server: ClusterServer): ServerDisk[] {
  return disksOf(server)
    .filter((disk) => disk.isBlank === true || !isStacked(server, disk))
    .map((disk) => ({ server, disk }));
}

export function areDisksUnknown({ state }: ClusterServer): boolean {
  return seen(state.report.sections.inventory) === null;
}

export function viewDisk({ server, disk }: ServerDisk, cluster: Cluster, { declaration }: State): DiskView {
  const slots = slotsOn(server, disk, cluster).map(({ slot }) => slot.path);
  const declared = declaration?.cluster.servers.find(({ name }) => name === server.name)?.disks;
  const pending =
    slots.length === 0 && disk.isBlank
      ? declared?.find((each) => fitting(each, [disk]).length > 0)
      : undefined;
  const content = {
    mountPoints: mountsOn(server, disk),
    slots: pending ? [pending.mount] : slots,
    volumes: volumesOn(server, disk),
  };
  return {
    server: server.name,
    device: disk.device,
    links: disk.links,
    serial: disk.serials[0] ?? null,
    sizeBytes: disk.sizeBytes,
    use: useOf(disk, content),
    sentence: disk.sentence,
    ...(pending && { isPending: true }),
    ...content,
    smart: disk.smart ?? null,
    standing: disk.smart
      ? ifFresh(server.isFresh, standing(disk.smart.health, smartSeverities[disk.smart.health]))
      : null,
    isFresh: server.isFresh,
  };
}

function useOf(
  { isBlank }: SeenDisk,
  { mountPoints, slots, volumes }: Pick<DiskView, 'mountPoints' | 'slots' | 'volumes'>,
): DiskView['use'] {
  if (mountPoints.some((path) => path === '/')) return 'system';
  if (volumes.length > 0) return 'bricks';
  if (slots.length > 0) return 'slot';
  if (isBlank === null) return 'unknown';
  return isBlank ? 'blank' : 'other';
}
