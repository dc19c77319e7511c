// Causes one fault in the middle of one change, and measures the time until the plan has ended and the cluster is healthy again.
import { defaultPolicy, type Policy } from '../../../../shared/model/policy/policy.ts';
import type { Server } from '../servers/server.ts';
import { type ChaosLab, chaosVolume } from './chaos-lab.ts';
import { type FaultName, faults } from './faults.ts';

interface Change {
  readonly policy: (lab: ChaosLab) => Promise<Policy>;
  /** The request to the API. */
  readonly wanted: (lab: ChaosLab) => Promise<object>;
  /** The kind of step during which the fault occurs. */
  readonly during: string;
}

const growth = async () => ({ goal: 'grow' });

export const changes = {
  growth: { policy: (lab) => policyToGrow(lab, 'layout'), wanted: growth, during: 'add-brick' },
  replace: { policy: async () => defaultPolicy, wanted: replaceThirdBrick, during: 'replace-brick' },
  rebalance: { policy: (lab) => policyToGrow(lab, 'data'), wanted: growth, during: 'rebalance' },
} as const satisfies Record<string, Change>;
export type ChangeName = keyof typeof changes;

export interface Suffering {
  readonly change: ChangeName;
  /** Null for a run without a fault. */
  readonly fault: FaultName | null;
  readonly status: 'done' | 'failed' | 'cancelled';
  /** The reason for the plan's result; null if none is needed. */
  readonly message: string | null;
  /** Time from the fault (or the equivalent moment) until the plan has ended, in ms. */
  readonly planMs: number;
  /** Time from the fault until all servers are online, all bricks are up and healed, and all configurations match, in ms. */
  readonly wholeMs: number;
}

/** An order without a known result is repeated after three minutes, and a data rebalance follows it. */
const planLimitMs = 480_000;
const wholeLimitMs = 240_000;

/** Causes `fault` in the middle of `change`. Throws if the plan does not end or the cluster does not recover. */
export async function suffer(lab: ChaosLab, change: ChangeName, fault: FaultName | null): Promise<Suffering> {
  const { mortar } = lab;
  const { policy, wanted, during } = changes[change];
  await mortar.send('PUT', `/v1/volumes/${chaosVolume}/policy`, await policy(lab));
  const plan = await begin(lab, wanted);
  const at = await waitForStep(lab, plan, during);
  const struckAt = performance.now();
  if (fault !== null) {
    await faults[fault].strike({ ...lab, at });
    await faults[fault].repair?.({ ...lab, at });
  }
  const ended = await mortar.until(
    `${plan} to end`,
    async () => {
      const record = await mortar.get(`/v1/plans/${plan}`);
      return record.endedAt !== null && record;
    },
    planLimitMs,
  );
  const planMs = performance.now() - struckAt;
  await mortar.until('the cluster to be whole', () => isWhole(lab), wholeLimitMs);
  const wholeMs = performance.now() - struckAt;
  return { change, fault, status: ended.status, message: ended.message, planMs, wholeMs };
}

/** Returns one line of the printed table. */
export function rowOf({ change, fault, status, message, planMs, wholeMs }: Suffering): string {
  const seconds = (ms: number) => `${(ms / 1000).toFixed(1)} s`.padStart(8);
  const what = `${change}, ${fault ?? 'no fault'}`.padEnd(24);
  return `${what} ${status.padEnd(7)} plan${seconds(planMs)}  whole${seconds(wholeMs)}${message === null ? '' : `  ${message}`}`;
}

/** A policy under which the volume always wants to grow, because its first disk stays full. It may grow by one subvolume. */
async function policyToGrow({ mortar }: ChaosLab, rebalance: Policy['rebalance']): Promise<Policy> {
  const { shape } = await mortar.get(`/v1/volumes/${chaosVolume}`);
  return {
    ...defaultPolicy,
    level: { ...defaultPolicy.level, freePercent: 50 },
    target: { freePercent: 95 },
    limits: { ...defaultPolicy.limits, maxBricks: shape.bricks + 3, maxGrowthsPerDay: null },
    rebalance,
  };
}

/** Returns the request to replace the brick that is on neither of the first two servers. */
async function replaceThirdBrick({ mortar }: ChaosLab): Promise<object> {
  const { subvolumes } = await mortar.get(`/v1/volumes/${chaosVolume}`);
  const { host, path } = subvolumes[0].bricks[2];
  return { goal: 'replace-brick', brick: { host, path } };
}

/** Creates and approves the plan as soon as the gates allow it. Returns its ID. */
async function begin(lab: ChaosLab, wanted: Change['wanted']): Promise<string> {
  const { mortar } = lab;
  return mortar.until(
    'a change to begin',
    async () => {
      const path = `/v1/volumes/${chaosVolume}/plans`;
      const { body } = await mortar.send('POST', path, { ...(await wanted(lab)), propose: true });
      if (body.plan == null) throw new Error(JSON.stringify(body));
      const { id, hash } = body.plan;
      const { status, body: answer } = await mortar.send('POST', `/v1/plans/${id}/approve`, { hash });
      if (status !== 200) throw new Error(JSON.stringify(answer));
      return id as string;
    },
    wholeLimitMs,
  );
}

/** Returns the server that has the order. */
async function waitForStep({ mortar }: ChaosLab, plan: string, kind: string): Promise<Server> {
  return mortar.until(`${plan} to order ${kind}`, async () => {
    const { steps } = await mortar.get(`/v1/plans/${plan}`);
    const ordered = steps.find(
      (each: { step: { kind: string; server: string }; progress: { status: string } }) =>
        each.step.kind === kind && each.progress.status === 'ordered',
    );
    return mortar.lab.servers.find(({ name }) => name === ordered?.step.server) ?? null;
  });
}

async function isWhole({ mortar }: ChaosLab): Promise<boolean> {
  const { items: silent } = await mortar.get('/v1/servers?fresh=false');
  const volume = await mortar.get(`/v1/volumes/${chaosVolume}`);
  const bricks = volume.subvolumes.flatMap((subvolume: { bricks: unknown[] }) => subvolume.bricks);
  const healthy = (brick: { isUp: boolean; pendingHeals: number }) => brick.isUp && brick.pendingHeals === 0;
  if (silent.length > 0 || volume.isConsistent !== true || !bricks.every(healthy)) {
    throw new Error(JSON.stringify({ silent, isConsistent: volume.isConsistent, bricks }));
  }
  return true;
}
