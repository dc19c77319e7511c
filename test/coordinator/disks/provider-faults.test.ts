// A coordinator with a disk provider that fails in every way: each call is refused, hangs, acts twice or loses its answer, and the coordinator
// is restarted in between. Every disk must be created once, and the volume must be expanded onto it or say why not.
import { describe, expect, onTestFinished, test } from 'vitest';
import { createCoordinator } from '../../../coordinator/coordinator.ts';
import type { ListedDisk } from '../../../coordinator/core/cluster/disks/disk-supply.ts';
import type { DiskProvider, WantedDisk } from '../../../coordinator/disks/provider.ts';
import { openStore } from '../../../coordinator/store/open-store.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import type { AbsolutePath, ServerName, VolumeName } from '../../../shared/model/names.ts';
import type { PlanRequest } from '../../../shared/model/plan/goal.ts';
import { decodeMessage, encodeMessage } from '../../../shared/protocol/messages.ts';
import { subjects } from '../../../shared/protocol/subjects.ts';
import { type Clock, wait } from '../../../shared/runtime/clock.ts';
import { createDroppedMessages } from '../../../shared/runtime/dropped-messages.ts';
import { ReleaseStack } from '../../../shared/runtime/release-stack.ts';
import { createMemoryBus } from '../../support/bus/memory-bus.ts';
import { openAuthority } from '../../support/bus/open-authority.ts';
import { autoPolicy, buildState, GiB, morning } from '../../support/clusters/cluster-builder.ts';
import { cluster } from '../../support/plans/decided-growth.ts';
import { viewOf } from '../../support/reports/view-message.ts';
import { recordLog } from '../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

/** Servers count as offline after ten seconds without a beat. */
const stepMs = 4_000;

type Call = 'list' | 'create' | 'enlarge' | 'remove';
/**
 * refused: nothing happens. lost: it happens, and the call fails. hangs: the same after two minutes. twice: it is called again. halfway:
 * the disk is created but not attached, and the call fails. denied: it happens, and the call ends with an error that is not repeated.
 */
type Fault = 'refused' | 'lost' | 'hangs' | 'twice' | 'halfway' | 'denied';

/** A provider that creates disks by name. The next `count` calls of one kind have a fault. */
function createFaultyProvider(clock: Clock, fault?: { call: Call; kind: Fault; count: number }) {
  const disks: ListedDisk[] = [];
  const deeds = {
    create({ name, server, sizeBytes }: WantedDisk, isReady: boolean) {
      const at = disks.findIndex((disk) => disk.name === name);
      const disk = { name, server, sizeBytes, isReady: isReady || at >= 0, serial: name, device: null };
      disks.splice(at < 0 ? disks.length : at, 1, disk);
    },
    enlarge({ name, sizeBytes }: WantedDisk) {
      for (const [at, disk] of disks.entries()) if (disk.name === name) disks[at] = { ...disk, sizeBytes };
    },
    remove: ({ name }: WantedDisk) =>
      void disks.splice(0, disks.length, ...disks.filter((disk) => disk.name !== name)),
  };
  let left = fault?.count ?? 0;
  async function call(name: Call, deed: (isWhole: boolean) => void): Promise<void> {
    const isFaulty = fault?.call === name && left > 0;
    if (isFaulty) left -= 1;
    if (!isFaulty || fault.kind !== 'refused') deed(!isFaulty || fault.kind !== 'halfway');
    if (!isFaulty) return;
    if (fault.kind === 'twice') return deed(true);
    if (fault.kind === 'hangs') await wait(clock, 2 * minuteMs);
    const code = fault.kind === 'denied' ? 'command-failed' : 'command-timed-out';
    throw new MortarError(code, `${name} was ${fault.kind}`);
  }
  const provider: DiskProvider = {
    async list() {
      await call('list', () => {});
      return { disks: [...disks], price: null };
    },
    create: (disk) => call('create', (isWhole) => deeds.create(disk, isWhole)),
    enlarge: (disk) => call('enlarge', () => deeds.enlarge(disk)),
    remove: (disk) => call('remove', () => deeds.remove(disk)),
    stop() {},
  };
  return { provider, disks };
}

