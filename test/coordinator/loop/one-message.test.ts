// The messages that a chat receives over time, from findings as they come and go: one alert for one event, one all-clear, and nothing false.
import { expect, test } from 'vitest';
import { makeFinding } from '../../../coordinator/core/health/make-finding.ts';
import { createFindingTracker } from '../../../coordinator/loop/finding-tracker.ts';
import { createNotifier } from '../../../coordinator/loop/notifier.ts';
import { openStore } from '../../../coordinator/store/open-store.ts';
import { hourMs, minuteMs } from '../../../shared/lib/time.ts';
import type { Finding, FindingCode } from '../../../shared/model/findings/finding.ts';
import { newsEvents } from '../../../shared/model/findings/notification.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { ReleaseStack } from '../../../shared/runtime/release-stack.ts';
import { morning } from '../../support/clusters/cluster-builder.ts';
import { recordLog } from '../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';
import { samplePlan } from '../store/samples.ts';

const server = 'gluster1' as ServerName;
const found = (code: FindingCode, subject: string = server, as?: string) =>
  makeFinding(code, subject, code, { as });
const after = ({ code, subject }: Finding, finding: Finding): Finding => ({
  ...finding,
  causedBy: [{ code, subject }],
});
const planned = (finding: Finding): Finding => ({
  ...finding,
  expected: { server, until: morning + 9 * hourMs },
});
const dead = found('server-dead');
const brick = found('brick-down', 'gluster1:/b');
const full = found('volume-full', 'vol1');
const offline = { isOffline: true };

function start() {
  const [clock, { log }] = [createManualClock(morning), recordLog()];
  const store = openStore({ directory: ':memory:', log });
  const tracker = createFindingTracker({ store, clock, mutes: [] });
  const chat = { isDown: false, messages: [] as string[] };
  let now = { findings: [] as Finding[], isOffline: false, plans: [] as PlanRecord[] };
  let stack = new ReleaseStack();

  async function restart(): Promise<void> {
    await stack.release();
    stack = new ReleaseStack();
    const look = () => ({
      findings: tracker.list(now.findings),
      plans: now.plans,
      silent: now.isOffline ? [{ name: server, role: 'server' as const }] : [],
    });
    const notifier = createNotifier({ store, clock, log, look });
    notifier.setTargets([
      {
        ...{
          name: 'chat',
          address: 'chat',
          wanted: { severity: 'warning', events: newsEvents, isForPeople: true },
        },
        async deliver({ news }) {
          if (chat.isDown) throw new Error('the chat is down');
          chat.messages.push(news.map(({ sentence }) => sentence).join(', '));
          return null;
        },
      },
    ]);
    notifier.start(stack);
  }
  void restart();

  async function pass(ms: number, findings: Finding[] = [], rest: Partial<typeof now> = {}): Promise<void> {
    now = { findings, isOffline: false, plans: [], ...rest };
    tracker.follow(findings);
    await clock.advance(ms);
  }
  return { chat, tracker, pass, restart };
}

test('a power cut is one alert and one all-clear, although the bricks are missed first and the server starts in stages', async () => {
  const { chat, pass } = start();
  await pass(35_000, [brick], offline);
  await pass(2 * minuteMs, [dead, after(dead, brick), found('standby-missing')], offline);
  await pass(40_000, [found('server-off-bus'), brick], offline);
  await pass(40_000, [found('glusterd-down'), found('slot-unmounted', 'gluster1:/bricks/b1')]);
  await pass(hourMs);
  expect(chat.messages).toEqual(['server-dead', 'resolved: server-dead']);
});

test('a shutdown that stops the services first is told by its cause', async () => {
  const { chat, pass } = start();
  await pass(12_000, [brick]);
  const offBus = found('server-off-bus');
  await pass(6_000, [offBus, brick], offline);
  await pass(minuteMs, [dead, after(dead, brick)], offline);
  expect(chat.messages).toEqual(['server-dead']);
});

