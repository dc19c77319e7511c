// The plans against which every hazard is tested, their steps by operation, and ways to make a hazard appear.

import type { RiskCode } from '../../../../shared/model/plan/risk.ts';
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
import { gluster } from '../../../support/reports/section-changes.ts';
import type { Change } from '../health/cause-states.ts';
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
    servers: { ...servers, [`gluster${Math.max(4, members + 1)}`]: { b3: {} } },
    volumes: { vol1: { kind: 'replicate', members, bricks: specs, options } },
  };
}

const rebalance = { kind: 'rebalance', isLayoutOnly: false, throttle: null };
export const brick = { host: 'gluster3', path: '/bricks/b1/vol1-1' };
const dispersed = clusterOf(60, 90);
dispersed.volumes.vol1 = { ...dispersed.volumes.vol1!, kind: 'disperse', redundancy: 1 };
const wideDispersed = clusterOf(60, 90, 6);
wideDispersed.volumes.vol1 = { ...wideDispersed.volumes.vol1!, kind: 'disperse', redundancy: 2 };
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
  'expansion without layout': {
    cluster: clusterOf(20, 20),
    request: { kind: 'grow' },
    policy: { rebalance: 'none' },
  },
  layout: { cluster: clusterOf(20, 90), request: { ...rebalance, isLayoutOnly: true } },
  rebalance: { cluster: clusterOf(20, 90), request: rebalance },
  'rebalance when full': { cluster: clusterOf(1, 9), request: rebalance },
  'shrink when full': {
    cluster: clusterOf(15, 92),
    request: { kind: 'shrink', subvolume: null },
    policy: { level: { freePercent: 5 } },
  },
  shrink: { cluster: clusterOf(60, 90), request: { kind: 'shrink', subvolume: null } },
  'dispersed shrink': { cluster: dispersed, request: { kind: 'shrink', subvolume: null } },
  'dispersed expansion': { cluster: dispersed, request: { kind: 'grow' } },
  'dispersed rebalance': { cluster: dispersed, request: rebalance },
  'dispersed replacement': { cluster: wideDispersed, request: { kind: 'replace-brick', brick, onto: null } },
  replacement: { cluster: clusterOf(60, 90), request: { kind: 'replace-brick', brick, onto: null } },
  retirement: { cluster: pair, request: { kind: 'retire', server: 'gluster3' } },
} satisfies Record<string, PlanCase>;
export type PlanName = keyof typeof plans;

export type Held = Partial<Record<PlanName, StepKind[]>>;

export interface HazardCase {
  /** The id of the hazard. Missing for a gate or a check that is also repeated before the order. */
  readonly of?: string;
  readonly appears: StateSpec;
  readonly says?: RegExp;
  /** Default: `says`. */
  readonly previewSays?: RegExp;
  /** The steps that must wait. All other plans must be approved and ordered. */
  readonly holds?: Held;
  /** The held plans whose preview finds other steps. */
  readonly replans?: readonly string[];
  /** The plans that name this risk, with the steps that cause it. */
  readonly warns?: readonly [RiskCode, Held];
  /** Set if the approval can find it by a new placement or an independent check, or names another operation, in other words. */
  readonly hasOwnWords?: true;
}

export const adds: Held = {
  expansion: ['add-brick'],
  'dispersed expansion': ['add-brick'],
  'expansion without layout': ['add-brick'],
  'expansion with moves': ['add-brick'],
  retirement: ['add-brick'],
};
export const replacements: Held = {
  replacement: ['replace-brick'],
  'dispersed replacement': ['replace-brick'],
};
export const placements: Held = { ...adds, ...replacements };
export const removals: Held = {
  shrink: ['remove-brick-start'],
  'shrink when full': ['remove-brick-start'],
  'dispersed shrink': ['remove-brick-start'],
  retirement: ['remove-brick-start'],
};
export const rebalances: Held = {
  rebalance: ['rebalance'],
  'dispersed rebalance': ['rebalance'],
  'rebalance when full': ['rebalance'],
};
const emptyings: Held = Object.fromEntries(
  Object.keys(removals).map((name) => [name, ['remove-brick-start', 'rebalance']]),
);
export const moves: Held = { ...emptyings, ...rebalances, 'expansion with moves': ['rebalance'] };
const wholeRebalance: StepKind[] = ['fix-layout', 'rebalance'];
export const layouts: Held = {
  ...adds,
  ...moves,
  expansion: ['add-brick', 'fix-layout'],
  'expansion with moves': ['add-brick', ...wholeRebalance],
  rebalance: wholeRebalance,
  'dispersed rebalance': wholeRebalance,
  'rebalance when full': wholeRebalance,
  'dispersed expansion': ['add-brick', 'fix-layout'],
  layout: ['fix-layout'],
  retirement: ['add-brick', 'fix-layout', 'remove-brick-start', 'rebalance'],
};
export const wholeRemoval: StepKind[] = ['remove-brick-start', 'remove-brick-commit'];
export const commits: Held = {
  shrink: wholeRemoval,
  'shrink when full': wholeRemoval,
  'dispersed shrink': wholeRemoval,
  retirement: wholeRemoval,
};

export const everywhere =
  (change: Parameters<typeof onServer>[1]): Change =>
  (report: Report) =>
    onServer(report.server, change)(report);
export const options = (more: Record<string, string>) =>
  gluster(({ volumes }) => ({
    volumes: volumes.map((each) => ({ ...each, options: { ...each.options, ...more } })),
  }));
export const set = (more: Record<string, string>) => ({ change: everywhere(options(more)) });
export const runs = (version: string) => gluster(() => ({ version }));
export const disks = (name: string, change: Partial<Filesystem>): Change =>
  everywhere(({ filesystems }) => ({
    filesystems: seen(
      seenValue(filesystems).map((each) => (each.mountPoint.endsWith(name) ? { ...each, ...change } : each)),
    ),
  }));

export function declared(more: Record<string, string>): StateSpec {
  const volumes = [{ name: 'vol1', type: 'replica 3', tags: [], options: more }];
  return { rest: { declaration: { cluster: { ...declare({}), volumes } } as never } };
}

export const peers = [1, 2, 3, 4, 5, 6, 7].map((number) => `gluster${number}`).join();
