// The plans and the hazards of late-hazards.test.ts.

import type { StepKind } from '../../../../shared/model/plan/step.ts';
import type { Filesystem } from '../../../../shared/model/report/filesystem.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import {
  alikeServers,
  type ClusterSpec,
  onServer,
  type PolicyChange,
  type StateSpec,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { withClients } from '../../../support/reports/pool-clients.ts';
import { bricks, gluster, interruptedOn } from '../../../support/reports/section-changes.ts';
import { all, type Change } from '../health/cause-states.ts';
import { seen } from '../health/finding-cases.ts';

export interface PlanCase {
  readonly cluster: ClusterSpec;
  readonly request: object;
  readonly policy?: PolicyChange;
}

/** Two subvolumes with so much free space in percent, on b1 and b2. New bricks go to b3. */
function clusterOf(first: number, second: number, members = 3): ClusterSpec {
  const servers = alikeServers(members, { b1: { freePercent: first }, b2: { freePercent: second }, b3: {} });
  const specs = [1, 2].flatMap((set) => Object.keys(servers).map((name) => `${name}:b${set}/vol1-${set}`));
  const options = { 'cluster.lookup-optimize': 'off' };
  return {
    servers: { ...servers, gluster4: { b3: {} } },
    volumes: { vol1: { kind: 'replicate', members, bricks: specs, options } },
  };
}

const rebalance = { kind: 'rebalance', isLayoutOnly: false, throttle: null };
const brick = { host: 'gluster3', path: '/bricks/b1/vol1-1' };
const dispersed = clusterOf(60, 90);
dispersed.volumes.vol1 = { ...dispersed.volumes.vol1!, kind: 'disperse', redundancy: 1 };
const pair = clusterOf(60, 90, 2);
pair.volumes.vol1?.bricks.splice(3, 1, 'gluster3:b2/vol1-2');
pair.servers.gluster2 = { b1: { freePercent: 60 }, b3: {} };
pair.servers.gluster3 = { b2: { freePercent: 90 } };

export const plans = {
  expansion: { cluster: clusterOf(20, 20), request: { kind: 'grow' } },
  'expansion with moves': {
    cluster: clusterOf(20, 20),
    request: { kind: 'grow' },
    policy: { rebalance: 'data' },
  },
  layout: { cluster: clusterOf(20, 90), request: { ...rebalance, isLayoutOnly: true } },
  rebalance: { cluster: clusterOf(20, 90), request: rebalance },
  'rebalance when full': { cluster: clusterOf(1, 9), request: rebalance },
  shrink: { cluster: clusterOf(60, 90), request: { kind: 'shrink', subvolume: null } },
  'dispersed shrink': { cluster: dispersed, request: { kind: 'shrink', subvolume: null } },
  replacement: { cluster: clusterOf(60, 90), request: { kind: 'replace-brick', brick, onto: null } },
  retirement: { cluster: pair, request: { kind: 'retire', server: 'gluster3' } },
} satisfies Record<string, PlanCase>;
export type PlanName = keyof typeof plans;

type Held = Partial<Record<PlanName, StepKind[]>>;

interface Hazard {
  readonly appears: StateSpec;
  readonly says: RegExp;
  /** The steps that must wait. The approval of all other plans must succeed. */
  readonly holds: Held;
  /** Set if the approval can find it by a new placement or an independent check, which have other words. */
  readonly hasOwnWords?: true;
}

const adds: Held = {
  expansion: ['add-brick'],
  'expansion with moves': ['add-brick'],
  retirement: ['add-brick'],
};
const placements: Held = { ...adds, replacement: ['replace-brick'] };
const removals: Held = {
  shrink: ['remove-brick-start'],
  'dispersed shrink': ['remove-brick-start'],
  retirement: ['remove-brick-start'],
};
const rebalances: Held = { rebalance: ['rebalance'], 'rebalance when full': ['rebalance'] };
const moves: Held = { ...removals, ...rebalances, 'expansion with moves': ['rebalance'] };
const layouts: Held = {
  ...moves,
  expansion: ['add-brick', 'fix-layout'],
  'expansion with moves': ['add-brick', 'rebalance'],
  layout: ['fix-layout'],
  retirement: ['add-brick', 'fix-layout', 'remove-brick-start'],
};
const wholeRemoval: StepKind[] = ['remove-brick-start', 'remove-brick-commit'];
const commits: Held = { shrink: wholeRemoval, 'dispersed shrink': wholeRemoval, retirement: wholeRemoval };

const everywhere =
  (change: Parameters<typeof onServer>[1]): Change =>
  (report: Report) =>
    onServer(report.server, change)(report);
const options = (more: Record<string, string>) =>
  gluster(({ volumes }) => ({
    volumes: volumes.map((each) => ({ ...each, options: { ...each.options, ...more } })),
  }));
