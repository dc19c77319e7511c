// Every command against a real, listening API over the real loop: what it prints and what it
// exits with.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { alikeServers, buildState, onServer, policyWith } from '../../support/clusters/cluster-builder.ts';
import { sampleMount } from '../../support/reports/sample-mount.ts';
import { type ServedState, serveOnPort } from '../api/served-state.ts';
import { runMortar, spawnMortar } from './run-mortar.ts';

const volumes = {
  vol1: {
    kind: 'replicate' as const,
    members: 3,
    bricks: ['gluster1:b1/vol1', 'gluster2:b1/vol1', 'gluster3:b1/vol1'],
  },
};
const roomy = buildState(
  {
    servers: {
      ...alikeServers(3, { b1: { freePercent: 10 }, b2: {} }),
      gluster4: { b1: { isMounted: false } },
    },
    volumes,
  },
  {
    policies: { vol1: policyWith({ mode: 'plan' }) },
    change: onServer('gluster2', () => ({
      mounts: {
        kind: 'seen',
        seenAt: 1,
        value: [sampleMount()],
      },
    })),
  },
);
const cramped = buildState({ servers: alikeServers(3, { b1: { freePercent: 30 } }), volumes });

describe('a cluster with room to grow', () => {
  let served: ServedState;
  let url: string;
  let plan: string;

  beforeAll(async () => {
    ({ served, url } = await serveOnPort(roomy));
    plan = [...served.store.load().plans.keys()][0]!;
  });
  afterAll(() => served.api.close());

  test('status shows health, servers, volumes and what is being done', async () => {
    const { code, stdout } = await runMortar(['status'], { url });
    expect(code).toBe(0);
    expect(stdout).toMatch(/^CRITICAL {2}the slot gluster4:\/bricks\/b1 cannot be used/);
    expect(stdout).toMatch(/^gluster1 +server +online +1s ago +10\.3 +3\/3 +1\/1 +2\/2 +- +-$/m);
    expect(stdout).toMatch(
      /^vol1 +replicate +\[#########-\] +90% +90% +10 GiB +100 GiB +3\/3 +plan +pending approval +never +vol1 has /m,
    );
    expect(stdout).toMatch(new RegExp(`^${plan} +expand vol1 +pending approval +0/7 +100 GiB`, 'm'));
  });

  test('health exits with 2 when something is wrong, and says what to do', async () => {
    const { code, stdout } = await runMortar(['health'], { url });
    expect(code).toBe(2);
    expect(stdout).toContain('\ncritical slot-unmounted gluster4:/bricks/b1\n');
    expect(stdout).toContain('  Mount the disk (systemctl status of its mount unit shows the error)');
  });

  test('a volume in full has its decision, a line for each slot, subvolumes and bricks', async () => {
    const { code, stdout } = await runMortar(['volumes', 'vol1', '-o', 'wide'], { url });
    expect(code).toBe(0);
    expect(stdout).toContain(
      'vol1: replicate, started, 1 subvolume, 3 bricks\nspace: 10 GiB free of 100 GiB\n',
    );
    expect(stdout).toMatch(
      /^gluster4 +\/bricks\/b1 +unknown +unknown +- +refused +nothing is mounted at \/bricks\/b1$/m,
    );
    expect(stdout).toMatch(/^ +1 {2}\[#########-\] +90% +10 GiB +100 GiB$/m);
    expect(stdout).toMatch(/^vol1 +1 +gluster3:\/bricks\/b1\/vol1 +up +50000 +100 GiB +10 GiB +0 +0$/m);
  });

  test.each([
    [['servers'], /^gluster4 +server +online +1s ago +10\.3 +3\/3 +0\/0 +0\/1 +- +1 critical$/m, 5],
    [['servers', 'gluster4'], /^filesystems +1s ago +-$/m, 30],
    [['volumes'], /^vol1 +replicate /m, 2],
    [['slots'], /^gluster4 +\/bricks\/b1( +unknown){2} +- +- +nothing is mounted at \/bricks\/b1 +-/m, 8],
    [['slots', '--server', 'gluster1'], /^gluster1 +\/bricks\/b2 +100 GiB +95 GiB +- +- +ok +\/\S+ +-$/m, 3],
    [['bricks'], /^vol1 +1 +gluster1:\/bricks\/b1\/vol1 +up /m, 4],
    [['bricks', '--server', 'gluster1', '--volume', 'vol1'], /gluster1:/, 2],
    [['mounts', '--server', 'gluster2'], /^gluster2 +\/mnt\/films +films +answers +no +-$/m, 2],
    [['mounts', '--server', 'gluster1'], /^No mounts\.$/m, 1],
    [['forecast', 'vol1'], /^ +1 +10 GiB +- +- +- +none +no forecast/m, 5],
    [['plans', '--volume', 'vol1'], /pending approval/, 2],
    [['journal', '--event', 'decided', '--limit', '1'], /^2\S+ \S+Z +decided +vol1 +- +vol1 has /m, 2],
    [['journal', '--server', 'gluster4'], /^No matching events\.$/m, 1],
    [['plans', '--status', 'failed'], /^No plans with this status\.$/m, 1],
  ])('mortar %j prints its table', async (args, line, lines) => {
    const { code, stdout, stderr } = await runMortar(args, { url });
    expect([code, stderr]).toEqual([0, '']);
    expect(stdout).toMatch(line);
    expect(stdout.trimEnd().split('\n')).toHaveLength(lines);
  });

  test.each([
    [['status'], ['health', 'servers', 'volumes', 'plans']],
    [['health'], ['status', 'standing', 'summary', 'findings', 'counts', 'asOf', 'epoch']],
    [['servers'], ['items']],
    [['mesh'], ['conclusions', 'conclusionCount', 'items']],
    [['volumes'], ['items']],
    [['volumes', 'vol1'], expect.arrayContaining(['name', 'subvolumes', 'decision'])],
    [['slots'], ['items']],
    [['bricks'], ['items']],
    [['mounts'], ['items']],
    [['plans'], ['items']],
    [['journal'], ['items', 'next']],
    [
      ['policy', 'vol1'],
      ['volume', 'policy', 'isDefault'],
    ],
    [
      ['grow', 'vol1', '--dry-run'],
      ['decision', 'plan', 'timeToFull', 'descriptions', 'caveats', 'proposed', 'version'],
    ],
  ])('mortar %j --json prints JSON and nothing else', async (args, keys) => {
    const { stdout, stderr } = await runMortar([...args, '--json'], { url });
    expect(stderr).toBe('');
    expect(Object.keys(JSON.parse(stdout))).toEqual(keys);
  });

  test('grow --dry-run shows the plan and a reason for every slot, and changes nothing', async () => {
    const before = served.store.load().plans.size;
    const { code, stdout } = await runMortar(['grow', 'vol1', '--dry-run', '-o', 'wide'], { url });
    expect(code).toBe(0);
    expect(stdout.match(/^gluster\d +\/bricks\/b\d .* (chosen|refused|possible) +\w+/gm)).toHaveLength(7);
    expect(stdout).toContain('\nThe plan: 100 GiB → 200 GiB, 3 → 6 bricks\n  1. create the brick directory ');
    expect(stdout).toContain(
      '\nGroups of servers that hold the same files: 1 (before: 1). Each server shares files with at most 2 other servers (before: 2)\n',
    );
    expect(stdout).toMatch(/\nNothing was changed\.\n$/);
    expect(served.store.load().plans.size).toBe(before);
  });

  test('a policy is changed value by value, and by a file', async () => {
    const set = ['--set', 'level.freePercent=15', 'limits.maxSizeBytes=10TiB', 'holdSeconds=5m'];
    const changed = await runMortar(['policy', 'vol1', ...set], { url });
    expect(changed.code).toBe(0);
    expect(changed.stdout).toMatch(/^holdSeconds +0 +300 \(5m\)$/m);

    const { policy } = JSON.parse((await runMortar(['policy', 'vol1', '--json'], { url })).stdout);
    const input = JSON.stringify({ ...policy, level: { ...policy.level, freePercent: 20 } });
    expect((await spawnMortar(['policy', 'vol1', '--file', '-'], { url, input })).code).toBe(0);
    expect([...served.store.load().policies.values()]).toMatchObject([
      { level: { freePercent: 20 }, holdSeconds: 300 },
    ]);
  });

  test.each([
    [['policy', 'vol1', '--set', 'mode=on'], 'mortar: mode must be "off", "plan" or "auto" (found "on")\n'],
    [
      ['policy', 'vol1', '--set', 'mode=auto', 'limits.maxSizeBytes=none'],
      'mortar: mode "auto" needs a limit',
    ],
    [
      ['policy', 'vol1', '--set', 'level.freePercnt=3'],
      'mortar: unknown setting "level.freePercnt"; did you mean level.freePercent?\n',
    ],
    [['policy', 'vol1', '--set', 'mode'], 'mortar: "mode" is not a valid setting;'],
    [['policy', 'vol1', '--file', '/nonexistent'], 'mortar: cannot read /nonexistent: ENOENT'],
    [['volumes', 'vol9'], 'mortar: no server reports a volume called vol9; did you mean vol1?\n'],
    [['bricks', '--volume', 'Vol1'], 'mortar: no server reports a volume called Vol1; did you mean vol1?\n'],
    [
      ['mute', 'brick-down', 'Vol1', '--for', '1h'],
      'mortar: brick-down cannot be muted: nothing is called Vol1; did you mean vol1?\n',
    ],
    [
      ['policy', 'vol1', '--set', 'placement.excludeServers=gluser1'],
      'mortar: placement.excludeServers: no server called gluser1 ',
    ],
    [
      ['policy', '--set', 'level.freePercent=much'],
      'mortar: level.freePercent must be a percentage from 0 to 100 (found "much")\n',
    ],
    [['forecast', 'films'], 'mortar: no server reports a volume called films; available: vol1\n'],
    [['volumes', '../plans'], 'mortar: invalid name "../plans": expected a volume name'],
    [['grow', 'vol9'], 'mortar: no server reports a volume called vol9; did you mean vol1?\n'],
    [['mesh', 'gluser1'], 'mortar: no server called gluser1 has reported; did you mean gluster1?\n'],
    [['plan', 'approve', 'grow-vol9-1'], 'mortar: unknown plan grow-vol9-1; available: grow-vol1-'],
    [['frobnicate'], "error: unknown command 'frobnicate'"],
    [['servers', '--limit', '3'], "error: unknown option '--limit'"],
    [['--jsn', 'servers'], "error: unknown option '--jsn'\n(Did you mean --json?)"],
    [['--json'], "error: unknown option '--json'\nRun 'mortar --help' for usage.\nName a command: "],
    [['servers', '--url', 'ftp://x'], 'mortar: invalid coordinator URL "ftp://x": expected '],
  ])('mortar %j fails with a sentence', async (args, sentence) => {
    const policies = [...served.store.load().policies];
    const { code, stdout, stderr } = await runMortar(args, { url });
    expect([code, stdout]).toEqual([1, '']);
    expect(stderr.slice(0, sentence.length)).toBe(sentence);
    expect([...served.store.load().policies]).toEqual(policies);
  });

  // Last, because it sets the plan going.
  test('a plan is approved by its hash, shown with its story, and cancelled', async () => {
    const shown = await runMortar(['plan', 'show', plan], { url });
    expect(shown.stdout).toContain(`not yet; to approve it: mortar plan approve ${plan}\n`);
    const wrong = await runMortar(['plan', 'approve', plan, '--hash', 'f'.repeat(64)], { url });
    expect([wrong.code, wrong.stderr]).toEqual([1, expect.stringContaining('has the hash')]);
    const approved = await runMortar(['plan', 'approve', plan], { url });
    expect([approved.code, approved.stdout]).toEqual([
      0,
      `${plan}: running (expand vol1, 100 GiB → 200 GiB)\n`,
    ]);
    await served.settle();
    const { stdout } = await runMortar(['plans', plan], { url });
    expect(stdout).toMatch(
      /^ +1 +in progress +1 +create the brick directory \/bricks\/b2\/vol1-2 on gluster1/m,
    );
    expect(stdout).toMatch(/^2026-11-21 10:00:00Z +\+\d+ms +order-sent +create the brick directory /m);
    expect((await runMortar(['plan', 'show', plan], { url })).stdout).toBe(stdout);

    // gluster1 has its order, so the plan is over only when that can do nothing any more.
    const cancelled = await runMortar(['plan', 'cancel', plan], { url });
    expect([cancelled.code, cancelled.stdout]).toEqual([
      0,
      `${plan}: stopping (expand vol1, 100 GiB → 200 GiB)\n`,
    ]);
  });
});

describe('a cluster without room', () => {
  let served: ServedState;
  let url: string;

  beforeAll(async () => {
    ({ served, url } = await serveOnPort(cramped));
  });
  afterAll(() => served.api.close());

  test('health exits with 0, because nothing is wrong yet', async () => {
    const { code, stdout } = await runMortar(['health'], { url });
    expect([code, stdout]).toEqual([0, 'OK  Healthy: 3 servers, 1 volume, 3 bricks up.\n']);
  });

  test.each([['--dry-run'], []])(
    'grow %s exits with 2 and has a reason for every slot',
    async (...options) => {
      const { code, stdout } = await runMortar(['grow', 'vol1', '-o', 'wide', ...options], { url });
      expect(code).toBe(2);
      expect(stdout).toMatch(/^no suitable slots: vol1 has 30\.0% free/);
      expect(
        stdout.match(/^gluster\d +\/bricks\/b1 .* refused +its filesystem already holds the brick/gm),
      ).toHaveLength(3);
      expect(served.store.load().plans.size).toBe(0);
    },
  );
});

test('grow proposes and says how to approve', async () => {
  const servers = alikeServers(3, { b1: { freePercent: 50 }, b2: {} });
  const { served, url } = await serveOnPort(buildState({ servers, volumes }));
  const { code, stdout } = await runMortar(['grow', 'vol1'], { url });
  const [record] = [...served.store.load().plans.values()];
  expect([code, record?.status]).toEqual([0, 'proposed']);
  expect(stdout).toContain('\n6 slots considered: 3 chosen, ');
  expect(stdout).toMatch(
    new RegExp(`To approve it:\n  mortar plan approve ${record?.plan.id} --hash ${record?.plan.hash}\n$`),
  );
  await served.api.close();
});

describe('no coordinator', () => {
  test('is one sentence with the address and where to look', async () => {
    const url = 'http://127.0.0.1:1';
    const { code, stderr } = await runMortar(['status'], { url });
    expect([code, stderr]).toEqual([
      1,
      `mortar: cannot connect to the coordinator at ${url}; see: systemctl status mortar-coordinator. To use a coordinator on another host, create a token there (mortar token create NAME), and run the printed export lines here\n`,
    ]);
  });

  test.each([
    [200, '<html>'],
    [404, '{"error":"no"}'],
  ])('but something else that answers %i %s is told as such', async (status, body) => {
    const other = createServer((_, response) => void response.writeHead(status).end(body)).listen(
      0,
      '127.0.0.1',
    );
    await once(other, 'listening');
    const url = `http://127.0.0.1:${(other.address() as AddressInfo).port}`;
    const { code, stderr } = await runMortar(['servers'], { url });
    expect([code, stderr]).toEqual([
      1,
      expect.stringContaining(`${url} is not a coordinator: another program answered with status ${status};`),
    ]);
    other.close();
  });
});
