// An in-memory pool that carries out orders, with enough of Gluster to complete a plan of the core, and time as a number. Orders change the
// description from which cluster-builder.ts builds reports.

import type { Reconciliation, State } from '../../../coordinator/core/cluster/state.ts';
import { reconcile } from '../../../coordinator/core/reconcile.ts';
import { type BrickName, type NewBrick, placeOf, specsOf } from '../../../shared/model/plan/brick-name.ts';
import type { Order, Outcome } from '../../../shared/model/plan/order.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { probedServer } from '../../../shared/model/plan/step.ts';
import { noMark } from '../../../shared/model/volume/leaving-mark.ts';
import { leavingOption } from '../../../shared/model/volume/volume.ts';
import {
  buildState,
  type ClusterSpec,
  GiB,
  morning,
  type StateSpec,
  type VolumeSpec,
} from '../clusters/cluster-builder.ts';
import { changeMoves, obeyMove } from '../reports/moves.ts';

export interface SimulatedPool {
  readonly cluster: ClusterSpec;
  now: number;
  activations: number;
  /** The coordinator's state between activations. */
  memory: Pick<State, 'plans' | 'orders' | 'outcomes' | 'crossedSince' | 'emergencySince'>;
  readonly orders: Order[];
  /** Returns an outcome that replaces the real one; undefined carries out the order. */
  interfere: (order: Order) => Outcome['kind'] | 'lost' | undefined;
}

export function createPool(cluster: ClusterSpec): SimulatedPool {
  return {
    cluster: structuredClone(cluster),
    now: morning,
    activations: 0,
    memory: {
      plans: new Map(),
      orders: new Map(),
      outcomes: new Map(),
      crossedSince: new Map(),
      emergencySince: new Map(),
    },
    orders: [],
    interfere: () => undefined,
  };
}

/** Returns the state with current reports. */
export function stateOf(pool: SimulatedPool, spec: StateSpec = {}): State {
  return buildState(pool.cluster, { ...spec, now: pool.now, rest: { ...pool.memory, ...spec.rest } });
}

/** Runs one activation: stores its conclusions and carries out its orders. */
export function activate(pool: SimulatedPool, spec: StateSpec = {}): Reconciliation {
  // A loop that waits for a step must fail instead of hanging.
  if (++pool.activations > 5_000) throw new Error('the pool was activated 5,000 times');
  const result = reconcile(stateOf(pool, spec), pool.now);
  const plans = new Map(pool.memory.plans);
  for (const record of result.plans) plans.set(record.plan.id, record);
  const orders = new Map(pool.memory.orders);
  const outcomes = new Map(pool.memory.outcomes);
  for (const order of result.orders) {
    pool.orders.push(order);
    orders.set(order.id, order);
    const outcome = carryOut(pool, order);
    if (outcome !== null) outcomes.set(order.id, outcome);
  }
  const { crossedSince, emergencySince } = result;
  pool.memory = { plans, orders, outcomes, crossedSince, emergencySince };
  return result;
}

/** Activates every second until a plan has ended, at most `limit` times. Returns the record of the ended plan. */
export function runToEnd(pool: SimulatedPool, spec: StateSpec = {}, limit = 500): PlanRecord {
  for (let turn = 0; turn < limit; turn += 1) {
    activate(pool, spec);
    const ended = [...pool.memory.plans.values()].find(
      ({ status }) => status === 'done' || status === 'failed',
    );
    if (ended !== undefined) return ended;
    pool.now += 1000;
    finishRebalances(pool);
  }
  throw new Error(
    `no plan ended within ${limit} activations: ${JSON.stringify([...pool.memory.plans.values()])}`,
  );
}

function carryOut(pool: SimulatedPool, order: Order): Outcome | null {
  const kind = pool.interfere(order) ?? 'done';
  if (kind === 'lost') return null;
  if (kind === 'done') apply(pool, order);
  return outcomeOf(pool, order, kind);
}

/** Gives the last order this outcome without carrying it out. */
export function answer(pool: SimulatedPool, kind: Outcome['kind'], message?: string): void {
  const order = pool.orders.at(-1);
  if (order === undefined) throw new Error('nothing was ordered');
  const outcomes = new Map(pool.memory.outcomes).set(order.id, outcomeOf(pool, order, kind, message));
  pool.memory = { ...pool.memory, outcomes };
}

