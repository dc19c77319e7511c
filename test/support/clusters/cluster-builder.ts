// Builds the core's State from a short description of a cluster: servers with disks and volumes with bricks. Everything is healthy unless
// described otherwise. The result consists of complete reports, as agents would send them.

import type { ServerState } from '../../../coordinator/core/cluster/cluster.ts';
import { soundCondition } from '../../../coordinator/core/cluster/own-condition.ts';
import { freshBeatMs, type State } from '../../../coordinator/core/cluster/state.ts';
import { emptySections, viewsOf } from '../../../coordinator/core/what-if/synthetic-state.ts';
import { version } from '../../../shared/lib/version.ts';
import type { PortCheck } from '../../../shared/model/mesh/port-check.ts';
import type { AbsolutePath, HostName, ServerName, VolumeName, Zone } from '../../../shared/model/names.ts';
import { defaultClusterIntent } from '../../../shared/model/policy/cluster-intent.ts';
import { defaultPolicy, type Policy } from '../../../shared/model/policy/policy.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import type { Filesystem } from '../../../shared/model/report/filesystem.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import type { Slot } from '../../../shared/model/report/slot.ts';
import { beatOf } from '../reports/beat-of.ts';
import { seenAt } from '../reports/seen-at.ts';
import { glusterOf, uuidOf, volumeOf } from './build-gluster.ts';
import type { ClusterSpec } from './cluster-spec.ts';
import { type DiskSpec, slotDiskOf } from './disk-spec.ts';
import { reclaimedAt } from './reclaimed.ts';

export type { ClusterSpec, VolumeSpec } from './cluster-spec.ts';

export const GiB = 1024 ** 3;
/** 2026-11-21 10:00:00 UTC. */
export const morning = 1_795_255_200_000;

export interface StateSpec {
  now?: number;
  epoch?: number;
  policies?: Record<string, PolicyChange>;
  /** Time since each server was last seen, in ms. */
  silentMs?: Record<string, number>;
  /** Changes the report of a server. */
  change?: (report: Report) => Report;
  rest?: Partial<State>;
}

/** Returns the State of a healthy cluster with current reports. */
export function buildState(cluster: ClusterSpec, spec: StateSpec = {}): State {
  const now = spec.now ?? morning;
  const servers = Object.keys(cluster.servers).map((name): ServerState => {
    const at = now - (spec.silentMs?.[name] ?? 0);
    const report = (spec.change ?? ((same) => same))(reportOf(cluster, name, at));
    return { name: name as ServerName, report, reportAt: at, beat: beatOf(report), beatAt: at };
  });
  return {
    epoch: spec.epoch ?? 1,
    steadySince: 0,
    servers: new Map(servers.map((server) => [server.name, server])),
    views: viewsOfFresh(servers, now),
    policies: new Map(
      Object.entries(spec.policies ?? {}).map(([name, policy]) => [name as VolumeName, policyWith(policy)]),
    ),
    intent: defaultClusterIntent,
    declaration: null,
    shares: [],
    configurations: new Map(),
    behindSince: new Map(),
    plans: new Map(),
    chores: reclaimedAt(servers, now - 10_000),
    orders: new Map(),
    outcomes: new Map(),
    crossedSince: new Map(),
    emergencySince: new Map(),
    missingSince: {},
    histories: new Map(),
    returnedRuns: new Map(),
    dropped: [],
    notified: [],
    own: soundCondition,
    ...spec.rest,
  };
}

/** Contains no readings of offline servers; tests define whether others reach them. */
function viewsOfFresh(servers: readonly ServerState[], now: number): State['views'] {
  const fresh = servers.filter(({ reportAt }) => now - reportAt < freshBeatMs);
  const views = viewsOf(
    fresh.map(({ name }) => name),
    now,
  );
  const heardAt = new Map(fresh.map(({ name, reportAt }) => [name, reportAt]));
  return new Map([...views].map(([name, view]) => [name, { ...view, heardAt: heardAt.get(name) ?? now }]));
}

