// `mortar findings`, `mute`, `unmute` and `mutes` as a person uses them: what is wrong, why, and a while without hearing of it.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { type ServedState, serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const state = buildState({ servers: { gluster1: { b1: { isMounted: false } } }, volumes: {} });
const slot = ['slot-unmounted', 'gluster1:/bricks/b1'];

let served: ServedState;
let url: string;
beforeAll(async () => {
  ({ served, url } = await serveOnPort(state));
});
afterAll(() => served.api.close());

const mortar = async (...args: string[]) => (await runMortar(args, { url })).stdout;

test('findings are a table, and with a code each is told with its cause and what to do', async () => {
  expect(await mortar('findings')).toMatch(
    /^critical +slot-unmounted +gluster1:\/bricks\/b1 +2\S+ \S+Z +- +the slot /m,
  );
  const told = await mortar('findings', 'slot-unmounted');
  expect(told).toMatch(/^critical slot-unmounted gluster1:\/bricks\/b1, since 2\S+ \S+Z\n {2}the slot /);
  expect(told).toMatch(/^ {2}Cause: The disk was missing at boot.*\n {2}Remedy: Mount the disk /m);
  expect(await mortar('findings', 'volume-full')).toMatch(
    /^No matching findings\.\nIf this finding appears:\n {2}Cause: The volume filled .*\n {2}Remedy: Delete files, /,
  );
});

test('a finding is muted for a while, and the mute is taken back', async () => {
  expect(await mortar('mutes')).toBe('No muted findings.\n');
  expect(await mortar('mute', ...slot, '--for', '2d', '--reason', 'a new disk')).toMatch(
    /^slot-unmounted of gluster1:\S+ is muted until 2\S+ \S+Z\. To unmute: mortar finding unmute slot-unmounted /,
  );
  const health = await runMortar(['health'], { url });
  expect(health.code).toBe(0);
  expect(health.stdout).toMatch(/^OK .*\n\n1 finding muted: mortar findings\n$/);
  expect(await mortar('findings', ...slot)).toMatch(/, muted until 2/);
  expect(await mortar('mutes')).toMatch(/^slot-unmounted +gluster1:\S+ .* a new disk$/m);
  expect(await mortar('unmute', ...slot)).toMatch(/ is unmuted\.\n$/);
  expect(await mortar('health')).toMatch(/^CRITICAL /);
});

test('health says since when a finding exists', async () => {
  expect(await mortar('health')).toMatch(/^critical slot-unmounted .*\n {2}Found at 2026-\S+ \S+Z$/m);
});

test('a misspelt slot is not muted', async () => {
  const args = ['mute', 'slot-unmounted', 'gluster1:/brcks/b1', '--for', '1h'];
  expect(await runMortar(args, { url })).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(
      /nothing is called gluster1:\/brcks\/b1; did you mean gluster1:\/bricks\/b1\?/,
    ),
  });
});

test.each(['91d', '0d'])('a mute for %s is refused with what may be', async (time) => {
  const { code, stderr } = await runMortar(['mute', ...slot, '--for', time], { url });
  expect([code, stderr]).toEqual([1, `mortar: --for must be from 1s to 90d (found "${time}")\n`]);
});

test('no format sends control characters to a terminal, and programs get them all', async () => {
  const reason = 'a\u001b[2Jb\u009bc';
  await mortar('mute', ...slot, '--reason', reason);
  for (const format of ['table', 'wide', 'csv', 'yaml', 'json', 'name']) {
    const { stdout } = await runMortar(['mutes', '-o', format], { url, width: 80 });
    expect(stdout).toContain('slot-unmounted');
    expect(stdout.replaceAll('\n', '')).not.toMatch(/\p{Cc}/u);
  }
  expect(JSON.parse(await mortar('mutes', '--json')).items[0].reason).toBe(reason);
  expect(await mortar('mutes', '-o', 'csv')).toContain(reason);
  expect(await mortar('mutes', '-o', 'yaml')).toContain('reason: "a\\u001b[2Jb\\u009bc"\n');
});

test('a reason is no formula in CSV', async () => {
  await mortar('mute', ...slot, '--reason', '=1+1');
  expect(await mortar('mutes', '-o', 'csv')).toContain(",'=1+1");
});

test('a mute for a server that may be added later says that there is none yet', async () => {
  expect(await mortar('mute', 'brick-down', 'gluster9')).toMatch(
    /^brick-down of gluster9 is muted until .*\nSo far, nothing is called gluster9; did you mean gluster1\?\n$/,
  );
  expect(await mortar('mute', 'brick-down', 'gluster1')).not.toContain('So far');
});

test('a mute without a duration lasts a day', async () => {
  expect((await runMortar(['mute', ...slot], { url })).stdout).toContain(
    ' is muted until 2026-11-22 10:00:00Z. ',
  );
});