function outcomeOf(
  { now }: SimulatedPool,
  order: Order,
  kind: Outcome['kind'],
  message = kind === 'done' ? 'done' : `Gluster's words for ${kind}`,
): Outcome {
  return {
    orderId: order.id,
    plan: order.plan,
    stepIndex: order.stepIndex,
    server: order.server,
    kind,
    message,
    beganAt: now,
    endedAt: now,
  };
}

/** Carries out the order's step without any checks. */
export function apply(pool: SimulatedPool, { step }: Order): void {
  switch (step.kind) {
    case 'make-brick-directory': {
      const [, , disk = '', name = ''] = step.path.split('/');
      const found = pool.cluster.servers[step.server]?.[disk];
      if (found === undefined) throw new Error(`no disk ${disk} on ${step.server}`);
      // Servers with the same description share their disks, but an order concerns one server.
      const own = { ...found, entries: [...(found.entries ?? []), name] };
      pool.cluster.servers[step.server] = { ...pool.cluster.servers[step.server], [disk]: own };
      return;
    }
    case 'add-brick': {
      const volume = pool.cluster.volumes[step.volume];
      if (volume === undefined) throw new Error(`no volume ${step.volume}`);
      if (volume.bricks.length !== step.brickCountBefore) return;
      volume.bricks.push(...step.bricks.map((brick) => newSpec(volume, brick)));
      return;
    }
    case 'add-copies': {
      const volume = pool.cluster.volumes[step.volume];
      if (volume?.members !== 2) throw new Error(`no replica 2 volume ${step.volume}`);
      const bricks = step.bricks.flatMap((brick, at) => [
        ...volume.bricks.slice(2 * at, 2 * at + 2),
        newSpec(volume, brick),
      ]);
      Object.assign(volume, { kind: step.isArbiter ? 'arbiter' : 'replicate', members: 3, bricks });
      return;
    }
    case 'grow-filesystem': {
      const disk = step.mountPoint.slice('/bricks/'.length);
      const disks = pool.cluster.servers[step.server];
      if (disks?.[disk] === undefined) throw new Error(`no disk ${disk} on ${step.server}`);
      const grown = { ...disks[disk], sizeGiB: step.deviceBytes / GiB, freePercent: 60 };
      pool.cluster.servers[step.server] = { ...disks, [disk]: grown };
      return;
    }
    case 'replace-brick': {
      const volume = pool.cluster.volumes[step.volume];
      if (volume === undefined) throw new Error(`no volume ${step.volume}`);
      const old = specIn(step.old, volume);
      volume.bricks = volume.bricks.map((brick) => (brick === old ? newSpec(volume, step.new) : brick));
      return;
    }
    case 'remove-brick-start':
    case 'remove-brick-stop':
    case 'remove-brick-commit': {
      const volume = pool.cluster.volumes[step.volume];
      if (volume === undefined) throw new Error(`no volume ${step.volume}`);
      const isNew = step.kind === 'remove-brick-start';
      const isMarked = (volume.options?.[leavingOption] ?? noMark) !== noMark;
      const mark = isNew ? specsOf(step.bricks.slice(0, 1)) : noMark;
      if (isNew || isMarked) volume.options = { ...volume.options, [leavingOption]: mark };
      else volume.rebalance = {};
      volume.leaving = isNew ? step.bricks.map((brick) => specIn(brick, volume)) : [];
      if (step.kind !== 'remove-brick-commit') return;
      const gone = step.bricks.map((brick) => specIn(brick, volume));
      volume.bricks = volume.bricks.filter((brick) => !gone.includes(brick));
      return;
    }
    case 'rebalance-stop': {
      const volume = pool.cluster.volumes[step.volume];
      if (volume !== undefined) volume.rebalance = { status: 'failed' };
      return;
    }
    case 'set-throttle': {
      const volume = pool.cluster.volumes[step.volume];
      if (volume === undefined) throw new Error(`no volume ${step.volume}`);
      volume.options = { ...volume.options, 'cluster.rebal-throttle': step.throttle };
      return;
    }
    case 'detach-peer':
      delete pool.cluster.servers[step.name];
      return;
    case 'start-glusterd':
      pool.cluster.withoutGlusterd = (pool.cluster.withoutGlusterd ?? []).filter(
        (name) => name !== step.server,
      );
      return;
    case 'probe-peer':
      pool.cluster.pools = joined(pool.cluster.pools ?? [], step.server, probedServer(step));
      return;
    case 'create-volume': {
      const { replicaCount, arbiterCount, disperseCount, redundancyCount } = step;
      const kind =
        disperseCount > 0
          ? 'disperse'
          : arbiterCount > 0
            ? 'arbiter'
            : replicaCount > 1
              ? 'replicate'
              : 'distribute';
      const members = disperseCount > 0 ? disperseCount : replicaCount;
      const bricks = step.bricks.map((brick) => specIn(brick));
      pool.cluster.volumes[step.volume] = {
        kind,
        members,
        redundancy: redundancyCount,
        bricks,
        status: 'created',
      };
      return;
    }
    case 'start-volume':
    case 'set-option': {
      const volume = pool.cluster.volumes[step.volume];
      if (volume === undefined || step.volumeId === null) throw new Error(`no volume ${step.volume}`);
      if (step.kind === 'start-volume') volume.status = 'started';
      else volume.options = { ...volume.options, [step.option]: step.value };
      return;
    }
    case 'set-share': {
      const volume = pool.cluster.volumes[step.volume];
      if (volume === undefined) throw new Error(`no volume ${step.volume}`);
      volume.options = { ...volume.options, 'features.quota': 'on' };
      const others = (volume.shares ?? []).filter(({ name }) => name !== step.share);
      const own = step.sizeBytes === null ? [] : [{ limitBytes: step.sizeBytes, usedBytes: 0 }];
      volume.shares = [...others, ...own.map((use) => ({ name: step.share, ...use }))];
      return;
    }
    case 'check-emptied':
    case 'repair-files':
    case 'level-copies':
    case 'save-copies':
    case 'discard-copies':
    case 'heal-entries':
    case 'prove-expansion':
      return;
    case 'heal':
      // The heal completes at once, so the next report shows no pending heals.
      return;
    case 'format-disk': {
      const disk = step.mountPoint.slice('/bricks/'.length);
      const disks = pool.cluster.servers[step.server];
      if (disks?.[disk]?.isBlank !== true) throw new Error(`no blank disk ${disk} on ${step.server}`);
      pool.cluster.servers[step.server] = { ...disks, [disk]: { ...disks[disk], isBlank: false } };
      return;
    }
    case 'rebalance':
    case 'stop-moves':
      obeyMove(pool.cluster, step);
      return;
    case 'fix-layout': {
      const volume = pool.cluster.volumes[step.volume];
      if (volume === undefined) throw new Error(`no volume ${step.volume}`);
      volume.rebalance = { taskId: `task-${pool.now}`, status: 'started' };
    }
  }
}

/** Returns the pools after `name` has joined that of `server`. */
function joined(pools: readonly string[][], server: string, name: string): string[][] {
  const own = pools.find((names) => names.includes(server)) ?? [server];
  return [...pools.filter((names) => names !== own), [...new Set([...own, name])]];
}

/** Returns `gluster1:b1/vol1-1`, with the name of the server that the volume calls `host`. */
function specIn({ host, path }: BrickName, { hosts = {} }: Pick<VolumeSpec, 'hosts'> = {}): string {
  const [server = host] = Object.keys(hosts).filter((name) => hosts[name] === host);
  return `${server}:${path.slice('/bricks/'.length)}`;
}

/** The same for a new brick; the volume also stores the host name used for its server. */
function newSpec(volume: VolumeSpec, brick: NewBrick): string {
  const place = placeOf(brick);
  volume.hosts = { ...volume.hosts, [place.host]: brick.host };
  return specIn(place);
}

/** Completes all running tasks and moves. */
export function finishRebalances(pool: SimulatedPool): void {
  for (const volume of Object.values(pool.cluster.volumes)) {
    if (volume.rebalance?.status === 'started') volume.rebalance.status = 'completed';
  }
  changeMoves(pool.cluster, { status: 'done' });
}