/** Returns the default policy with `change`, and without hold, cooldown and rebalances, which few tests need. */
export function policyWith(change: PolicyChange): Policy {
  const level = { ...defaultPolicy.level, ...change.level };
  const balance = { ...defaultPolicy.balance, mode: 'off' } as const;
  return { ...defaultPolicy, holdSeconds: 0, cooldownSeconds: 0, balance, ...change, level };
}

/** A short form of a policy; missing fields of `level` have their defaults. */
export type PolicyChange = Omit<Partial<Policy>, 'level'> & { readonly level?: Partial<Policy['level']> };

/** Plans a rebalance for each subvolume below the threshold. In mode auto, it needs no approval. */
export const autoBalance: Policy['balance'] = { ...defaultPolicy.balance, mode: 'auto' };

/** A policy with mode auto and high limits. */
export const autoPolicy: Policy = policyWith({
  mode: 'auto',
  limits: { maxBricks: 1000, maxSizeBytes: null, maxGrowthsPerDay: 1000 },
});

/** Returns `count` servers gluster1, gluster2, …, each with the same disks. */
export function alikeServers(count: number, disks: Record<string, DiskSpec>): ClusterSpec['servers'] {
  return Object.fromEntries(Array.from({ length: count }, (_, index) => [`gluster${index + 1}`, disks]));
}

/** Restricts a test's `change` to the report of `server`. */
export function onServer(
  server: string,
  change: (sections: Report['sections']) => Partial<Report['sections']>,
): (report: Report) => Report {
  return (report) =>
    report.server === server
      ? { ...report, sections: { ...report.sections, ...change(report.sections) } }
      : report;
}

/** Returns the value of a section that must have been read successfully. */
export function seenValue<T>(section: { kind: 'seen'; value: T } | { kind: 'failed' }): T {
  if (section.kind === 'failed') throw new Error('the section was built as failed');
  return section.value;
}

function reportOf(cluster: ClusterSpec, server: string, at: number): Report {
  const seen = seenAt(at);
  const bricks = bricksOn(cluster, server);
  const hasGlusterd = cluster.withoutGlusterd?.includes(server) !== true;
  return {
    server: server as ServerName,
    run: `run-of-${server}`,
    sequence: 1,
    sentAt: at,
    agentVersion: version,
    ticket: 'a'.repeat(16),
    boot: `boot-of-${server}`,
    portChecks: [{ askedAt: at, isRoutine: false, held: [brickRange.last], targets: probedHosts(cluster) }],
    zone: (cluster.zones?.[server] ?? null) as Zone | null,
    tags: cluster.tags?.[server] ?? [],
    epoch: 0,
    sections: {
      ...emptySections(at),
      addresses: seen([`10.0.0.${Object.keys(cluster.servers).indexOf(server) + 1}`]),
      filesystems: seen(filesystemsOf(cluster, server)),
      slots: seen(slotsOf(cluster, server, bricks)),
      gluster: hasGlusterd
        ? seen(glusterOf(cluster, server))
        : {
            kind: 'failed',
            failedAt: at,
            code: 'command-failed',
            message: 'glusterd does not run',
            lastSeenAt: null,
          },
      bricks: seen(bricks),
      ports: seen([
        ...bricks.map(({ port, pid }) => ({ ...listening, port: port ?? 1, pid, process: 'glusterfsd' })),
        ...(hasGlusterd ? [{ ...listening, port: 24_007, pid: 1, process: 'glusterd', brickRange }] : []),
      ]),
      names: seen(
        Object.keys(cluster.servers).map((name, index) => ({
          name,
          addresses: [`10.0.0.${index + 1}`],
          error: null,
          isLocal: name === server,
          isLoopback: false,
        })),
      ),
    },
  };
}

const listening = { protocol: 'tcp', address: '0.0.0.0' } as const;
const brickRange = { first: 49_152, last: 60_999 };

/** Each server has just reached the brick ports of all others, by each of their names. */
function probedHosts({ servers, volumes }: ClusterSpec): PortCheck['targets'] {
  const aliases = Object.values(volumes).flatMap(({ hosts = {} }) => Object.values(hosts));
  return [
    ...new Set([...Object.keys(servers).flatMap((name, at) => [name, `10.0.0.${at + 1}`]), ...aliases]),
  ].map((host) => ({
    host: host as HostName,
    failed: [],
  }));
}

