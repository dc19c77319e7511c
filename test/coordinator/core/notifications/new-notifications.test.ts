// What is news: each thing once, whatever comes and goes, and nothing that no target wants.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { returnMs } from '../../../../coordinator/core/health/follow-findings.ts';
import { makeFinding } from '../../../../coordinator/core/health/make-finding.ts';
import {
  causeMs,
  newNotifications,
  outliveMs,
  type ToldMatters,
} from '../../../../coordinator/core/notifications/new-notifications.ts';
import { hourMs, minuteMs } from '../../../../shared/lib/time.ts';
import type { FindingCode, ListedFinding } from '../../../../shared/model/findings/finding.ts';
import type { News } from '../../../../shared/model/findings/notification.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import { randomCases } from '../../../support/random/random-cases.ts';
import { samplePlan } from '../../store/samples.ts';

const start = 1_000_000;

function found(code: FindingCode, subject: string, change: Partial<ListedFinding> = {}): ListedFinding {
  return { ...makeFinding(code, subject, `${code} ${subject}`), since: start, mutedUntil: null, ...change };
}

interface Moment {
  readonly at: number;
  readonly findings?: readonly ListedFinding[];
  readonly plans?: readonly PlanRecord[];
  /** Names of servers and clients. */
  readonly silent?: readonly string[];
}

/** What is told at each moment, in the words `event code subject`. */
function tellAll(moments: readonly Moment[]): string[][] {
  let told: ToldMatters = new Map();
  return moments.map(({ at, findings = [], plans = [], silent = [] }) => {
    const machines = silent.map((name) => {
      return { name: name as ServerName, role: name.startsWith('client') ? 'client' : 'server' } as const;
    });
    const telling = newNotifications(told, { findings, plans, silent: machines }, start + at);
    told = telling.told;
    return telling.news.map(({ event, code, subject }: News) => `${event} ${code} ${subject}`);
  });
}

const full = found('volume-full', 'vol1');
const down = found('brick-down', 'gluster1:/b', { since: start - minuteMs });
const dead = found('server-dead', 'gluster1');

test('a finding is told when it has lasted, and once', () => {
  const away = found('section-failed', 'gluster1/ports');
  const moments = [0, 44_999, 45_000, 50_000].map((at) => ({ at, findings: [away] }));
  expect(tellAll(moments)).toEqual([[], [], ['finding section-failed gluster1/ports'], []]);
});

test('what is gone for a while is over, and what comes back before has never been', () => {
  const moments = [
    { at: 0, findings: [full] },
    { at: 1 },
    { at: returnMs, findings: [full] },
    { at: returnMs + 1 },
    { at: 2 * returnMs },
    { at: 2 * returnMs + 1 },
    { at: 2 * returnMs + 2 },
    { at: 3 * returnMs, findings: [full] },
  ];
  const [began, over] = [['finding volume-full vol1'], ['finding-over volume-full vol1']];
  expect(tellAll(moments)).toEqual([began, [], [], [], [], over, [], began]);
});

test('what is muted is told only when it is still there afterwards, but an earlier alert is resolved', () => {
  const muted = { ...full, mutedUntil: start + 9 };
  expect(
    tellAll([
      { at: 0, findings: [muted] },
      { at: 9, findings: [full] },
    ]),
  ).toEqual([[], ['finding volume-full vol1']]);
  const ended = [{ at: 0, findings: [full] }, { at: 1, findings: [muted] }, { at: 2 }, { at: 2 + returnMs }];
  expect(tellAll(ended)).toEqual([['finding volume-full vol1'], [], [], ['finding-over volume-full vol1']]);
});

test('nothing is over only because a server is not heard', () => {
  const away = found('brick-down', 'gluster10:/b', { since: start - minuteMs });
  const moments = [
    { at: 0, findings: [full, down, away] },
    { at: 1, findings: [dead], silent: ['gluster1'] },
    { at: 1 + returnMs, findings: [dead], silent: ['gluster1'] },
    { at: 2 + returnMs, findings: [down] },
    { at: 2 + 2 * returnMs, findings: [down] },
  ];
  expect(tellAll(moments).slice(1)).toEqual([
    ['finding server-dead gluster1'],
    // Its name only begins like that of the one that is dead.
    ['finding-over brick-down gluster10:/b'],
    [],
    ['finding-over volume-full vol1', 'finding-over server-dead gluster1'],
  ]);
});

