// A report in which every section has a value, for tests of the bus protocol.
import { emptySections } from '../../../coordinator/core/what-if/synthetic-state.ts';
import { version } from '../../../shared/lib/version.ts';
import type { AbsolutePath, PeerUuid, ServerName } from '../../../shared/model/names.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { makeVolume } from './make-volume.ts';
import { seenAt } from './seen-at.ts';

const sentAt = 1_700_000_000_000;
const seen = seenAt(sentAt);

/** Returns a report of server g1 with a replica 3 volume. */
export function makeReport(): Report {
  const volume = makeVolume({ kind: 'replicate', replica: 3, bricks: 3 });
  const mountPoint = '/bricks/b1' as AbsolutePath;
  return {
    server: 'g1' as ServerName,
    run: 'run-00000001',
    sequence: 7,
    sentAt,
    agentVersion: version,
    epoch: 3,
    sections: {
      ...emptySections(sentAt),
      filesystems: seen([
        {
          mountPoint,
          device: '/dev/vdb',
          deviceNumber: '7:1',
          type: 'xfs',
          options: ['rw', 'noatime'],
          isReadOnly: false,
          isRoot: false,
          sizeBytes: 1_000_000,
          freeBytes: 400_000,
          inodes: 1000,
          inodesFree: 900,
        },
      ]),
      slots: seen([{ path: mountPoint, mountPoint, tags: ['ssd'], problem: null, entries: ['vol1'] }]),
      gluster: seen({
        uuid: '00000000-0000-4000-8000-000000000001' as PeerUuid,
        version: '10.3',
        opVersion: 100000,
        peers: [],
        volumes: [volume],
      }),
      bricks: {
        kind: 'failed',
        failedAt: sentAt,
        code: 'privileged-unavailable',
        message: 'the socket is not there',
        lastSeenAt: null,
      },
      ports: seen([{ protocol: 'tcp', address: '0.0.0.0', port: 24007, pid: 1, process: 'glusterd' }]),
      names: seen([{ name: 'g1', addresses: ['10.0.0.1'], error: null, isLocal: true, isLoopback: false }]),
    },
  };
}
