// Converts the file for the core: expands names and counts, and parses sizes and times. Also finds mistakes that a schema cannot express,
// such as duplicate names or a zone without servers. Each error names its key.

import { withByteUnit } from '../../../shared/lib/bytes.ts';
import { didYouMean } from '../../../shared/lib/did-you-mean.ts';
import type { ServerName, VolumeName, Zone } from '../../../shared/model/names.ts';
import { defaultPolicy, type Policy } from '../../../shared/model/policy/policy.ts';
import { policyProblems } from '../../../shared/model/policy/policy-problems.ts';
import { readPolicyTable } from '../../../shared/model/policy/policy-table.ts';
import { parseVolumeType } from '../../../shared/model/volume/volume-type.ts';
import { withKey } from '../../../shared/runtime/config-file.ts';
import type { ConfigProblem } from '../../../shared/runtime/config-problems.ts';
import type {
  DescribedCluster,
  DescribedServer,
  DescribedShare,
  DescribedVolume,
  Loss,
} from '../../core/what-if/described-cluster.ts';
import type { ClusterFile } from './cluster-file.ts';
import { expandNames } from './expand-names.ts';
import { type Refuse, readBytes, readDurationMs, readGrowth, readUse } from './read-units.ts';
import { mostServers } from './size-limits.ts';

/** A fixed Monday instead of today, so the same file always gives the same result. */
const someMonday = '2024-01-01';

/** Returns the cluster in `file` and all problems. The cluster is unusable if there are any. */
export function describeCluster(file: ClusterFile): {
  readonly cluster: DescribedCluster;
  readonly problems: readonly ConfigProblem[];
} {
  const problems: ConfigProblem[] = [];
  const refused = new Set<string>();
  const refuse: Refuse = (pointer, sentence) => {
    // A further problem of the same value only repeats the first one.
    if (!refused.has(pointer)) problems.push(withKey({ pointer, sentence }));
    refused.add(pointer);
  };
  const servers = serversOf(file, refuse);
  const cluster = {
    startAt: startOf(file, refuse),
    days: file.days,
    approvalMs: readDurationMs(file.approval, '/approval', refuse),
    servers,
    volumes: volumesOf(file, refuse),
    losses: lossesOf(file, servers, refuse),
  };
  return { cluster, problems };
}

function startOf({ start = someMonday }: ClusterFile, refuse: Refuse): number {
  const at = Date.parse(`${start}T00:00:00Z`);
  if (Number.isNaN(at) || !new Date(at).toISOString().startsWith(start)) {
    refuse('/start', `invalid date ${start}`);
  }
  return at;
}

function serversOf({ servers }: ClusterFile, refuse: Refuse): DescribedServer[] {
  const found = new Map<string, DescribedServer>();
  for (const [index, group] of servers.entries()) {
    const pointer = `/servers/${index}`;
    const disks = group.disks.flatMap(({ count, size, tags, from_day }, position) => {
      const sizeBytes = readBytes(withByteUnit(size), `${pointer}/disks/${position}/size`, refuse);
      if (sizeBytes === 0) refuse(`${pointer}/disks/${position}/size`, 'a disk must have a size above 0');
      return Array.from({ length: count }, () => ({
        sizeBytes,
        tags: [...new Set([...group.tags, ...tags])],
        fromDay: from_day ?? group.from_day,
      }));
    });
    const names = expandNames(group.names, mostServers);
    if (names === null) {
      refuse(
        `${pointer}/names`,
        `invalid range ${group.names}: expected up to ${mostServers} names, from low to high`,
      );
      continue;
    }
    for (const [position, name] of names.entries()) {
      if (!/^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/.test(name)) {
        refuse(`${pointer}/names`, `invalid host name ${name}`);
      }
      if (found.has(name)) refuse(`${pointer}/names`, `duplicate server ${name}`);
      const zone = (group.zones[position % Math.max(1, group.zones.length)] ?? null) as Zone | null;
      found.set(name, { name: name as ServerName, zone, disks, fromDay: group.from_day });
    }
  }
  return [...found.values()];
}

function volumesOf(file: ClusterFile, refuse: Refuse): DescribedVolume[] {
  const names = new Set<string>();
  const shares = describeShares(file, refuse);
  const base = readPolicy(undefined, file.policy, '/policy', refuse);
  return file.volumes.map((volume, index) => {
    const pointer = `/volumes/${index}`;
    const { name, size, subvolumes } = volume;
    if (names.has(name)) refuse(`${pointer}/name`, `duplicate volume ${name}`);
    names.add(name);
    const used = readUse(withByteUnit(volume.used), 'volume', `${pointer}/used`, refuse);
    if (size === undefined && subvolumes === undefined && !('bytes' in used && used.bytes > 0)) {
      refuse(pointer, `${name} requires size, subvolumes, or used in bytes`);
    }
    return {
      name,
      ...shapeOf(volume.shape, `${pointer}/shape`, refuse),
      sizeBytes: size === undefined ? null : readBytes(withByteUnit(size), `${pointer}/size`, refuse),
      subvolumes: subvolumes ?? null,
      used,
      growth: readGrowth(withByteUnit(volume.growth_per_day), `${pointer}/growth_per_day`, refuse),
      appendPercent: volume.append_percent ?? 0,
      policy: readPolicy(base, volume.policy, `${pointer}/policy`, refuse),
      shares: shares.get(name) ?? [],
      fromDay: volume.from_day,
    };
  });
}

