// Mortar and `df` on a mount must agree on size, free and used space, whatever Gluster reserves, shares or limits. Tests volumes of each
// type on the same disks with various settings.
import { expect } from 'vitest';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { test } from '../machinery/cluster/shared-pool.ts';
import { makeVolume, type Shape, spaceOf } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import type { MortarLab } from '../mortar.ts';
import { runRepair } from '../remedies/run-repair.ts';

const mebibyte = 1024 ** 2;
const slot = '/bricks/b1';
const shapeOf = {
  pair: 'distribute',
  copies: 'replica 3',
  witness: 'arbiter',
  coded: 'disperse 2+1',
} as const satisfies Record<string, Shape>;
const names = Object.keys(shapeOf);

/** Size of the file in each volume; quota counts files some seconds after they were written. */
const fileBytes = 24 * mebibyte;
const waitMs = 120_000;

describeLab('what Mortar says of a volume, and what a mount shows', () => {
  let mortar: MortarLab;

  test.beforeAll(async ({ pool }) => {
    mortar = pool;
    const { servers } = mortar.lab;
    const [first] = servers;
    for (const [name, shape] of Object.entries(shapeOf)) {
      const { mountPoint } = await makeVolume(servers, { name, shape, slot });
      // Adds a second brick on the filesystem of the first.
      if (name === 'pair') await first?.sh(`gluster volume add-brick pair ${first.name}:${slot}/pair-2`);
      await first?.sh(`head -c ${fileBytes} /dev/urandom >${mountPoint}/file`);
    }
  });

  test.each<[string, (volume: string) => string]>([
    ['nothing set', () => 'true'],
    ['a reserve of 30%', (volume) => `gluster volume set ${volume} storage.reserve 30`],
    ['a reserve of 200 MB', (volume) => `gluster volume set ${volume} storage.reserve 200MB`],
    [
      'a quota on the root',
      (volume) => `gluster volume quota ${volume} enable; gluster volume quota ${volume} limit-usage / 150MB`,
    ],
    [
      'a quota that df does not show',
      (volume) => `gluster volume set ${volume} features.quota-deem-statfs off`,
    ],
  ])('agree with %s', async (_, command) => {
    const [first] = mortar.lab.servers;
    if (first === undefined) throw new Error('no server');
    await first.sh(names.map(command).join('\n'));
    await mortar.until(
      'Mortar and df to agree',
      async () => {
        for (const name of names) {
          const seen = await spaceOf(first, `/mnt/${name}`);
          const { space } = await mortar.get(`/v1/volumes/${name}`);
          const said = { sizeBytes: space.sizeBytes, freeBytes: space.freeBytes, usedBytes: space.usedBytes };
          for (const [key, bytes] of Object.entries(seen)) {
            const difference = Math.abs(said[key as keyof typeof said] - bytes) / seen.sizeBytes;
            if (difference > 0.01) throw new Error(`${name}: ${JSON.stringify({ seen, said })}`);
          }
        }
        return true;
      },
      waitMs,
    );
  });

  test('`mortar volume reset` gives options their default', async () => {
    const [first] = mortar.lab.servers;
    const options = { 'storage.reserve': '30', 'performance.cache-size': '64MB' };
    const settings = Object.entries(options).map((pair) => pair.join('='));
    const isSet = async () => {
      const info = (await first?.sh('gluster volume info coded')) ?? '';
      return Object.keys(options).map((option) => info.includes(`${option}:`));
    };
    const change = async (...args: string[]) => {
      const { code, stdout, stderr } = await runMortar(['volume', ...args], { url: mortar.url });
      expect(code, stdout + stderr).toBe(0);
    };
    // The servers report the changes of the last case one after the other.
    const dryRun = ['volume', 'set', 'coded', ...settings, '--dry-run'];
    await mortar.until(
      'equal reports',
      async () => (await runMortar(dryRun, { url: mortar.url })).code === 0,
    );
    await change('set', 'coded', ...settings);
    expect(await isSet()).toEqual([true, true]);
    await change('reset', 'coded', ...Object.keys(options));
    expect(await isSet()).toEqual([false, false]);
    expect((await mortar.get('/v1/volumes/coded')).options).not.toHaveProperty(['storage.reserve']);
  });

  test('a volume that is full by its quota is not to grow, and the command of the finding gives it room', async () => {
    const [first] = mortar.lab.servers;
    await first?.sh('gluster volume quota copies limit-usage / 25MB');
    const volume = await mortar.until('the decision', async () => {
      const answer = await mortar.get('/v1/volumes/copies');
      return answer.decision.sentence.includes('quota') && answer;
    });
    expect(volume.decision).toMatchObject({ kind: 'blocked', plan: null });
    await runRepair(mortar, ['quota-full', 'copies', '--size', '150MiB']);
    await mortar.until(
      'all to be well',
      async () => (await mortar.get('/v1/health')).status === 'ok',
      waitMs,
    );
  });
});
