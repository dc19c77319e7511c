// Each notification reaches every target once, whether the target or the coordinator is offline for a while.
import { expect, test, vi } from 'vitest';
import { listFindings } from '../../../coordinator/core/health/list-findings.ts';
import { makeFinding } from '../../../coordinator/core/health/make-finding.ts';
import { createNotifier } from '../../../coordinator/loop/notifier.ts';
import { mostWaiting, type Target } from '../../../coordinator/notify/delivery-queue.ts';
import { Refusal } from '../../../coordinator/notify/refusal.ts';
import { openStore } from '../../../coordinator/store/open-store.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { dayMs, hourMs, minuteMs } from '../../../shared/lib/time.ts';
import type { Finding } from '../../../shared/model/findings/finding.ts';
import { type Notification, newsEvents } from '../../../shared/model/findings/notification.ts';
import type { PlanId } from '../../../shared/model/names.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { ReleaseStack } from '../../../shared/runtime/release-stack.ts';
import { recordOf } from '../../support/plans/plan-in-flight.ts';
import { removalApproved } from '../../support/plans/removal-in-flight.ts';
import { type LogRecord, recordLog } from '../../support/runtime/log-recorder.ts';
import { createManualClock, type ManualClock } from '../../support/runtime/manual-clock.ts';
import { inNewStateDirectory } from '../store/samples.ts';

const full = makeFinding('volume-full', 'vol1', 'vol1 is full');
const down = makeFinding('brick-down', 'gluster1:/b', 'a brick is down');

/** The other side of a target: takes what comes, or refuses it with `problem`. */
function createReceiver(name: string) {
  const taken: Notification[] = [];
  const tried: Notification[] = [];
  const receiver = { taken, tried, problem: null as string | null, target: null as unknown as Target };
  receiver.target = {
    name,
    address: `https://${name}.example`,
    wanted: { severity: 'warning', events: newsEvents },
    async deliver(notification) {
      tried.push(notification);
      if (receiver.problem !== null) throw new Error(receiver.problem);
      taken.push(notification);
      return null;
    },
  };
  return receiver;
}
type Receiver = ReturnType<typeof createReceiver>;

const sentences = (receiver: Receiver) =>
  receiver.taken.map(({ news }) => news.map(({ sentence }) => sentence).join(', '));

interface World {
  readonly clock: ManualClock;
  readonly log: LogRecord[];
  /** What is found now. */
  findings: Finding[];
  plans: PlanRecord[];
  /** Starts a coordinator's part that tells, over the same state directory. */
  start(...receivers: Receiver[]): ReturnType<typeof createNotifier> & { end(): Promise<void> };
}

async function inWorld(play: (world: World) => Promise<void>): Promise<void> {
  await inNewStateDirectory(async (directory) => {
    const clock = createManualClock();
    const { log, records } = recordLog();
    const world: World = {
      ...{ clock, log: records, findings: [], plans: [] },
      start(...receivers) {
        const store = openStore({ directory, log });
        const look = () => ({
          findings: listFindings(world.findings, new Map(), [], 0),
          plans: world.plans,
          silent: [],
        });
        const notifying = createNotifier({ store, clock, log, look });
        notifying.setTargets(receivers.map(({ target }) => target));
        const stack = new ReleaseStack();
        notifying.start(stack);
        const end = async () => {
          await stack.release();
          store.close();
        };
        return { ...notifying, end };
      },
    };
    await play(world);
  });
}

test('what comes within seconds is told together, and never again, neither by the next coordinator', async () => {
  await inWorld(async (world) => {
    const chat = createReceiver('chat');
    const first = world.start(chat);
    await world.clock.advance(1_000);
    world.findings = [full];
    await world.clock.advance(2_000);
    world.findings = [full, down];
    await world.clock.advance(hourMs);
    await first.end();
    const second = world.start(chat);
    await world.clock.advance(hourMs);
    await second.end();
    expect(sentences(chat)).toEqual(['a brick is down, vol1 is full']);
  });
});

