// What the forecast, the freeze, a pause and the explanation of a policy look like in a shell, against a real,
// listening API.
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { SubvolumeKey } from '../../../coordinator/core/cluster/subvolume-key.ts';
import { policyFields } from '../../../shared/model/policy/policy-fields.ts';
import { volumeIdOf } from '../../support/clusters/build-gluster.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  GiB,
  morning,
  policyWith,
} from '../../support/clusters/cluster-builder.ts';
import { historyOf } from '../../support/clusters/history-of.ts';
import { type ServedState, serveState } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const hourMs = 3_600_000;
const sizeBytes = 100 * GiB;
const volumes = {
  vol1: {
    kind: 'replicate' as const,
    members: 2,
    bricks: ['gluster1:b1/vol1', 'gluster2:b1/vol1'],
  },
};

/** A volume that is 60 GiB of 100 full and grows by 2 GiB a day. */
function filling() {
  const samples = Array.from({ length: 20 * 24 }, (_, index) => {
    const ago = 20 * 24 - 1 - index;
    return { at: morning - ago * hourMs, usedBytes: (60 - ago / 12) * GiB, sizeBytes };
  });
  const key = `${volumeIdOf('vol1')} gluster1:/bricks/b1/vol1` as SubvolumeKey;
  return buildState(
    { servers: alikeServers(2, { b1: { freePercent: 40 }, b2: {} }), volumes },
    { policies: { vol1: policyWith({}) }, rest: { histories: new Map([[key, historyOf(samples)]]) } },
  );
}

/** A volume that is full enough to grow. */
function growing(mode: 'plan' | 'auto') {
  return buildState(
    { servers: alikeServers(2, { b1: { freePercent: 10 }, b2: {} }), volumes },
    { policies: { vol1: { ...autoPolicy, mode } } },
  );
}

async function listen(state: ReturnType<typeof filling>): Promise<{ served: ServedState; url: string }> {
  const served = await serveState(state);
  await served.api.listen({ host: '127.0.0.1', port: 0 });
  const { port } = served.api.server.address() as AddressInfo;
  return { served, url: `http://127.0.0.1:${port}` };
}

describe('a volume that fills', () => {
  let served: ServedState;
  let url: string;
  beforeAll(async () => {
    ({ served, url } = await listen(filling()));
  });
  afterAll(() => served.api.close());

  test('forecast shows when each subvolume is full, by how much it grows, and the lead time', async () => {
    const { code, stdout } = await runMortar(['forecast', 'vol1'], { url });
    expect(code).toBe(0);
    expect(stdout).toMatch(/^ +1 +40 GiB +2 GiB +20d .* – 20d .*full in 20d .* a day$/m);
    expect(stdout).toContain('An expansion is due when a subvolume will be full within 3d.\n');
  });

  test('forecast --json is what the API says', async () => {
    const { stdout } = await runMortar(['forecast', 'vol1', '--json'], { url });
    expect(JSON.parse(stdout)).toEqual((await served.api.inject('/v1/volumes/vol1/forecast')).json());
  });

  test('forecast of a volume that is not there is one sentence on standard error', async () => {
    const { code, stdout, stderr } = await runMortar(['forecast', 'vol9'], { url });
    expect([code, stdout]).toEqual([1, '']);
    expect(stderr).toMatch(/vol9/);
  });

  test('policy --explain has every setting with its default and the reason for it', async () => {
    const { code, stdout } = await runMortar(['policy', 'vol1', '--explain'], { url });
    expect(code).toBe(0);
    for (const { key, fallback, description } of policyFields()) {
      expect(stdout).toContain(`\n${key} (default ${fallback})\n  ${description}.\n`);
    }
  });

  test('policy --set forecast=none takes no notice of forecasts any more, and forecast says so', async () => {
    expect((await runMortar(['policy', 'vol1', '--set', 'forecast=none'], { url })).code).toBe(0);
    const { stdout } = await runMortar(['forecast', 'vol1'], { url });
    expect(stdout).toContain('The policy ignores forecasts.\n');
  });
});

describe('a plan that runs', () => {
  let served: ServedState;
  let url: string;
  let id: string;
  beforeAll(async () => {
    ({ served, url } = await listen(growing('auto')));
    id = [...served.store.load().plans.keys()][0]!;
  });
  afterAll(() => served.api.close());
  const status = () => [...served.store.load().plans.values()].map((record) => record.status);

  test('is paused and goes on, each time by name', async () => {
    const paused = await runMortar(['plan', 'pause', id], { url });
    expect([paused.code, status()]).toEqual([0, ['paused']]);
    expect(paused.stdout).toContain(id);
    const again = await runMortar(['plan', 'pause', id], { url });
    expect([again.code, again.stdout]).toEqual([1, '']);
    expect(again.stderr).toContain('paused');
    const resumed = await runMortar(['plan', 'resume', id], { url });
    expect([resumed.code, status()]).toEqual([0, ['running']]);
  });
});

test('a freeze stands in the way of every growth, with its reason, until it thaws', async () => {
  const { served, url } = await listen(growing('plan'));
  try {
    const frozen = await runMortar(['freeze', '--reason', 'the rack is moved'], { url });
    expect(frozen).toMatchObject({
      code: 0,
      stdout: 'The cluster is frozen: the rack is moved. To resume changes: mortar thaw\n',
    });
    await served.settle();
    expect((await runMortar(['volumes', 'vol1'], { url })).stdout).toMatch(
      /cannot be changed now: .*the rack is moved/,
    );
    const thawed = await runMortar(['thaw'], { url });
    expect(thawed).toMatchObject({ code: 0, stdout: 'Changes are resumed.\n' });
    await served.settle();
    expect((await runMortar(['volumes', 'vol1'], { url })).stdout).not.toContain('the rack is moved');
  } finally {
    await served.api.close();
  }
});