test('people are not told again what follows from what they know, unless it is graver', () => {
  const causedBy = [{ code: dead.code, subject: dead.subject }];
  const away = found('peer-disconnected', 'gluster1', { causedBy });
  const cause = { ...dead, consequences: [away] };
  const first = newNotifications(
    new Map(),
    { findings: [cause, away], plans: [], silent: [] },
    start + hourMs,
  );
  expect(first.news.map(({ code, isImplied = false }) => [code, isImplied])).toEqual([
    ['server-dead', false],
    ['peer-disconnected', true],
  ]);
  expect(first.news[0]?.consequences).toEqual(['peer-disconnected gluster1']);

  const warned = { ...dead, severity: 'warning' as const };
  const { told } = newNotifications(new Map(), { findings: [warned], plans: [], silent: [] }, start + hourMs);
  const later = newNotifications(told, { findings: [cause, away], plans: [], silent: [] }, start + hourMs);
  expect(later.news).toMatchObject([{ code: 'peer-disconnected' }]);
  expect(later.news[0]?.isImplied).toBeUndefined();
});

test('a brick that is down only while it restarts is not sent, nor is its subvolume', () => {
  const offline = found('subvolume-down', 'vol1/1', { causedBy: [down] });
  const findings = [found('brick-down', 'gluster1:/b', { consequences: [offline] }), offline];
  expect(tellAll([causeMs - 1, causeMs].map((at) => ({ at, findings })))).toEqual([
    [],
    ['finding brick-down gluster1:/b', 'finding subvolume-down vol1/1'],
  ]);
});

test('a cause is told as soon as something that counts follows from it', () => {
  const stopped = { ...found('disk-not-answering', 'gluster1:/b'), consequences: [down] };
  expect(tellAll([{ at: 1, findings: [stopped, down] }])[0]).toContain(
    'finding disk-not-answering gluster1:/b',
  );
});

test('a server that is dead has not got better, nor is it heard again because its silence is explained', () => {
  const [silent, stopped] = [found('server-silent', 'gluster1'), found('glusterd-down', 'gluster1')];
  const moments = [
    { at: hourMs, findings: [stopped] },
    { at: hourMs + 1, findings: [silent], silent: ['gluster1'] },
    { at: hourMs + 2, findings: [dead], silent: ['gluster1'] },
    { at: hourMs + 2 + returnMs, findings: [dead], silent: ['gluster1'] },
    { at: hourMs + 3 + returnMs },
    { at: hourMs + 3 + 2 * returnMs },
  ];
  expect(tellAll(moments)).toEqual([
    ['finding glusterd-down gluster1'],
    ['finding server-silent gluster1'],
    ['finding server-dead gluster1'],
    [],
    [],
    [
      'finding-over glusterd-down gluster1',
      'finding-over server-silent gluster1',
      'finding-over server-dead gluster1',
    ],
  ]);
});

test('what is found again after a silence is not over until it has lasted once more', () => {
  const heals = found('heals-waiting', 'vol1');
  const back = hourMs + 2 * returnMs;
  const again = { ...heals, since: start + back };
  const moments = [
    { at: hourMs, findings: [heals] },
    { at: hourMs + 1, findings: [dead], silent: ['gluster1'] },
    ...[0, returnMs, 2 * returnMs].map((since) => ({ at: back + since, findings: [again] })),
  ];
  expect(tellAll(moments).flat()).toEqual([
    'finding heals-waiting vol1',
    'finding server-dead gluster1',
    'finding-over server-dead gluster1',
  ]);
});

test('while a client is away, what it mounts is not over, and what is found of volumes may be', () => {
  const mount = found('mount-not-answering', 'client1:/mnt');
  const away = found('client-silent', 'client1');
  const moments = [
    { at: hourMs, findings: [mount, full] },
    { at: hourMs + 1, findings: [away], silent: ['client1'] },
    { at: hourMs + 1 + returnMs, findings: [away], silent: ['client1'] },
  ];
  expect(tellAll(moments)[2]).toEqual(['finding-over volume-full vol1']);
});

test('a plan is told when it has waited for a minute; another one for the same goal is no news', () => {
  const waiting = (number: number) => {
    const { plan, ...record } = samplePlan(number, 'proposed');
    return { ...record, plan: { ...plan, writtenAt: start } };
  };
  const moments = [
    { at: minuteMs - 1, plans: [waiting(1)] },
    { at: minuteMs, plans: [waiting(1)] },
    { at: 2 * minuteMs, plans: [waiting(2)] },
  ];
  expect(tellAll(moments)).toEqual([[], ['plan-waiting grow grow-vol1-000001'], []]);
});

