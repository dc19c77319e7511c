// What a group of coordinators keeps, refuses and reports when its members fail.
import { brotliCompressSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { mostKept } from '../../../coordinator/standby/group-rules.ts';
import { encodeEntry, newestFormat } from '../../../coordinator/standby/log-entries.ts';
import { hourMs, minuteMs } from '../../../shared/lib/time.ts';
import { autoPolicy, buildState } from '../../support/clusters/cluster-builder.ts';
import { fillingCluster } from '../../support/plans/plan-in-flight.ts';
import { difference, scrubbed, scrubResult } from '../../support/reports/scrub-results.ts';
import { policy, sampleEntry, volume } from '../store/samples.ts';
import { startGroup } from './group.ts';

const start = () => startGroup(fillingCluster);
type Host = Awaited<ReturnType<typeof start>>['a'];

const stateOf = ({ coordination }: Host) => coordination.current().state;
const foundBy = ({ coordination }: Host) => coordination.current().findings.map(({ sentence }) => sentence);
const takeoverMs = 8_000;

test('a takeover keeps policies, mutes, join tokens, keys and the history', async () => {
  const { a, b, c, pass } = await start();
  await pass(2 * minuteMs);
  a.coordination.setPolicy(volume, policy, 'ann');
  const mute = a.coordination.muting.mute(
    { code: 'brick-down', subject: null, reason: null, forMs: hourMs },
    'ann',
  );
  const { token } = a.coordination.membership.createToken({ server: null, ttlMs: hourMs, uses: 1 }, 'ann');
  a.coordination.replaceSigningKey('ann');
  a.kill();
  await pass(takeoverMs);
  expect([b.group().leader, c.group().leader]).toEqual(['b', 'b']);
  expect(stateOf(b).epoch).toBe(stateOf(a).epoch + 1);
  expect(stateOf(b).policies.get(volume)).toEqual(policy);
  expect([b.coordination.muting.mutes(), b.coordination.membership.tokens()]).toEqual([[mute], [token]]);
  expect([...stateOf(b).histories.values()][0]?.recent).toHaveLength(2);
  b.coordination.replaceSigningKey('ann');
  expect(JSON.parse(b.store.knownSecret('signing-keys') ?? '').successions).toHaveLength(2);
  expect(foundBy(b)).toContain('the coordinator a is offline');
});

test('a takeover keeps the differences that a scrub has found', async () => {
  const { a, b, pass } = await start();
  const result = scrubResult({ differences: [difference('/a')] });
  const { scrubs } = scrubbed(buildState(fillingCluster), { result });
  a.store.save({ scrubs: [...scrubs!.values()] });
  a.kill();
  await pass(takeoverMs);
  expect([b.group().leader, stateOf(b).scrubs]).toEqual(['b', scrubs]);
  expect(foundBy(b)).toContain('the copies of 1 name in vol1 differ: /a');
});

test('a leader that is stopped hands over without a wait for its lease', async () => {
  const { a, b, pass } = await start();
  await a.stop();
  await pass(2_000);
  expect([b.group().leader, a.exits]).toEqual(['b', []]);
});

/** An expansion first waits for its chores, which are not answered here. */
const reclaimWaitMs = 16_000;

test('an expansion whose write has timed out but is in the log exists once', async () => {
  const { a, b, orders, pass } = await start();
  await pass(reclaimWaitMs);
  a.coordination.setPolicy(volume, autoPolicy, 'ann');
  a.faults.losesAnswer = true;
  await pass(2_000);
  expect([a.exits, orders]).toEqual([['no majority confirmed a change'], []]);
  await pass(takeoverMs);
  a.restart();
  await pass(minuteMs);
  expect([...stateOf(b).plans.values()].map(({ status }) => status)).toEqual(['running']);
  expect(a.store.load()).toEqual(b.store.load());
});

test('a leader that only repeats an order ends before its successor begins', async () => {
  const { a, b, orders, pass } = await start();
  await pass(reclaimWaitMs);
  a.coordination.setPolicy(volume, autoPolicy, 'ann');
  await pass(6_000);
  expect(orders.length).toBeGreaterThan(1);
  a.faults.isCutOff = true;
  await pass(4_000);
  expect([a.exits, b.group().leader]).toEqual([['the lease may have ended'], 'a']);
});

test('without a majority, nothing changes, reads work, people are told, and service resumes', async () => {
  const { a, b, c, chat, pass } = await start();
  a.coordination.setPolicy(volume, policy, 'ann');
  await pass(2_000);
  for (const host of [a, b]) host.kill();
  c.faults.isCutOff = true;
  await pass(minuteMs);
  expect(() => c.coordination.setPolicy(volume, autoPolicy, 'ann')).toThrow('nothing was changed');
  expect(stateOf(c).policies.get(volume)).toEqual(policy);
  expect(chat.news).toEqual(['finding no-majority c']);
  c.faults.isCutOff = false;
  await pass(2_000);
  c.coordination.setPolicy(volume, autoPolicy, 'ann');
  expect(c.store.load().policies.get(volume)).toEqual(autoPolicy);
});

test('a leader that was cut off sends no late alarm about its majority', async () => {
  const { a, chat, pass } = await start();
  [a.faults.isCutOff, chat.isDown] = [true, true];
  await pass(takeoverMs);
  a.restart();
  await pass(90_000);
  expect(a.coordination.notifications.targets()).toMatchObject([{ waiting: 1 }]);
  a.faults.isCutOff = false;
  await pass(4_000);
  chat.isDown = false;
  await pass(2 * minuteMs);
  expect(chat.news.filter((each) => /no-majority|standby-missing/.test(each))).toEqual([]);
});

test('the next leader sends the all-clear of an alert, once and in time', async () => {
  const { a, chat, silent, pass } = await start();
  const aboutServer = () => chat.news.filter((each) => / server-\S+ gluster1$/.test(each));
  silent.add('gluster1');
  await pass(minuteMs);
  const [alert] = aboutServer();
  expect(alert).toMatch(/^finding /);
  silent.clear();
  await pass(2 * minuteMs);
  a.kill();
  await pass(9 * minuteMs);
  expect(aboutServer()).toEqual([alert, alert?.replace('finding', 'finding-over')]);
});

test('a takeover delivers the queued alerts once, and none about agents that are reconnecting', async () => {
  const [calm, failing] = [await start(), await start()];
  await calm.pass(3 * minuteMs);
  expect(calm.chat.news).not.toEqual([]);
  const { a, chat, silent, pass } = failing;
  chat.isDown = true;
  await pass(2 * minuteMs);
  a.kill();
  silent.add('gluster1');
  chat.isDown = false;
  await pass(20_000);
  silent.clear();
  await pass(minuteMs);
  expect(chat.news).toEqual([...calm.chat.news, 'finding standby-missing a']);
});

test('the leader reports a standby that does not hear it, and one with a problem on its host', async () => {
  const { a, b, c, pass } = await start();
  const warnings = () => foundBy(a).filter((sentence) => sentence.startsWith('the standby'));
  await pass(minuteMs);
  expect(warnings()).toEqual([]);
  await b.bus.close();
  c.setCertificate(null);
  await pass(minuteMs);
  expect(warnings()).toEqual([
    expect.stringContaining('b has a problem: it does not hear the leader'),
    expect.stringContaining('c has a problem: the certificate of the API'),
  ]);
});

test('a group that is stopped and started sends no alert about its majority', async () => {
  const { a, b, c, chat, clock, pass } = await start();
  c.faults.isCutOff = true;
  for (const host of [a, b]) await host.stop();
  await pass(4_000);
  await c.stop();
  await clock.advance(hourMs);
  c.restart();
  await pass(20_000);
  expect(chat.news).toEqual([]);
});

test('the journal shows a time without a leader, and the findings that began in it', async () => {
  const { a, b, c, silent, pass } = await start();
  for (const host of [a, b]) host.kill();
  c.faults.isCutOff = true;
  silent.add('gluster1');
  await pass(4 * minuteMs);
  c.faults.isCutOff = false;
  await pass(minuteMs);
  const { items } = c.store.journal({ limit: 100, from: null });
  expect(items.map(({ server }) => server)).toContain('gluster1');
  expect(items.map(({ message }) => message)).toEqual(
    expect.arrayContaining([
      'the coordinator a took over',
      expect.stringMatching(/c took over, after [34]m/),
    ]),
  );
});

test('a coordinator that has missed too much asks for a copy, and never leads without it', async () => {
  const { a, b, c, pass } = await start();
  c.kill();
  for (let at = 0; at < mostKept + 200; at += 1) a.store.save({ journal: [sampleEntry(1, at)] });
  await pass(2_000);
  c.restart();
  await pass(2_000);
  expect([...b.copiedFrom, ...c.copiedFrom]).toEqual(['a']);
  for (const host of [a, b]) host.kill();
  await pass(takeoverMs);
  expect(foundBy(c)).toContain('no coordinator has taken over, so Mortar changes nothing');
});

test('a follower stops at an entry of a newer format instead of skipping it', async () => {
  const { a, b, shared, pass } = await start();
  await a.stop();
  const applied = a.store.sharedLog.position()?.applied ?? 0;
  const newer = shared.open('a');
  await newer.campaign('the log', applied);
  newer.append({
    number: applied + 1,
    bytes: brotliCompressSync(JSON.stringify({ format: newestFormat + 1 })),
  });
  newer.append({ number: applied + 2, bytes: encodeEntry({ kind: 'save', change: {} }) });
  await pass(takeoverMs);
  expect(b.group().leader).toBeNull();
  expect(b.group().members[1]).toMatchObject({ lag: 2, problem: expect.stringContaining('upgrade') });
});

test('during an upgrade, a coordinator of an older format gets the first chance to lead', async () => {
  const { a, b, c, shared, pass } = await start();
  c.kill();
  await shared.open('c').announce({ version: '0.0.1', format: newestFormat - 1, applied: 0, problem: null });
  await a.stop();
  await pass(2_000);
  expect(b.group().leader).toBeNull();
  await pass(takeoverMs);
  expect(b.group().leader).toBe('b');
});
