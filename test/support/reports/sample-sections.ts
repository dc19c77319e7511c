// Sample sections of a server with one volume and one brick.

import type {
  AbsolutePath,
  PeerUuid,
  ServerName,
  VolumeId,
  VolumeName,
} from '../../../shared/model/names.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import type { Gluster } from '../../../shared/model/report/gluster.ts';
import type { SectionName, Sections, SectionValue } from '../../../shared/model/report/report.ts';
import type { Section } from '../../../shared/model/report/section.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { sampleReport } from './sample-report.ts';

const id = (digit: number) => `00000000-0000-4000-8000-${String(digit).padStart(12, '0')}`;

/** Returns a running brick of `vol1`. */
export function sampleBrick(over: Partial<Brick> = {}): Brick {
  return {
    volume: 'vol1' as VolumeName,
    volumeId: id(1) as VolumeId,
    path: '/bricks/b1/vol1' as AbsolutePath,
    isUp: true,
    pid: 500,
    port: 51_136,
    mountPoint: '/bricks/b1' as AbsolutePath,
    hasVolumeId: true,
    pendingHeals: 0,
    ...over,
  };
}

/** Returns a started distribute volume with one brick. */
export function sampleVolume(over: Partial<Volume> = {}): Volume {
  return {
    id: id(1) as VolumeId,
    name: 'vol1' as VolumeName,
    kind: 'distribute',
    status: 'started',
    replicaCount: 1,
    arbiterCount: 0,
    disperseCount: 0,
    redundancyCount: 0,
    unsupported: [],
    bricks: [
      {
        host: 'gluster1' as ServerName,
        path: '/bricks/b1/vol1' as AbsolutePath,
        peer: id(11) as PeerUuid,
        isArbiter: false,
      },
    ],
    options: {},
    rebalance: { taskId: null, status: 'not-started', failures: 0, skipped: 0 },
    version: 2,
    checksum: 1234,
    ...over,
  };
}

/** Returns glusterd of `gluster1`, with a peer that has two names. */
export function sampleGluster(over: Partial<Gluster> = {}): Gluster {
  return {
    uuid: id(11) as PeerUuid,
    version: '10.3',
    opVersion: 100_000,
    peers: [
      {
        uuid: id(12) as PeerUuid,
        hostNames: ['gluster2', 'gluster2.lab'],
        isConnected: true,
        isMember: true,
        state: 'Peer in Cluster',
      },
    ],
    volumes: [sampleVolume()],
    ...over,
  };
}

/** Returns sections that have all failed except the given ones. */
export function sampleSections(values: { [K in SectionName]?: SectionValue<K> }): Sections {
  const seen = Object.entries(values).map(([name, value]) => [name, { kind: 'seen', seenAt: 1, value }]);
  const { sections } = sampleReport('gluster1');
  return {
    ...sections,
    ...(Object.fromEntries(seen) as Record<string, Section<never>>),
  };
}
