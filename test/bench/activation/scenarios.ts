// The clusters whose activations are measured. The design size is 128 storage servers, 1,000 volumes and 1,000 client agents.
import type { Report } from '../../../shared/model/report/report.ts';
import { designFleet, fleetOf } from '../../support/clusters/fleet-of.ts';
import { serverName } from '../../support/clusters/large-cluster.ts';
import { poolConditions, withGluster } from '../../support/reports/pool-conditions.ts';

export interface Scenario {
  readonly name: string;
  readonly fleet: () => Report[];
  /** Whether the cluster is declared, and has as many ended plans as are kept. */
  readonly isDeclared?: boolean;
  /** The number of proposals to wait for. */
  readonly proposals?: number;
  /** Whether a machine cannot reach a server; both by their place in the fleet. */
  readonly isBlocked?: (from: number, to: number) => boolean;
  /** The code of a finding that shows that the fault was noticed. */
  readonly finding?: string;
  readonly goals: { readonly usualMs?: number; readonly longestMs?: number; readonly mebibytes?: number };
}

/** Times are CPU time of the main thread. */
export interface Cost {
  readonly activationMs: readonly number[];
  /** For reading and checking the beats of a second. */
  readonly intakeMs: readonly number[];
  /** Of all activations since the start. */
  readonly longestMs: number;
  /** The peak of the process, including the reports of the simulated agents. */
  readonly mebibytes: number;
}

const always = { longestMs: 1_000, mebibytes: 512 };
const whenIdle = { ...always, usualMs: 150 };

const healthy = (): Report[] => designFleet(1_000, 50);
const withServers = (change: (report: Report) => Report) => (): Report[] =>
  healthy().map((report) => (report.sections.gluster.kind === 'seen' ? change(report) : report));

const isInFirstHalf = (name = ''): boolean => name < serverName(64);
const split = withGluster(({ peers }, server) => ({
  peers: peers.map((peer) => ({
    ...peer,
    isConnected: isInFirstHalf(peer.hostNames[0]) === isInFirstHalf(server),
  })),
}));

export const idle: Scenario = { name: 'design size, idle', fleet: healthy, goals: whenIdle };
export const tenth: Scenario = { name: '100 volumes', fleet: () => designFleet(100, 50), goals: {} };

export const scenarios: readonly Scenario[] = [
  tenth,
  idle,
  { name: 'design size, declared', fleet: healthy, isDeclared: true, goals: whenIdle },
  {
    name: 'design size, 1000 proposals',
    fleet: () => designFleet(1_000, 4),
    proposals: 1_000,
    goals: always,
  },
  {
    name: 'design size, split network',
    fleet: withServers(split),
    isBlocked: (from, to) => from < 64 !== to < 64,
    finding: 'network-split',
    goals: always,
  },
  {
    name: 'design size, all volumes diverged',
    fleet: withServers(poolConditions['one with other volume versions']),
    finding: 'volume-diverged',
    goals: always,
  },
  { name: '1000 storage servers', fleet: () => fleetOf(1_000), goals: { usualMs: 500 } },
];
