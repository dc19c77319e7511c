// Clusters in which the first disk of gluster3, which has a brick of each volume, is lost.
import type { AbsolutePath } from '../../../shared/model/names.ts';
import type { SeenDisk } from '../../../shared/model/report/disk.ts';
import type { LostDisk } from '../../../shared/model/report/lost-disk.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { alikeServers, type ClusterSpec, GiB, morning, onServer, seenValue } from './cluster-builder.ts';
import type { DiskSpec } from './disk-spec.ts';

export const lostSubject = 'gluster3:/bricks/b1';
export const newDevice = '/dev/sdx' as AbsolutePath;

/** `disks` are the other disks of gluster3. */
export function withLostDisk(
  disks: Record<string, DiskSpec> = { b2: {} },
  volumes: ClusterSpec['volumes'] = {},
): ClusterSpec {
  const bricksOf = (name: string): string[] => [1, 2, 3].map((n) => `gluster${n}:b1/${name}-1`);
  return {
    servers: {
      ...alikeServers(2, { b1: { freePercent: 40 } }),
      gluster3: { b1: { isMounted: false, isDown: true }, ...disks },
    },
    volumes: {
      vol1: { kind: 'replicate', members: 3, bricks: bricksOf('vol1') },
      vol2: { kind: 'disperse', members: 3, redundancy: 1, bricks: bricksOf('vol2') },
      ...volumes,
    },
  };
}

/** What gluster3 reports about that disk, and about `newDevice`. */
export function reportingLost(
  state: LostDisk['state'],
  other: Partial<SeenDisk> = {},
): (report: Report) => Report {
  const lostDisk = { state, mountPoint: '/bricks/b1' as AbsolutePath, device: '/dev/sdb', serial: 'WD-1' };
  const blank = { device: newDevice, links: [], sizeBytes: 100 * GiB, serials: ['WD-2'], mountPoints: [] };
  const section = <T>(value: T) => ({ kind: 'seen', seenAt: morning, value }) as const;
  return onServer('gluster3', ({ bricks }) => ({
    bricks: section(
      seenValue(bricks).map((brick) =>
        brick.path.startsWith('/bricks/b1/') ? { ...brick, lostDisk } : brick,
      ),
    ),
    inventory: section([{ ...blank, isBlank: true, sentence: 'it is blank', ...other }]),
  }));
}

/** The disks of gluster3 were set up by hand. */
export const withoutSlots = onServer('gluster3', () => ({
  slots: { kind: 'seen', seenAt: morning, value: [] },
}));
