// `mortar volume scrub`, its route, and what other commands and the metrics show of it.
import { expect, onTestFinished, test } from 'vitest';
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { buildState, morning } from '../../support/clusters/cluster-builder.ts';
import {
  ableToScrub,
  clusterWith,
  difference,
  scrubbed,
  scrubResult,
} from '../../support/reports/scrub-results.ts';
import { serveOnPort } from '../api/served-state.ts';
import { ScrubbedPool } from '../core/scrubs/scrubbed-pool.ts';
import { runMortar } from './run-mortar.ts';

const idle = buildState(clusterWith(), { change: ableToScrub });

async function serve(state: State) {
  const { served, url } = await serveOnPort(state);
  onTestFinished(() => served.api.close());
  async function mortar(line: string) {
    const { stdout, stderr, code } = await runMortar(line.split(' '), { url });
    return { code, text: (stdout + stderr).replaceAll(/ +/g, ' ') };
  }
  const metrics = async () => (await served.api.inject('/metrics')).body;
  return { served, mortar, metrics };
}

test('a request is stored before it is acknowledged, is ordered, and can be cancelled', async () => {
  const { served, mortar } = await serve(idle);
  expect((await mortar('scrub vol1 --content --no-wait')).text).toContain(
    'scrub: comparing metadata and content: 0%, 0 names (16 MiB/s per brick)\nlast proved equal: never\n',
  );
  expect([...served.store.load().scrubs.values()]).toMatchObject([
    { sets: [{ job: { readsContent: true } }] },
  ]);
  await served.settle();
  expect(served.orders.map(({ step }) => step.kind)).toEqual(Array(3).fill('scrub-brick'));
  expect((await mortar('scrub vol1 --cancel')).text).toContain('the last scrub of vol1 was cancelled');
  expect((await mortar('journal')).text).toMatch(/scrub of vol1 requested by .*was cancelled by/s);
});

test('progress has a time left', async () => {
  const progress = { entries: 5000, bytes: 2 ** 30, percent: 40, leftMs: 5_400_000 };
  const { mortar, metrics } = await serve(scrubbed(idle, { running: 'list', progress }));
  expect((await mortar('scrub vol1 --show')).text).toContain('40%, 5000 names, 1 GiB, about 1h 30m left');
  expect(await metrics()).toContain('mortar_volume_scrubbing{volume="vol1"} 1\n');
});

test('a proof is shown with what was compared', async () => {
  const { mortar, metrics } = await serve(scrubbed(idle, { result: scrubResult() }, false));
  expect((await mortar('volumes')).text).toMatch(/PROVED EQUAL.*\nvol1 .* ago \(metadata\)/);
  expect((await mortar('volumes vol1')).text).toContain(
    'copies last proved equal: metadata 2026-11-21 10:00:00Z, content never\n',
  );
  expect((await metrics()).match(/^mortar_volume_proved.*/gm)).toEqual([
    `mortar_volume_proved_equal_timestamp_seconds{volume="vol1",compared="metadata"} ${morning / 1000}`,
  ]);
});

test('differences are listed with the way to their repair', async () => {
  const differences = [difference('/a'), difference('/.shard/x.1', { shardOf: '/vm', outliers: [] })];
  const result = scrubResult({ differences, differing: 900, busy: { count: 1, examples: ['/log'] } });
  const { mortar, metrics } = await serve(scrubbed(idle, { result }));
  const { text } = await mortar('scrub vol1 --show');
  expect(text).toContain('/a content gluster3:/bricks/b1/vol1\n/.shard/x.1 (of /vm) content unknown\n');
  expect(text).toContain('unknown: 1 name kept changing (/log)\n');
  expect(text).toContain(
    'on gluster1: /var/lib/mortar/scrub/report\nTo repair them: mortar repair copies-differ vol1',
  );
  expect(await mortar('health')).toMatchObject({
    code: 2,
    text: expect.stringContaining('copies of 900 names'),
  });
  expect(await metrics()).toContain('mortar_volume_differing_names{volume="vol1"} 900\n');
  expect(await metrics()).not.toMatch(/^mortar_volume_proved/m);
});

test.each([
  [0, {}, 'were equal'],
  [2, { differences: [difference('/a')] }, 'differ: /a'],
  [2, { unreadable: { count: 1, examples: ['/a'] } }, 'not proved equal'],
])(
  'it waits, and exits with %i',
  async (code, finds, sentence) => {
    // The bricks have finished the scrub that the request is about to start.
    const pool = new ScrubbedPool();
    Object.assign(pool, { finds, now: morning + 50 });
    pool.scrub().run(2, 0).now = morning;
    const { served, mortar } = await serve({
      ...pool.state(),
      scrubs: undefined,
      chores: new Map(),
      intent: { ...idle.intent, isFrozen: true },
    });
    const ended = mortar('scrub vol1');
    await expect.poll(() => served.store.load().scrubs.size, { timeout: 20_000 }).toBe(1);
    const ticking = setInterval(() => void served.clock.advance(200), 20);
    expect(await ended.finally(() => clearInterval(ticking))).toMatchObject({
      code,
      text: expect.stringContaining(sentence),
    });
  },
  30_000,
);

test.each([
  [idle, 'vol9', 'vol9'],
  [idle, 'vol1 --cancel', 'no scrub of vol1 is in progress'],
  [idle, 'vol1 --accept', 'vol1 has no crash that needs to be accepted'],
  [idle, 'vol1 --show --content', 'use only one of'],
  [buildState(clusterWith({ kind: 'distribute', members: 1 })), 'vol1', 'vol1 has no copies to compare'],
  [buildState(clusterWith({ status: 'stopped' })), 'vol1', 'vol1 is not started'],
])('refusal %#', async (state, words, sentence) => {
  const { mortar } = await serve(state);
  expect(await mortar(`scrub ${words}`)).toMatchObject({ code: 1, text: expect.stringContaining(sentence) });
});