/** The server `blind` never sees its new disks. */
function createWorld(fault?: { call: Call; kind: Fault; count: number }, blind?: string) {
  const clock = createManualClock(morning);
  const { log } = recordLog();
  const store = openStore({ directory: ':memory:', log });
  const memory = createMemoryBus();
  const agents = memory.connect();
  const { provider, disks } = createFaultyProvider(clock, fault);
  const spec = structuredClone(cluster(12, {}));
  let sequence = 0;
  /** Servers with the permission to format a disk report it as blank, once the provider has it. */
  for (const name of ['gluster1', 'gluster2'] as ServerName[]) {
    agents.subscribe(subjects.bundle(name), ({ data }) => {
      const decoded = decodeMessage('bundle', data);
      if (!decoded.ok) return;
      const { content } = JSON.parse(decoded.body.payload);
      for (const { path, disk } of content?.slots ?? []) {
        const isThere = disks.some(({ serial, server }) => serial === disk.serial && server === name);
        if (isThere && name !== blind)
          spec.servers[name] = { ...spec.servers[name], [path.slice('/bricks/'.length)]: { isBlank: true } };
      }
    });
  }
  const report = () => {
    sequence += 3;
    const { servers, views } = buildState(spec, { now: clock.now() });
    for (const { name, report, beat } of servers.values()) {
      agents.publish(subjects.report(name), encodeMessage('report', { ...report, sequence }));
      if (beat !== null) {
        agents.publish(subjects.beat(name), encodeMessage('beat', { ...beat, sequence: sequence + 1 }));
      }
      agents.publish(subjects.view(name), encodeMessage('view', viewOf(report, views, sequence + 2)));
    }
  };
  const limits = {
    ...{ sizeBytes: 100 * GiB, maxSizeBytes: 100 * GiB },
    ...{ disksPerServer: 4, monthlyCost: null, volumeGroup: null },
  };
  async function start() {
    const coordinator = createCoordinator({
      ...{ bus: memory.connect(), clock, log, store, dropped: createDroppedMessages(log, clock.now) },
      ...{ authority: openAuthority, onActivated() {}, disks: { provider, limits } },
      onFailure(error) {
        throw error;
      },
    });
    const stack = new ReleaseStack();
    await coordinator.start(stack);
    return { coordination: coordinator.coordination, stop: () => stack.release() };
  }
  async function pass(ms: number): Promise<void> {
    for (let passed = 0; passed < ms; passed += stepMs) {
      report();
      await clock.advance(stepMs);
    }
  }
  /** Lets time pass until `isOver`, at most half an hour. */
  async function passUntil(isOver: () => boolean): Promise<void> {
    for (let passed = 0; passed < 30 * minuteMs && !isOver(); passed += stepMs) await pass(stepMs);
  }
  return { disks, pass, passUntil, start };
}

type World = Awaited<ReturnType<ReturnType<typeof createWorld>['start']>>;

const plansIn = ({ coordination }: World) =>
  [...coordination.current().state.plans.values()]
    .map(({ plan, status }) => `${plan.goal.kind} ${status}`)
    .sort();

const isExpanding = (world: World) => plansIn(world).includes('grow running');
const hasEndedWithoutRoom = ({ coordination }: World) =>
  coordination.current().decisions[0]?.kind === 'no-room';

const faults: Fault[] = ['refused', 'lost', 'hangs', 'twice'];

describe.each(['list', 'create'] as const)('if %s', (call) => {
  test.each<Fault>(call === 'create' ? [...faults, 'halfway', 'denied'] : faults)(
    'is %s, one disk for each server is created, and the volume is expanded',
    async (kind) => {
      const { disks, pass, passUntil, start } = createWorld({ call, kind, count: 2 });
      const world = await start();
      onTestFinished(() => void world.stop());
      await pass(2 * stepMs);
      world.coordination.setPolicy('vol1' as VolumeName, autoPolicy, 'ann');
      await passUntil(() => isExpanding(world));
      expect(disks.map(({ server }) => server).sort()).toEqual(['gluster1', 'gluster2']);
      expect(plansIn(world)).toEqual(['add-disks done', 'grow running']);
    },
  );

  test('is always refused, no disk is created, and the decision says why', async () => {
    const { disks, pass, passUntil, start } = createWorld({ call, kind: 'refused', count: 1000 });
    const world = await start();
    onTestFinished(() => void world.stop());
    await pass(2 * stepMs);
    world.coordination.setPolicy('vol1' as VolumeName, autoPolicy, 'ann');
    await passUntil(() => hasEndedWithoutRoom(world));
    expect(world.coordination.current().decisions[0]?.sentence).toContain(`${call} was refused`);
    expect(disks).toEqual([]);
  });
});

