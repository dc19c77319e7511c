// In a partition both sides overwrite the start of sharded files, and only gluster2 changes their sizes. GlusterFS heals those at once.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeTree, restoreSaved } from '../machinery/clients/saved-copies.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';
import { createVolume, type FileVolume, filePrelude, mountAgain, untilShown } from './file-volumes.ts';
import { expectDone, startRepair } from './run-repair.ts';

const volume: FileVolume = {
  name: 'images',
  shape: 'replica 2',
  servers: [1, 2],
  options: 'features.shard on features.shard-block-size 4MB cluster.quorum-type none cluster.heal-timeout 10',
};

/** The sizes before and after. The directory is named after the server that is kept. */
const files = {
  'gluster1/cut': ['14M', '1M'],
  'gluster1/small': ['3M', '1M'],
  'gluster1/grown': ['1M', '9M'],
  'gluster2/cut': ['14M', '1M'],
  'gluster2/halved': ['14M', '6M'],
  'gluster2/grown': ['1M', '9M'],
};
const paths = Object.keys(files);

describeLab('files whose size was healed before their content', () => {
  let mortar: MortarLab;
  /** By `SIDE PATH`. */
  const versions = new Map<string, string>();
  const previews = new Map<string, string>();
  const on = (server: number, script: string): Promise<string> =>
    mortar.lab.server(server).sh(`${filePrelude}\n${script}`, { timeoutMs: 120_000 });
  const seen = (server: number, path: string): Promise<string> =>
    describeTree(mortar.lab.server(server), `/mnt/images/${path}`);
  const forFiles = (script: (path: string, sizes: string[]) => string): string =>
    Object.entries(files)
      .map(([path, sizes]) => script(path, sizes))
      .join('\n');

  beforeAll(async () => {
    mortar = await startMortarLab({
      name: 'sizes',
      distribution: 'trixie',
      servers: 2,
      slots: ['/bricks/b1'],
    });
    await createVolume(mortar, volume);
    const create = forFiles((path, [size]) => `fill old ${size} >${path}; own ${path}; sync ${path}`);
    await on(1, `${mountAgain(volume)}; mkdir -p gluster1/names gluster2\n${create}\nsleep 2`);
    await on(2, `${mountAgain(volume)}; ls -lR`);
    const route = (change: string) => on(1, `ip route ${change} blackhole ${mortar.lab.server(2).address}`);
    await route('add');
    // Unless gluster1 has new shards on both subvolumes too, the heal deletes those that gluster2 has cut off.
    const both = `cd /mnt/images; ls -lR >/dev/null 2>&1 || true; fill new 60M >new$side; echo $side >gluster1/names/same
      ${forFiles((path) => `echo side$side | dd of=${path} conv=notrunc,fsync status=none`)}`;
    const resize = forFiles((path, [, size]) =>
      path.endsWith('grown') ? `fill more 8M >>${path}; sync ${path}` : `truncate -s ${size} ${path}`,
    );
    await Promise.all([on(1, `side=1; ${both}`), on(2, `side=2; ${both}\n${resize}`)]);
    await Promise.all(
      [1, 2].map(async (side) => {
        for (const path of paths) versions.set(`${side} ${path}`, await seen(side, path));
      }),
    );
    await route('del');
  }, 300_000);
  afterAll(() => mortar?.stop());

  test.for(['gluster1', 'gluster2'])('the repair that keeps %s ends', { timeout: 300_000 }, async (keep) => {
    const words = ['split-brain', 'images', '--keep', keep, '--path', `/${keep}/`];
    const wanted = [...paths, 'gluster1/names/same'].filter((path) => path.startsWith(keep));
    await untilShown(
      mortar,
      words,
      (text) => !text.includes('is skipped') && wanted.every((path) => text.includes(`/${path} (`)),
    );
    const { id, preview } = await startRepair(mortar, words);
    previews.set(keep, preview);
    await expectDone(mortar, id);
    await on(1, mountAgain(volume));
  });

  test('the previews show the contradictions, and name the risk', () => {
    for (const preview of previews.values()) {
      expect(preview).toMatch(/cut \(.*copied the size of 1048576 B.*\n.*\ngluster1.* at least 4194304 B/);
      expect(preview).toMatch(/grown \(.*copied the size of 9437184 B, .* gluster1:\S+ has 1048576 B/);
      expect(preview).toMatch(/\/grown.* can be a mixture.* both have that size/);
    }
    expect(previews.get('gluster1')).toContain('The plan extends /gluster1/cut and /gluster1/small');
  });

  test.for(paths.filter((path) => path !== 'gluster1/grown'))('%s is as chosen', (path) =>
    expectIntact(async () => expect(await seen(1, path)).toBe(versions.get(`${path[7]} ${path}`))),
  );

  test.for([
    [2, 'gluster1/cut'],
    [2, 'gluster1/grown'],
    [1, 'gluster2/cut'],
  ] as const)('what side %i had as %s can be restored', { timeout: 120_000 }, async ([side, path]) => {
    const restored = await restoreSaved(mortar, { volume: 'images', path });
    await expectIntact(async () => expect(await seen(1, restored)).toBe(versions.get(`${side} ${path}`)));
  });

  test('shards beyond the healed size are restored, even if no first shard contradicts it', async () => {
    const restored = await restoreSaved(mortar, { volume: 'images', path: 'gluster2/halved' });
    // GlusterFS has healed the truncation of the second shard.
    const model = '{ echo side1; fill old 6M | tail -c +7; head -c 2M /dev/zero; fill old 6M; }';
    await expectIntact(() => on(1, `${model} | cmp - /mnt/images/${restored}`));
  }, 120_000);

  test('the directory of a repaired name has the time of today', async () => {
    const seconds = Number(await on(1, `${mountAgain(volume)}; stat -c %Y gluster1/names`));
    expect(Math.abs(seconds - Date.now() / 1_000)).toBeLessThan(3_600);
  });
});