test('the first target gets open findings, but no plan that has completed before it', async () => {
  await inWorld(async (world) => {
    const chat = createReceiver('chat');
    const notifying = world.start();
    const done = (id: string): PlanRecord => {
      const record = recordOf(removalApproved());
      return {
        ...record,
        plan: { ...record.plan, id: id as PlanId },
        status: 'done',
        endedAt: world.clock.now(),
      };
    };
    [world.findings, world.plans] = [[full], [done('earlier')]];
    await world.clock.advance(60_000);
    notifying.setTargets([{ ...chat.target, wanted: { severity: 'info', events: newsEvents } }]);
    world.plans = [...world.plans, done('later')];
    await world.clock.advance(60_000);
    await notifying.end();
    expect(chat.taken.flatMap(({ news }) => news.map(({ subject }) => subject)).sort()).toEqual([
      'later',
      full.subject,
    ]);
  });
});

test('a target that is offline gets everything in order when it is back, after ever longer pauses, and delays no other', async () => {
  await inWorld(async (world) => {
    const [chat, pager] = [createReceiver('chat'), createReceiver('pager')];
    const { clock } = world;
    const notifying = world.start(chat, pager);
    chat.problem = 'answered with status 500';
    world.findings = [full];
    await clock.advance(20_000);
    world.findings = [full, down];
    await clock.advance(3 * hourMs);
    expect(sentences(pager)).toEqual(['vol1 is full', 'a brick is down']);
    // 5 s, 10 s, … 42 min, and then each hour: ten or eleven attempts at each of the two.
    expect(chat.tried.length).toBeGreaterThan(18);
    expect(chat.tried.length).toBeLessThan(26);
    expect(new Set(chat.tried.map(({ id }) => id)).size).toBe(2);
    const [state] = notifying.targets();
    expect(state).toMatchObject({ waiting: 2, problem: chat.problem, failingSince: expect.any(Number) });

    chat.problem = null;
    expect(await notifying.test('chat')).toEqual([{ name: 'chat', problem: null }]);
    await clock.advance(0);
    expect(sentences(chat).slice(1)).toEqual(['vol1 is full', 'a brick is down']);
    expect(notifying.targets()[0]).toMatchObject({ waiting: 0, problem: null, failingSince: null });
    expect(world.log.map(({ message }) => message)).toEqual([
      'a notification could not be delivered; it is sent again later',
      'notifications are delivered again',
    ]);
    await notifying.end();
  });
});

test('what waits outlives the coordinator, with its id; what has no target any more is dropped', async () => {
  await inWorld(async (world) => {
    const [chat, pager] = [createReceiver('chat'), createReceiver('pager')];
    chat.problem = pager.problem = 'away';
    world.findings = [full];
    const first = world.start(chat, pager);
    await world.clock.advance(minuteMs);
    await first.end();

    chat.problem = pager.problem = null;
    const second = world.start(chat);
    await world.clock.advance(minuteMs);
    expect(chat.taken.map(({ id }) => id)).toEqual([chat.tried[0]?.id]);
    second.setTargets([chat.target, pager.target]);
    await world.clock.advance(minuteMs);
    await second.end();
    const third = world.start(chat, pager);
    await world.clock.advance(minuteMs);
    await third.end();
    expect([chat.taken.length, pager.taken.length]).toEqual([1, 0]);
  });
});

test('a target counts as failing although its only message has become false', async () => {
  await inWorld(async (world) => {
    const chat = createReceiver('chat');
    chat.problem = 'away';
    world.findings = [full];
    const notifying = world.start(chat);
    await world.clock.advance(minuteMs);
    world.findings = [];
    await world.clock.advance(5 * minuteMs);
    expect(notifying.targets()).toMatchObject([
      { waiting: 1, failingSince: expect.any(Number), problem: 'away' },
    ]);
    await world.clock.advance(hourMs);
    expect(notifying.targets()).toMatchObject([{ waiting: 0, failingSince: expect.any(Number) }]);
    await notifying.end();
  });
});

