// The whole coordinator over a bus in memory, with agents that the test plays: what the servers hear of their orders when people change
// their minds, when servers are away, and when the coordinator's clock is set.
import { describe, expect, onTestFinished, test } from 'vitest';
import { createCoordinator } from '../../coordinator/coordinator.ts';
import { noPlan } from '../../coordinator/core/cluster/chore.ts';
import { openStore } from '../../coordinator/store/open-store.ts';
import { dayMs, minuteMs } from '../../shared/lib/time.ts';
import type { AbsolutePath, ServerName, VolumeName } from '../../shared/model/names.ts';
import type { Order, OutcomeKind } from '../../shared/model/plan/order.ts';
import type { PlanRecord } from '../../shared/model/plan/plan.ts';
import { decodeMessage, encodeMessage } from '../../shared/protocol/messages.ts';
import { subjects } from '../../shared/protocol/subjects.ts';
import { createDroppedMessages } from '../../shared/runtime/dropped-messages.ts';
import { ReleaseStack } from '../../shared/runtime/release-stack.ts';
import { createMemoryBus } from '../support/bus/memory-bus.ts';
import { openAuthority } from '../support/bus/open-authority.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  type ClusterSpec,
  morning,
} from '../support/clusters/cluster-builder.ts';
import { fillingCluster } from '../support/plans/plan-in-flight.ts';
import { viewOf } from '../support/reports/view-message.ts';
import { recordLog } from '../support/runtime/log-recorder.ts';
import { createManualClock } from '../support/runtime/manual-clock.ts';

/** A coordinator that has heard the servers of `cluster`. */
async function start(cluster: ClusterSpec, ticket?: string) {
  const clock = createManualClock(morning);
  const memory = createMemoryBus();
  const agents = memory.connect();
  const { log } = recordLog();
  const heard: Order[] = [];
  for (const name of Object.keys(cluster.servers)) {
    agents.subscribe(subjects.order(name as ServerName), ({ data }) => {
      const decoded = decodeMessage('order', data);
      const order: Order | null = decoded.ok ? JSON.parse(decoded.body.payload) : null;
      if (order !== null && order.plan !== noPlan) heard.push(order);
    });
  }
  const away = new Set<string>();
  let sequence = 0;
  /** Each second every server reports and beats. */
  const report = () => {
    sequence += 3;
    const { servers, views } = buildState(cluster, { now: clock.now() });
    for (const { name, report, beat } of servers.values()) {
      if (away.has(name) || beat === null) continue;
      const told = { ...report, sequence, ...(ticket === undefined ? {} : { ticket }) };
      agents.publish(subjects.report(name), encodeMessage('report', told));
      agents.publish(subjects.beat(name), encodeMessage('beat', { ...beat, sequence: sequence + 1 }));
      agents.publish(subjects.view(name), encodeMessage('view', viewOf(report, views, sequence + 2)));
    }
  };
  const { coordination, start } = createCoordinator({
    ...{ bus: memory.connect(), clock, log, dropped: createDroppedMessages(log, clock.now) },
    ...{ store: openStore({ directory: ':memory:', log }), authority: openAuthority, onActivated() {} },
    onFailure(error) {
      throw error;
    },
  });
  const stack = new ReleaseStack();
  onTestFinished(() => void stack.release());
  await start(stack);
  async function pass(ms: number): Promise<void> {
    for (let passed = 0; passed < ms; passed += 1000) {
      report();
      await clock.advance(1000);
    }
  }
  await pass(2000);
  return {
    ...{ clock, coordination, heard, away, pass },
    planNow(): PlanRecord {
      const [record] = [...coordination.current().state.plans.values()];
      if (record === undefined) throw new Error('there is no plan');
      return record;
    },
    /** Lets an order come to that end. */
    answer({ id, plan, stepIndex, server }: Order, kind: OutcomeKind): void {
      const times = { beganAt: 0, endedAt: 0 };
      const outcome = { orderId: id, plan, stepIndex, server, kind, message: `it is ${kind}`, ...times };
      agents.publish(subjects.outcome(server), encodeMessage('outcome', outcome));
    },
  };
}