test('a disk that does not appear on its server is reported, and no further one is created', async () => {
  const { disks, pass, start } = createWorld(undefined, 'gluster2');
  const world = await start();
  onTestFinished(() => void world.stop());
  await pass(2 * stepMs);
  world.coordination.setPolicy('vol1' as VolumeName, autoPolicy, 'ann');
  await pass(12 * minuteMs);
  const { findings, decisions } = world.coordination.current();
  expect(findings.filter(({ code }) => code === 'disk-not-there')).toMatchObject([
    { subject: 'gluster2:/bricks/mortar-1' },
  ]);
  expect(decisions[0]?.sentence).toMatch(/the new disk \S+ has not appeared on gluster2 yet$/);
  expect(plansIn(world)).toEqual(['add-disks done']);
  expect(disks).toHaveLength(2);
});

test('a coordinator that is restarted during every call creates each disk once', async () => {
  const { disks, pass, passUntil, start } = createWorld({ call: 'create', kind: 'hangs', count: 3 });
  let world = await start();
  await pass(2 * stepMs);
  world.coordination.setPolicy('vol1' as VolumeName, autoPolicy, 'ann');
  for (let restarts = 0; restarts < 4; restarts += 1) {
    await pass(20_000);
    void world.stop();
    world = await start();
  }
  onTestFinished(() => void world.stop());
  await passUntil(() => isExpanding(world));
  expect(disks.map(({ server }) => server).sort()).toEqual(['gluster1', 'gluster2']);
  expect(plansIn(world)).toEqual(['add-disks done', 'grow running']);
});

describe.each<[Call, number | null, [number, string][]]>([
  [
    'enlarge',
    200,
    [
      [200, 'attached'],
      [100, 'attached'],
    ],
  ],
  [
    'remove',
    null,
    [
      [100, 'removed'],
      [100, 'attached'],
    ],
  ],
])('on request, after the call %s', (call, sizeGiB, expected) => {
  test.each<Fault>([...faults, 'denied'])('was %s, only that disk is changed', async (kind) => {
    const { disks, pass, passUntil, start } = createWorld({ call, kind, count: 1 });
    const world = await start();
    onTestFinished(() => void world.stop());
    await pass(2 * stepMs);
    const carryOut = async (request: PlanRequest) => {
      const answer = world.coordination.propose(world.coordination.preview(request), 'ann');
      if (answer.kind === 'refused') throw new Error(answer.reasons.join('; '));
      world.coordination.approve(answer.record.plan.id, answer.record.plan.hash, 'ann');
      await passUntil(() => plansIn(world).includes(`${answer.record.plan.goal.kind} done`));
    };
    await carryOut({ kind: 'add-disks', volume: 'vol1' as VolumeName });
    await pass(2 * stepMs);
    const place = { server: 'gluster1' as ServerName, mountPoint: '/bricks/mortar-1' as AbsolutePath };
    await carryOut({ kind: 'change-disk', ...place, sizeBytes: sizeGiB === null ? null : sizeGiB * GiB });
    const known = [...(world.coordination.current().state.providedDisks?.values() ?? [])];
    expect(known.map(({ sizeBytes, state }) => [sizeBytes / GiB, state])).toEqual(expected);
    const existing = known.filter(({ state }) => state === 'attached');
    expect(disks.map(({ name, sizeBytes }) => [name, sizeBytes])).toEqual(
      existing.map(({ name, sizeBytes }) => [name, sizeBytes]),
    );
  });
});