const set = (more: Record<string, string>) => ({ change: everywhere(options(more)) });
const runs = (version: string) => gluster(() => ({ version }));
const disks = (name: string, change: Partial<Filesystem>): Change =>
  everywhere(({ filesystems }) => ({
    filesystems: seen(
      seenValue(filesystems).map((each) => (each.mountPoint.endsWith(name) ? { ...each, ...change } : each)),
    ),
  }));

function declared(more: Record<string, string>): StateSpec {
  const volumes = [{ name: 'vol1', type: 'replica 3', tags: [], options: more }];
  return { rest: { declaration: { cluster: { ...declare({}), volumes } } as never } };
}

const peers = 'gluster1,gluster2,gluster3,gluster4';
const linked = { passedFrom: 1, entries: 1, tampered: [], hasMore: false, hasHardLinks: true };
const unsafeOptions: [string, string, Held][] = [
  ['storage.force-create-mode', '0644', layouts],
  ['cluster.lock-migration', 'on', moves],
  ['cluster.force-migration', 'on', moves],
  ['network.compression', 'on', moves],
];

export const hazards: Record<string, Hazard> = {
  ...Object.fromEntries(
    unsafeOptions.flatMap(([option, value, holds]): [string, Hazard][] => [
      [`${option} is set`, { appears: set({ [option]: value }), says: /of vol1 is set/, holds }],
      [`${option} is declared`, { appears: declared({ [option]: value }), says: /is declared/, holds }],
    ]),
  ),
  shards: { appears: set({ 'features.shard': 'on' }), says: /is sharded/, holds: moves },
  'lookup-optimize': {
    appears: set({ 'cluster.lookup-optimize': 'on' }),
    says: /would not find/,
    hasOwnWords: true,
    holds: moves,
  },
  'lookup-optimize is declared': {
    appears: declared({ 'cluster.lookup-optimize': 'on' }),
    says: /declared as on/,
    holds: moves,
  },
  'lookup-optimize with a mounted directory': {
    appears: set({
      'cluster.lookup-optimize': 'on',
      'auth.allow': `/web(10.0.0.9),/(${peers.replaceAll(',', '|')})`,
    }),
    says: /must be turned off first|would not find/,
    hasOwnWords: true,
    holds: { ...moves, expansion: ['fix-layout'], layout: ['fix-layout'] },
  },
  'an old allow list on one server': {
    appears: {
      change: all(
        set({ 'auth.allow': peers }).change,
        onServer('gluster1', options({ 'old.auth.allow': 'web1' })),
      ),
    },
    says: /has an older auth.allow/,
    holds: adds,
  },
  'an allow list without the servers': {
    appears: set({ 'auth.allow': '/web(10.0.0.9)' }),
    says: /does not list all servers/,
    holds: placements,
  },
  'an own min-free-disk': {
    appears: set({ 'cluster.min-free-disk': '5%' }),
    says: /would overwrite/,
    holds: { 'rebalance when full': ['set-option'] },
  },
  'GlusterFS 11.0': {
    appears: { change: everywhere(runs('11.0')) },
    says: /11.0 can delete|moves files without loss/,
    hasOwnWords: true,
    holds: moves,
  },
  'mixed versions': {
    appears: { change: onServer('gluster2', runs('11.1')) },
    says: /both GlusterFS 10 and 11/,
    holds: { 'dispersed shrink': wholeRemoval },
  },
  'a stranded client': {
    appears: { change: withClients(['192.0.2.1']) },
    says: /not connected to any glusterd/,
    holds: { ...layouts, ...commits },
  },
  'an interrupted move': { appears: { change: interruptedOn('gluster1') }, says: /half-moved/, holds: moves },
  'hard links': {
    appears: { change: all(everywhere(runs('11.1')), everywhere(bricks({ walk: linked }))) },
    says: /has hard links/,
    holds: removals,
  },
  'an ACL of the root on the leaving subvolume alone': {
    appears: {
      change: everywhere((sections) => ({
        bricks: seen(
          seenValue(sections.bricks).map((each) => ({
            ...each,
            rootAclCount: each.path.includes('b2') ? 2 : 0,
          })),
        ),
      })),
    },
    says: /the ACL .* is missing/,
    holds: commits,
  },
  'too few inodes on the emptier subvolume': {
    appears: {
      change: all(
        disks('b2', { inodesFree: 10 }),
        everywhere((sections) => ({
          bricks: seen(
            seenValue(sections.bricks).map((each) => ({
              ...each,
              held: [each.path.includes('b1') ? 3_000 : 0],
            })),
          ),
        })),
      ),
    },
    says: /inodes/,
    holds: rebalances,
  },
  'the new disks are full': {
    appears: { change: disks('b3', { freeBytes: 0 }) },
    says: /too full|no longer be used|a new subvolume of vol1 needs/,
    holds: placements,
    hasOwnWords: true,
  },
};
