// A focus fixes some parts of a scenario, so that a rare situation occurs in many of its runs. The seed determines the rest.
import type { VolumeName } from '../../shared/model/names.ts';
import type { Policy } from '../../shared/model/policy/policy.ts';
import { drills } from './drills.ts';
import { groupFaultKinds } from './fault-kinds.ts';
import type { Focus } from './scenario.ts';

/** Volumes fill and are expanded again and again. One server makes a run cheap. */
const growth = {
  wish: 'grow',
  pool: { servers: 1 },
  usage: { fill: 0.65, fillPerSecond: 0.02 },
  policy: { mode: 'auto', window: null, cooldownSeconds: 0 },
  faults: [],
  stormMs: 120_000,
  operatorEveryMs: 0,
  isStormEarly: true,
  targets: [],
} as const satisfies Focus;

const rearranging = {
  wish: 'rearrange',
  pool: { servers: 3 },
  faults: [],
  stormMs: 90_000,
  operatorEveryMs: 1_000,
} as const satisfies Focus;

/** Three coordinators fail in turn while volumes fill and operators interfere. */
const standby = {
  coordinators: 3,
  wish: 'grow',
  pool: { servers: [1, 1, 1, 2] },
  glusterVersion: '10.3',
  usage: { fill: 0.77, fillPerSecond: 0.04 },
  policy: { ...growth.policy, holdSeconds: 0 },
  faults: [...groupFaultKinds, 'kill-coordinator'],
  optionalFaults: [
    'set-clock',
    'jump-clock',
    'lose-messages',
    'delay-messages',
    'reorder-messages',
    'cut-from-bus',
    'kill-agent',
    'slow-glusterd',
  ],
  faultEveryMs: 6_000,
  stormMs: 60_000,
  operatorEveryMs: 8_000,
} as const satisfies Focus;

const closedWindow: Partial<Policy> = {
  window: { days: ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'], from: '00:00', to: '00:01' },
  emergency: { freePercent: 0 },
};

export const focuses = {
  growth,
  operators: { ...growth, operatorEveryMs: 2_000, isCrowded: true, faults: ['delay-messages'] },
  approvals: { ...growth, operatorEveryMs: 1_000, policy: { mode: 'plan', rebalance: 'data' } },
  'closed-window': { ...growth, operatorEveryMs: 3_000, policy: { mode: 'auto', ...closedWindow } },
  // No operator replaces the policy before the long work is due.
  'work-outside-window': {
    ...growth,
    policy: { mode: 'plan', rebalance: 'layout', ...closedWindow },
    jobs: [{ kind: 'request', choices: [{ kind: 'grow', volume: 'vol1' as VolumeName }] }],
  },
  'daily-limit': {
    ...growth,
    policy: { ...growth.policy, limits: { maxBricks: 30, maxSizeBytes: null, maxGrowthsPerDay: 1 } },
  },
  zones: { ...growth, pool: { servers: 4, zones: 2, replicas: 2 }, stormMs: 40_000 },
  'no-layout': { ...growth, pool: { servers: 2 }, policy: { ...growth.policy, rebalance: 'none' } },
  rebalances: { ...growth, pool: { servers: 2 }, policy: { ...growth.policy, rebalance: 'data' } },
  replacements: { ...rearranging, pool: { servers: 4, replicas: 3 } },
  restores: {
    ...growth,
    faults: ['kill-coordinator', 'lose-database'],
    faultEveryMs: 20_000,
    stormMs: 240_000,
    operatorEveryMs: 3_000,
  },
  clocks: { ...growth, faults: ['set-clock', 'lose-messages', 'delay-messages'], faultEveryMs: 20_000 },
  'used-disks': { ...growth, faults: ['use-blank-disk'], faultEveryMs: 120_000 },
  'changes-by-hand': { ...growth, pool: { servers: 2 }, faults: ['add-by-hand'], faultEveryMs: 120_000 },
  'short-lived-volumes': { ...growth, faults: ['make-volume'], faultEveryMs: 20_000 },
  'unknown-network': { ...growth, pool: { servers: 2 }, faults: ['slow-names', 'lose-views'] },
  'full-database': { ...growth, faults: ['fail-coordinator-disk'], faultEveryMs: 20_000 },
  rearranging,
  standby,
  'standby-moves': {
    ...rearranging,
    pool: { servers: [3, 4] },
    coordinators: 3,
    faults: standby.faults,
    faultEveryMs: 10_000,
  },
  ...drills,
} as const satisfies Record<string, Focus>;

export type FocusName = keyof typeof focuses;
export const focusNames = Object.keys(focuses) as FocusName[];
