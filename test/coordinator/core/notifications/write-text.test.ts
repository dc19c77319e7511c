// What each target gets of the news, and the words in which people read it.
import { expect, test } from 'vitest';
import { chooseNews } from '../../../../coordinator/core/notifications/choose-news.ts';
import { subjectOf, textOf } from '../../../../coordinator/core/notifications/write-text.ts';
import { mostNews, type News, newsEvents } from '../../../../shared/model/findings/notification.ts';

const low: News = {
  event: 'finding',
  severity: 'warning',
  code: 'volume-low-on-space',
  subject: 'vol1',
  sentence: 'vol1 has 9% free',
  remedy: 'Let it grow.',
  at: Date.UTC(2026, 0, 2, 3, 4, 5),
  place: '/findings?code=volume-low-on-space',
};
const dead: News = { ...low, severity: 'critical', code: 'server-dead', sentence: 'gluster1 is dead' };
const done: News = { ...low, event: 'plan-done', severity: 'info', sentence: 'a plan is done', remedy: null };

const choices = [
  ['everything', newsEvents, 'info', [dead, low, done]],
  ['what is critical, and plans', newsEvents, 'critical', [dead, done]],
  ['plans alone', ['plan-done'], 'warning', [done]],
] as const;
test.each(choices)('who wants %s gets that, the gravest first', (_, events, severity, expected) => {
  expect(chooseNews([low, done, dead], { events, severity })).toEqual({ news: expected, more: 0 });
});

test('a target gets only what it wants, in a length that can be read', () => {
  expect(chooseNews([low], { events: newsEvents, severity: 'critical' })).toBeNull();
  const many = Array.from({ length: mostNews + 2 }, () => low);
  const chosen = chooseNews(many, { events: newsEvents, severity: 'warning' });
  expect(chosen).toMatchObject({ news: { length: mostNews }, more: 2 });
});

test('a target for some findings gets these without their cause, and no others', () => {
  const wanted = { events: newsEvents, severity: 'warning', codes: [low.code], isForPeople: true } as const;
  const implied = { ...low, isImplied: true };
  expect(chooseNews([dead, implied, done], wanted)?.news).toEqual([implied, done]);
});

test('a mail has the gravest in its subject, and all of it in its text', () => {
  const notification = { id: 'msg_1', at: low.at, news: [low, done], more: 3 };
  expect(subjectOf(notification)).toBe('warning: vol1 has 9% free, and 4 more');
  expect(textOf(notification, 'https://mortar.example/')).toBe(
    `warning: vol1 has 9% free
Remedy: Let it grow.
volume-low-on-space of vol1, 2026-01-02 03:04:05Z
https://mortar.example/#/findings?code=volume-low-on-space

a plan is done
2026-01-02 03:04:05Z
https://mortar.example/#/findings?code=volume-low-on-space

There are 3 more: mortar findings shows all of them.`,
  );
  expect(textOf(notification, null)).not.toContain('#');
});

test('people get a cause with its consequences, and programs each of them', () => {
  const cause = { ...dead, consequences: ['vol1 is offline', 'gluster2 misses it'] };
  const implied = { ...low, isImplied: true };
  const wanted = { events: newsEvents, severity: 'info' } as const;
  expect(chooseNews([cause, implied], wanted)?.news).toEqual([cause, implied]);
  expect(chooseNews([cause, implied], { ...wanted, isForPeople: true })?.news).toEqual([cause]);
  expect(textOf({ id: 'msg_1', at: 1, news: [cause], more: 0 }, null)).toMatch(
    /^critical: gluster1 is dead\n- vol1 is offline\n- gluster2 misses it\nRemedy: /,
  );
});

test('what operators typed stays in its line, without control characters', () => {
  const sentence = 'frozen: \u001b[31mdisks\u0007\r\ncritical: gluster1 is dead\u2028\u202e!';
  const notification = { id: 'msg_1', at: 1, news: [{ ...done, sentence }], more: 0 };
  const line = 'frozen:  [31mdisks critical: gluster1 is dead !';
  expect(subjectOf(notification)).toBe(line);
  expect(textOf(notification, null)).toBe(`${line}\n2026-01-02 03:04:05Z`);
});

test('a long subject is cut, and says how many there are anyway', () => {
  const subject = subjectOf({
    id: 'msg_1',
    at: 1,
    news: [{ ...low, sentence: 'x'.repeat(500) }, done],
    more: 0,
  });
  expect(subject).toMatch(/^warning: x+…, and 1 more$/);
  expect(subject).toHaveLength(120);
});

test('many news of one kind give a short text that still shows the others', () => {
  const many = Array.from({ length: 40 }, (_, at) => ({ ...low, subject: `vol${at}` }));
  const text = textOf({ id: 'msg_1', at: low.at, news: [...many, done], more: 0 }, null);
  expect(text.split('\n\n').slice(5)).toEqual([
    expect.stringContaining('a plan is done'),
    'There are 35 more: mortar findings shows all of them.',
  ]);
});

test('many news of one kind do not displace another of the same severity', () => {
  const many = Array.from({ length: 100 }, (_, at) => ({ ...low, subject: `vol${at}` }));
  const failed = { ...low, event: 'plan-failed', code: 'grow' } as const;
  expect(chooseNews([...many, failed], { events: newsEvents, severity: 'warning' })?.news).toContain(failed);
});