test('the disks of one command are no news each, unless they fail', () => {
  const goal = {
    kind: 'prepare-disk',
    server: 'gluster1',
    mountPoint: '/bricks/b1',
  } as PlanRecord['plan']['goal'];
  const plans = (['done', 'failed'] as const).map((status, index): PlanRecord => {
    const record = samplePlan(index, status);
    return { ...record, plan: { ...record.plan, goal }, endedAt: start };
  });
  expect(tellAll([{ at: 5, plans }])).toEqual([['plan-failed prepare-disk grow-vol1-000001']]);
});

test('how plans end is told for an hour, but not that an operator cancelled one', () => {
  const ended = (['done', 'failed', 'cancelled'] as const).map((status, index): PlanRecord => {
    return { ...samplePlan(index, status), endedAt: start };
  });
  const news = ['plan-done grow grow-vol1-000000', 'plan-failed grow grow-vol1-000001'];
  expect(
    tellAll([
      { at: 5, plans: ended },
      { at: 9, plans: ended },
    ]),
  ).toEqual([news, []]);
  expect(tellAll([{ at: hourMs, plans: ended }])).toEqual([[]]);
  // The finding that goes with a failure says the same.
  expect(tellAll([{ at: 0, findings: [found('plan-failed', 'vol1')] }])).toEqual([[]]);
});

test('however findings come and go, beginnings and ends of each take turns, and an end waits for ten minutes', async () => {
  const all = [full, down, found('clock-differs', 'gluster2'), found('server-dead', 'gluster3')];
  const moment = fc.record({ pauseMs: fc.integer({ min: 0, max: returnMs }), there: fc.subarray(all) });
  const property = fc.property(fc.array(moment, { maxLength: 40 }), (moments) => {
    let at = hourMs;
    const times = moments.map(({ pauseMs, there }) => {
      at += pauseMs;
      return { at, findings: there };
    });
    const told = tellAll(times);
    for (const { code, subject } of all) {
      const events = told.flatMap((news, index) =>
        news.filter((each) => each.endsWith(` ${code} ${subject}`)).map((each) => ({ each, index })),
      );
      events.forEach(({ each, index }, position) => {
        const isBeginning = each.startsWith('finding ');
        expect(isBeginning).toBe(position % 2 === 0);
        const isThere = times[index]?.findings.some((one) => one.code === code);
        expect(isThere).toBe(isBeginning);
        if (isBeginning) return;
        const lastSeen = times
          .slice(0, index)
          .findLast(({ findings }) => findings.some((one) => one.code === code));
        expect((times[index]?.at ?? 0) - (lastSeen?.at ?? 0)).toBeGreaterThanOrEqual(returnMs);
      });
    }
  });
  await fc.assert(property, { numRuns: randomCases(500) });
});

test('a consequence that outlasts its cause by two minutes is told as a finding of its own, once', () => {
  const outage = { at: hourMs, findings: [dead, { ...down, causedBy: [dead] }] };
  const later = [0, outliveMs - 1, outliveMs, outliveMs + 1].map((ms) => 2 * hourMs + ms);
  const after = (findings: ListedFinding[]) =>
    tellAll([outage, ...later.map((at) => ({ at, findings }))]).slice(1);
  expect(after([down])).toEqual([[], [], ['finding brick-down gluster1:/b'], []]);

  const disk = found('disk-read-only', 'gluster1:/b');
  expect(after([disk, { ...down, causedBy: [disk] }]).flat()).toEqual(['finding disk-read-only gluster1:/b']);
});

test('a finding that asked for nothing is told again once it has needed an operator for a minute', () => {
  const low = (as: string) => [found('volume-full', 'vol1', makeFinding('volume-full', 'vol1', as, { as }))];
  const cases = [
    'automatic',
    'held-back',
    'running',
    'held-back',
    'held-back',
    'automatic',
    'held-back',
    'held-back',
  ];
  const told = tellAll(cases.map((as, index) => ({ at: index * minuteMs, findings: low(as) })));
  expect(told.map(({ length }) => length)).toEqual([1, 0, 0, 0, 1, 0, 0, 0]);
});