test('a cause and its graver consequence end in one message', async () => {
  const { chat, pass } = start();
  const firewall = found('firewall-drops');
  await pass(minuteMs, [firewall]);
  await pass(minuteMs, [firewall, after(firewall, found('path-blocked'))]);
  await pass(30_000, [found('path-blocked')]);
  await pass(hourMs);
  expect(chat.messages.slice(2)).toEqual(['resolved: path-blocked, resolved: firewall-drops']);
});

test('an agent that does not start after a power cut is told, and the power cut is not resolved meanwhile', async () => {
  const { chat, pass } = start();
  await pass(minuteMs, [dead], offline);
  await pass(hourMs, [found('server-off-bus')], offline);
  expect(chat.messages).toEqual(['server-dead', 'server-off-bus']);
});

test('a rolling reboot and restarts of the coordinator neither lose nor delay an all-clear', async () => {
  const { chat, pass, restart } = start();
  await pass(minuteMs, [full]);
  await pass(minuteMs, [dead, full], offline);
  await pass(2 * minuteMs);
  for (let turn = 0; turn < 3; turn += 1) {
    await pass(minuteMs, [planned(dead)], offline);
    await restart();
    await pass(2 * minuteMs);
  }
  expect(chat.messages).toEqual([
    'volume-full',
    'server-dead',
    'resolved: server-dead, resolved: volume-full',
  ]);
});

test('an alert that is muted afterwards is resolved, or repeated if it outlasts the mute', async () => {
  const { chat, tracker, pass } = start();
  const mute = () => tracker.mute({ code: 'volume-full', subject: null, reason: null, forMs: hourMs }, 'ann');
  await pass(minuteMs, [full]);
  mute();
  await pass(2 * hourMs, [full]);
  mute();
  await pass(minuteMs, [full]);
  await pass(hourMs);
  expect(chat.messages).toEqual(['volume-full', 'volume-full', 'resolved: volume-full']);
});

test('an automatic expansion warns only once it needs an operator, or the volume is full', async () => {
  const { chat, pass } = start();
  const low = (as: string) => [found('volume-low-on-space', 'vol1', as)];
  for (const as of ['automatic', 'held-back', 'running']) await pass(40_000, low(as));
  await pass(hourMs);
  expect(chat.messages).toEqual([]);
  for (const as of ['automatic', 'held-back']) await pass(2 * minuteMs, low(as));
  await pass(minuteMs, [found('volume-full', 'vol1', 'running')]);
  expect(chat.messages).toEqual(['volume-low-on-space', 'volume-full']);
});

test('a queued alert that has become false is not sent, nor is its all-clear, but the rest of its message is', async () => {
  const { chat, pass, restart } = start();
  chat.isDown = true;
  await pass(2 * minuteMs, [found('no-majority'), found('cloned-agent')]);
  await pass(1_000, [full]);
  await pass(minuteMs, [full, found('split-brain', 'vol2')]);
  await pass(1_000, [full]);
  chat.isDown = false;
  await restart();
  await pass(hourMs, [full]);
  expect(chat.messages).toEqual(['volume-full']);
});

test('a queued alert whose finding returns is sent after all', async () => {
  const { chat, pass } = start();
  chat.isDown = true;
  await pass(minuteMs, [full, dead]);
  chat.isDown = false;
  await pass(5 * minuteMs, [dead]);
  await pass(minuteMs, [full, dead]);
  expect(chat.messages).toEqual(['server-dead', 'volume-full']);
});

test('a queued all-clear is not sent if the finding is back, and the last one is', async () => {
  const { chat, pass } = start();
  await pass(minuteMs, [full]);
  chat.isDown = true;
  await pass(20 * minuteMs);
  await pass(minuteMs, [full]);
  await pass(20 * minuteMs);
  chat.isDown = false;
  await pass(2 * hourMs);
  expect(chat.messages).toEqual(['volume-full', 'resolved: volume-full']);
});

test('a queued proposal is not sent once it was approved', async () => {
  const { chat, pass } = start();
  chat.isDown = true;
  const { plan, ...record } = samplePlan(1, 'proposed');
  await pass(2 * minuteMs, [], { plans: [{ ...record, plan: { ...plan, writtenAt: morning } }] });
  chat.isDown = false;
  await pass(hourMs);
  expect(chat.messages).toEqual([]);
});