test('an alert that got no answer may have arrived, so its all-clear is sent', async () => {
  await inWorld(async (world) => {
    const chat = createReceiver('chat');
    const { deliver } = chat.target;
    chat.target.deliver = () => Promise.reject(new MortarError('command-timed-out', 'did not answer'));
    world.findings = [full];
    const notifying = world.start(chat);
    await world.clock.advance(minuteMs);
    world.findings = [];
    await world.clock.advance(minuteMs);
    chat.target.deliver = deliver;
    await world.clock.advance(hourMs);
    expect(chat.taken.flatMap(({ news }) => news.map(({ event }) => event))).toEqual(['finding-over']);
    await notifying.end();
  });
});

test('after a day it is given up', async () => {
  await inWorld(async (world) => {
    const chat = createReceiver('chat');
    chat.problem = 'away';
    world.findings = [full];
    const notifying = world.start(chat);
    await world.clock.advance(dayMs - hourMs);
    expect(notifying.targets()).toMatchObject([{ waiting: 1, dropped: 0 }]);
    await world.clock.advance(3 * hourMs);
    expect(notifying.targets()).toMatchObject([{ waiting: 0, dropped: 1, problem: 'away' }]);
    expect(world.log.at(-1)).toMatchObject({
      level: 'warn',
      fields: { target: 'chat', news: 'vol1 is full' },
    });
    await notifying.end();
  });
});

test('of too many the oldest of the least grave goes', async () => {
  await inWorld(async (world) => {
    const chat = createReceiver('chat');
    chat.problem = 'away';
    const notifying = world.start(chat);
    const grave = Array.from({ length: 2 }, (_, index) =>
      makeFinding('volume-full', `full${index}`, `full ${index}`),
    );
    const low = Array.from({ length: mostWaiting }, (_, index) =>
      makeFinding('volume-low-on-space', `low${index}`, `low ${index}`),
    );
    for (const finding of [...grave.slice(0, 1), ...low, ...grave.slice(1)]) {
      world.findings = [...world.findings, finding];
      await world.clock.advance(10_000);
    }
    expect(notifying.targets()).toMatchObject([{ waiting: mostWaiting, dropped: 2 }]);
    chat.problem = null;
    await notifying.test(null);
    await world.clock.advance(0);
    const left = low.slice(2).map(({ sentence }) => sentence);
    expect(sentences(chat).slice(1)).toEqual(['full 0', ...left, 'full 1']);
    await notifying.end();
  });
});

test('a target that is not configured cannot be tested', async () => {
  await inWorld(async (world) => {
    const notifying = world.start(createReceiver('chat'));
    await expect(notifying.test('mail')).rejects.toThrow('unknown notification target mail; available: chat');
    notifying.setTargets([]);
    await expect(notifying.test(null)).rejects.toThrow(/^no notification targets; to add one/);
    await notifying.end();
  });
});

test('a target that asks for a pause gets nothing during it, even after a reload, and then everything in order', async () => {
  await inWorld(async (world) => {
    const chat = createReceiver('chat');
    const deliver = vi.spyOn(chat.target, 'deliver');
    deliver.mockRejectedValueOnce(new Refusal('too many', { pauseMs: 2 * hourMs }));
    const notifying = world.start(chat);
    world.findings = [full];
    await world.clock.advance(minuteMs);
    world.findings = [full, down];
    notifying.setTargets([chat.target]);
    await world.clock.advance(2 * hourMs - 2 * minuteMs);
    expect(deliver).toHaveBeenCalledTimes(1);
    await world.clock.advance(2 * minuteMs);
    expect(sentences(chat)).toEqual(['vol1 is full', 'a brick is down']);
    await notifying.end();
  });
});

test('who has a mail is remembered through other failures and a restart', async () => {
  await inWorld(async (world) => {
    const email = createReceiver('email');
    const deliver = vi.spyOn(email.target, 'deliver');
    deliver.mockRejectedValueOnce(new Refusal('later', { settled: ['ops@example.org'] }));
    email.problem = 'away';
    world.findings = [full];
    const first = world.start(email);
    await world.clock.advance(minuteMs);
    await first.end();
    deliver.mockClear();
    await world.start(email).end();
    expect(deliver.mock.calls).toEqual([[email.tried[0], ['ops@example.org']]]);
  });
});
