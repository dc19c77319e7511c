// Changes of reports that connect clients to the glusterds and bricks of a pool. Server N gets the address 10.0.0.N.

import type { VolumeName } from '../../../shared/model/names.ts';
import type { MountConnections } from '../../../shared/model/report/gluster-mount.ts';
import type { ListeningPort } from '../../../shared/model/report/network.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { morning, onServer, seenValue } from '../clusters/cluster-builder.ts';
import { sampleMount } from './sample-mount.ts';
import { seenAt } from './seen-at.ts';

const seen = seenAt(morning);
const glusterd: ListeningPort = {
  protocol: 'tcp',
  address: '0.0.0.0',
  port: 24_007,
  pid: 7,
  process: 'glusterd',
};

/** `onBricks` are connected to all bricks, and `onGlusterd` to the glusterd of gluster1. `formerPeers` are on all glusterds. */
export const withClients =
  (onBricks: string[], onGlusterd: string[] = [], formerPeers: string[] = []) =>
  (report: Report): Report =>
    onServer(report.server, ({ ports }) => ({
      addresses: seen([report.server.replace('gluster', '10.0.0.')]),
      ports: seen([
        { ...glusterd, connected: [...formerPeers, ...(report.server === 'gluster1' ? onGlusterd : [])] },
        ...seenValue(ports).map((port) => ({ ...port, connected: onBricks })),
      ]),
    }))(report);

/** gluster2 has mounted vol1 on /mnt/films. */
export const withMount = (connections: MountConnections) =>
  onServer('gluster2', () => ({
    mounts: seen([sampleMount({ volume: 'vol1' as VolumeName, connections })]),
  }));