describe('a disk whose preparation is cancelled while its server is away', () => {
  const disks: ClusterSpec = { servers: { gluster1: { b1: {}, b2: { isBlank: true } } }, volumes: {} };

  /** Right after the order was given the server falls silent, and an operator cancels the plan. */
  async function cancelled(ticket?: string) {
    const world = await start(disks, ticket);
    const { coordination, away, heard, pass } = world;
    const mountPoint = '/bricks/b2' as AbsolutePath;
    const request = { kind: 'prepare-disk', server: 'gluster1' as ServerName, mountPoint } as const;
    const proposed = coordination.propose(coordination.preview(request), 'ann');
    if (proposed.kind === 'refused') throw new Error(proposed.reasons.join('; '));
    const { id, hash } = proposed.record.plan;
    coordination.approve(id, hash, 'ann');
    await pass(1000);
    expect(heard.map(({ step }) => step.kind)).toEqual(['format-disk']);
    away.add('gluster1');
    const answer = coordination.cancel(id, 'ann');
    expect(answer).toMatchObject({ kind: 'accepted', record: { status: 'stopping', cancelledBy: 'ann' } });
    heard.length = 0;
    await pass(minuteMs);
    expect(world.planNow().status).toBe('stopping');
    return { ...world, answer: world.answer };
  }

  test('is not formatted: the server hears that the order is withdrawn, and the plan ends with its answer', async () => {
    const { heard, pass, planNow, answer } = await cancelled('a ticket of gluster1');
    expect(heard.length).toBeGreaterThan(5);
    expect(heard.filter(({ isWithdrawn }) => isWithdrawn !== true)).toEqual([]);
    answer(heard[0] as Order, 'refused');
    await pass(2000);
    expect(planNow()).toMatchObject({ status: 'cancelled', message: 'cancelled by ann' });
  });
});

test('a volume that another program has changed gets its next bricks when the order for those before can do nothing any more', async () => {
  const cluster = structuredClone({
    servers: alikeServers(2, { b1: { freePercent: 12 }, b2: { freePercent: 12 }, b3: {}, b4: {} }),
    volumes: fillingCluster.volumes,
  });
  const { coordination, heard, pass, answer } = await start(cluster, 'a ticket of this server');
  coordination.setPolicy('vol1' as VolumeName, autoPolicy, 'ann');
  const isAddBrick = ({ step }: Order) => step.kind === 'add-brick';
  const answered = new Set<string>();
  /** Lets a minute pass, in which all orders are carried out but those for bricks; the ids of these. */
  const passMinute = async () => {
    for (let second = 0; second < 60; second += 1) {
      await pass(1000);
      const next = heard.filter((order) => !isAddBrick(order) && !answered.has(order.id));
      for (const order of next) answer(order, 'done');
      for (const { id } of next) answered.add(id);
    }
    return [...new Set(heard.filter(isAddBrick).map(({ id }) => id))];
  };
  const first = await passMinute();
  expect(first).toHaveLength(1);
  cluster.volumes.vol1?.bricks.push('gluster1:b2/other', 'gluster2:b2/other');
  expect(await passMinute()).toEqual(first);
  expect(heard.at(-1)).toMatchObject({ id: first[0], isWithdrawn: true });
  answer(heard.at(-1) as Order, 'refused');
  expect(await passMinute()).toHaveLength(2);
});

describe('a coordinator whose clock is set while an order is out', () => {
  async function ordered() {
    const world = await start(fillingCluster, 'a ticket of this server');
    world.coordination.setPolicy('vol1' as VolumeName, autoPolicy, 'ann');
    // The expansion first waits for the chores, which are not answered.
    await world.pass(18_000);
    expect(world.heard.map(({ stepIndex }) => stepIndex)).toContain(0);
    return world;
  }

  test('by a month back goes on within a minute, although the outcome of the order is unknown', async () => {
    const { clock, heard, pass, answer } = await ordered();
    answer(heard[0] as Order, 'unknown');
    await pass(1000);
    clock.set(clock.now() - 30 * dayMs);
    await pass(minuteMs);
    expect(heard.findLast(({ stepIndex }) => stepIndex === 0)?.id).toMatch(/\.0\.2$/);
  });

  test('by a month ahead does not take the order for over', async () => {
    const { clock, coordination, pass, planNow, heard } = await ordered();
    clock.set(clock.now() + 30 * dayMs);
    expect(coordination.cancel(planNow().plan.id, 'ann').kind).toBe('accepted');
    await pass(minuteMs);
    expect(planNow().status).toBe('stopping');
    expect(heard.at(-1)?.isWithdrawn).toBe(true);
  });
});
