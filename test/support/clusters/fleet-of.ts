// What agents of a large cluster say: a pool as large as Gluster's get, and machines that mount its volumes around it.

import type { ServerName } from '../../../shared/model/names.ts';
import type { NameResolution } from '../../../shared/model/report/network.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { withClients } from '../reports/pool-conditions.ts';
import { seenAt } from '../reports/seen-at.ts';
import { seenValue } from './cluster-builder.ts';
import { largeState, tebibyte } from './large-cluster.ts';

/** What one glusterd may list; each report of a member has all of them. */
export const poolSize = 1_000;

/**
 * The reports of `count` machines (up to 1,000, or a multiple of it): 1,000 members of a pool with 3,000 bricks, and clients of it. A member
 * stands after as many clients each time: their reports are long, and agents do not all send them in the same moments.
 */
export function fleetOf(count: number): Report[] {
  const members = Math.min(count, poolSize);
  const state = largeState({
    zones: Array.from({ length: members }, (_, index) => `dc1/rack${index % 40}`),
    disksOf: () => Array.from({ length: 10 }, () => 10 * tebibyte),
    ...{ volumes: 10, subvolumes: members / 10, freePercent: 50 },
  });
  const pool = [...state.servers.values()].map(({ report }) => report);
  const [first] = pool;
  if (first === undefined) throw new Error('there are no servers');
  const names = seenValue(first.sections.names).map((answer) => ({ ...answer, isLocal: false }));
  return Array.from(
    { length: count },
    (_, index) => pool[(index * members) / count] ?? clientOf(first, index, names),
  );
}

/** The reports of six servers with 200 disks each, and `volumes` of one subvolume with disks of its own. */
export function manyVolumes(volumes: number, freePercent: number): Report[] {
  const { servers } = largeState({
    zones: Array.from({ length: 6 }, () => null),
    disksOf: () => Array.from({ length: 200 }, () => 10 * tebibyte),
    ...{ volumes, subvolumes: 1, freePercent, emptyFreePercent: 99 },
  });
  return [...servers.values()].map(({ report }) => withClients(report, 2));
}

function clientOf(member: Report, index: number, names: NameResolution[]): Report {
  const server = `client${String(index).padStart(4, '0')}` as ServerName;
  const { gluster, bricks, slots, ...others } = member.sections;
  const missing = {
    kind: 'failed' as const,
    ...{ failedAt: member.sentAt, code: 'not-installed', lastSeenAt: null },
    message: 'there is no glusterd on this machine',
  };
  const seen = seenAt(member.sentAt);
  const addresses = seen([`10.2.${index >> 8}.${index & 255}`]);
  const sections = {
    ...others,
    gluster: missing,
    bricks: missing,
    slots: seen([]),
    names: seen(names),
    addresses,
  };
  return { ...member, server, run: `run-of-${server}`, sections };
}
