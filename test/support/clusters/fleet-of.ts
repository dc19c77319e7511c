// What agents of a large cluster say: a pool as large as Gluster's get, and machines that mount its volumes around it.

import type { AbsolutePath, ServerName } from '../../../shared/model/names.ts';
import type { GlusterMount } from '../../../shared/model/report/gluster-mount.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { withClients } from '../reports/pool-conditions.ts';
import { seenAt } from '../reports/seen-at.ts';
import { rootFilesystem, seenValue } from './cluster-builder.ts';
import { largeState, tebibyte } from './large-cluster.ts';

/** The reports of a pool of `members`, a multiple of ten, with ten volumes and three bricks on each server. */
export function fleetOf(members: number): Report[] {
  const state = largeState({
    zones: Array.from({ length: members }, (_, index) => `dc1/rack${index % 40}`),
    disksOf: () => Array.from({ length: 10 }, () => 10 * tebibyte),
    ...{ volumes: 10, subvolumes: members / 10, freePercent: 50 },
  });
  return [...state.servers.values()].map(({ report }) => report);
}

/** The reports of 128 servers with 48 disks each and `volumes` of one subvolume with disks of its own, then those of 1,000 clients. */
export function designFleet(volumes: number, freePercent: number): Report[] {
  const { servers } = largeState({
    zones: Array.from({ length: 128 }, (_, index) => `dc1/rack${index % 8}`),
    disksOf: () => Array.from({ length: 48 }, () => 10 * tebibyte),
    ...{ volumes, subvolumes: 1, freePercent, emptyFreePercent: 99 },
  });
  const pool = [...servers.values()].map(({ report }) => withClients(report, 10));
  return [...pool, ...Array.from({ length: 1_000 }, (_, index) => clientOf(pool[0] as Report, index))];
}

/** It has mounted one of the volumes. */
function clientOf(member: Report, index: number): Report {
  const server = `client${String(index).padStart(4, '0')}` as ServerName;
  const { gluster, bricks, slots, ...others } = member.sections;
  const missing = {
    kind: 'failed' as const,
    ...{ failedAt: member.sentAt, code: 'not-installed', lastSeenAt: null },
    message: 'there is no glusterd on this machine',
  };
  const seen = seenAt(member.sentAt);
  const addresses = seen([`10.2.${index >> 8}.${index & 255}`]);
  const { volumes } = seenValue(gluster);
  const volume = volumes[index % volumes.length]?.name ?? null;
  const mount: GlusterMount = {
    ...{ mountPoint: '/mnt/data' as AbsolutePath, source: `${member.server}:/${volume}`, volume },
    ...{ isOwn: false, isReadOnly: false, answer: 'answers', error: null, since: 0, mended: null },
  };
  const sections = {
    ...others,
    gluster: missing,
    bricks: missing,
    slots: seen([]),
    filesystems: seen([rootFilesystem]),
    ports: seen([]),
    mounts: seen([mount]),
    names: seen(seenValue(others.names).map((answer) => ({ ...answer, isLocal: false }))),
    addresses,
  };
  return { ...member, server, run: `run-of-${server}`, sections };
}