function shapeOf(
  text: string,
  pointer: string,
  refuse: Refuse,
): Pick<DescribedVolume, 'kind' | 'members' | 'redundancy'> {
  const type = parseVolumeType(text);
  if (typeof type === 'string') {
    refuse(pointer, type);
    return { kind: 'distribute', members: 1, redundancy: 0 };
  }
  const { kind, replicaCount, disperseCount, redundancyCount } = type;
  return { kind, members: disperseCount || replicaCount, redundancy: redundancyCount };
}

function lossesOf({ losses }: ClusterFile, servers: readonly DescribedServer[], refuse: Refuse): Loss[] {
  return losses.map(({ server, zone, from_day, until_day }, index) => {
    const pointer = `/losses/${index}`;
    const lost = servers.filter(
      (one) => one.name === server || (zone !== undefined && `${one.zone}/`.startsWith(`${zone}/`)),
    );
    if ((server === undefined) === (zone === undefined)) {
      refuse(pointer, 'a loss requires either server or zone');
    } else if (lost.length === 0) {
      refuse(`${pointer}/${server === undefined ? 'zone' : 'server'}`, whoIsThere(servers, server, zone));
    }
    if (until_day !== undefined && until_day <= from_day) {
      refuse(`${pointer}/until_day`, `until_day must be later than from_day, which is ${from_day}`);
    }
    return { servers: lost.map(({ name }) => name), fromDay: from_day, untilDay: until_day ?? null };
  });
}

function whoIsThere(servers: readonly DescribedServer[], server?: string, zone?: string): string {
  if (server !== undefined) {
    const names = servers.map(({ name }) => name);
    return `there is no server ${server}${didYouMean(server, names)}`;
  }
  const zones = [...new Set(servers.flatMap((one) => one.zone ?? []))].sort();
  return `no server is in the zone ${zone}${zones.length === 0 ? '; no server has a zone' : didYouMean(zone ?? '', zones)}`;
}

/** Returns `base`, or the default policy, with the settings of `table` at `pointer`. Returns `base` if a setting is invalid. */
function readPolicy(base: Policy = defaultPolicy, table: unknown, pointer: string, refuse: Refuse): Policy {
  const { policy, problems } = readPolicyTable(base, table);
  for (const problem of problems) refuse(pointer + problem.pointer, problem.sentence);
  if (problems.length === 0) for (const problem of policyProblems(policy)) refuse(pointer, problem);
  return policy;
}

/**
 * Converts the [[shares]] of the file for the core, by volume. Returns the shares of each volume in `file`. Reports duplicates, unknown
 * volumes, and shares with more data than their size.
 */
function describeShares(
  file: ClusterFile,
  refuse: Refuse,
): ReadonlyMap<VolumeName, readonly DescribedShare[]> {
  const names = new Set<string>();
  const volumes = file.volumes.map(({ name }) => name);
  const shares = file.shares.map((share, index) => {
    const { name, volume } = share;
    const pointer = `/shares/${index}`;
    if (names.has(name)) refuse(`${pointer}/name`, `duplicate share ${name}`);
    names.add(name);
    if (!volumes.includes(volume)) {
      refuse(`${pointer}/volume`, `there is no volume ${volume}${didYouMean(volume, volumes)}`);
    }
    const sizeBytes = readBytes(share.size, `${pointer}/size`, refuse);
    if (sizeBytes === 0) refuse(`${pointer}/size`, 'a share must have a size above 0');
    const used = readUse(share.used, 'share', `${pointer}/used`, refuse);
    const usedBytes = 'bytes' in used ? used.bytes : (sizeBytes * used.percent) / 100;
    if (usedBytes > sizeBytes) {
      refuse(`${pointer}/used`, `${share.used} is more than the size of the share`);
    }
    const growth = readGrowth(share.growth_per_day, `${pointer}/growth_per_day`, refuse);
    return { volume, described: { name, sizeBytes, usedBytes, growth } };
  });
  const byVolume = Map.groupBy(shares, ({ volume }) => volume);
  return new Map([...byVolume].map(([volume, own]) => [volume, own.map(({ described }) => described)]));
}