const disksOf = ({ servers }: ClusterSpec, server: string): [string, DiskSpec][] =>
  Object.entries(servers[server] ?? {});

function filesystemsOf(cluster: ClusterSpec, server: string): Filesystem[] {
  const disks = disksOf(cluster, server);
  const bricks = disks.flatMap(([name, disk]): Filesystem[] => {
    if (disk.isMounted === false || disk.isBlank === true) return [];
    const device = disks.findIndex(([other]) => other === (disk.sameAs ?? name));
    const sizeBytes = (disk.sizeGiB ?? 100) * GiB;
    return [
      {
        mountPoint: `/bricks/${name}` as AbsolutePath,
        device: `/dev/vd${device}`,
        deviceNumber: `252:${device}`,
        type: disk.type ?? 'xfs',
        options: ['rw', ...(disk.options ?? [])],
        ...(disk.sectorBytes && { sectorBytes: disk.sectorBytes }),
        isReadOnly: disk.isReadOnly ?? false,
        isRoot: disk.isRoot ?? false,
        sizeBytes,
        ...(disk.deviceGiB === undefined ? {} : { deviceBytes: disk.deviceGiB * GiB }),
        freeBytes: Math.floor((sizeBytes * (disk.freePercent ?? 95)) / 100),
        inodes: 1_000_000,
        inodesFree: (disk.freeInodesPercent ?? 90) * 10_000,
      },
    ];
  });
  return [...bricks, rootFilesystem];
}

/** The filesystem of the system and of glusterd's store. */
export const rootFilesystem: Filesystem = {
  ...{ mountPoint: '/' as AbsolutePath, device: '/dev/vda', deviceNumber: '254:0', type: 'ext4' },
  ...{ options: ['rw'], isReadOnly: false, isRoot: true, sizeBytes: 20 * GiB, freeBytes: 10 * GiB },
  ...{ inodes: 1_000_000, inodesFree: 900_000 },
};

function slotsOf(cluster: ClusterSpec, server: string, bricks: readonly Brick[]): Slot[] {
  return disksOf(cluster, server).map(([name, disk]) => {
    const path = `/bricks/${name}` as AbsolutePath;
    const here = bricks.filter((brick) => brick.path.startsWith(`${path}/`));
    const directories = here.map((brick) => brick.path.slice(path.length + 1));
    const unmounted = { code: 'unmounted' as const, sentence: `nothing is mounted at ${path}` };
    return {
      path,
      mountPoint: path,
      tags: disk.tags ?? [],
      problem: disk.problem ?? (disk.isMounted === false ? unmounted : null),
      entries: disk.entries === null ? null : [...directories, ...(disk.entries ?? [])],
      ...(disk.isBlank === undefined ? {} : { disk: slotDiskOf(server, name, disk) }),
    };
  });
}

function bricksOn(cluster: ClusterSpec, server: string): Brick[] {
  return Object.keys(cluster.volumes).flatMap((name) => {
    const volume = volumeOf(cluster, name);
    const { quota, shares } = cluster.volumes[name] ?? {};
    return volume.bricks
      .filter((brick) => brick.peer === uuidOf(cluster, server))
      .map((brick, index): Brick => {
        const mountPoint = brick.path.slice(0, brick.path.lastIndexOf('/')) as AbsolutePath;
        const disk = cluster.servers[server]?.[mountPoint.slice('/bricks/'.length)];
        const isMounted = disk?.isMounted !== false;
        return {
          volume: volume.name,
          volumeId: volume.id,
          path: brick.path,
          isUp: volume.status === 'started' && disk?.isDown !== true,
          pid: 100 + index,
          port: 50_000 + index,
          mountPoint: isMounted ? mountPoint : null,
          hasVolumeId: isMounted ? true : null,
          pendingHeals: 0,
          ...(quota === undefined ? {} : { quota }),
          ...(shares === undefined ? {} : { shares }),
        };
      });
  });
}
