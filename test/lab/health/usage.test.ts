// `mortar usage` agrees with du on a client, and finds the space that du cannot see.
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { UsageView } from '../../../coordinator/api/views/usage-view.ts';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';

const MiB = 1024 ** 2;

/** Small and large files, a sparse one, links, a renamed file, and a name that is not UTF-8. */
const files = String.raw`mkdir -p films/2026/a 'small files' empty
  head -c 9M /dev/urandom >films/2026/a/new; mv films/2026/a/new films/2026/a/long.mkv
  head -c 1M /dev/urandom >films/short; ln films/short films/again; ln -s short films/link
  head -c 1M /dev/urandom >"$(printf 'latin\351')"; truncate -s 1G sparse
  for n in $(seq 30); do head -c $((n * 1100)) /dev/urandom >"small files/$n"; done
  chown 1001 films/2026/a/long.mkv`;

describeLab('the usage of volumes', () => {
  let mortar: MortarLab;
  const sh = (script: string) => mortar.lab.server(1).sh(script);

  async function create(name: string, type: string, options = ''): Promise<void> {
    const bricks = mortar.lab.servers.map(({ host }) => `${host}:/bricks/b1/${name}`);
    await sh(`gluster --mode=script volume create ${name} ${type} ${bricks.join(' ')}`);
    if (options !== '') await sh(`gluster --mode=script volume set ${name} ${options}`);
    await sh(`gluster volume start ${name}`);
    await sh(`mkdir /mnt/${name}; mount -t glusterfs gluster1:/${name} /mnt/${name}`);
  }

  function nextScan(name: string, isReady = (_: UsageView) => true): Promise<UsageView> {
    const from = Date.now() + 2_000;
    return mortar.until(`${name} to be scanned`, async () => {
      const usage = JSON.parse((await runMortar(['usage', name, '--json'], { url: mortar.url })).stdout);
      return usage.files !== null && usage.scannedAt > from && isReady(usage) && usage;
    });
  }

  beforeAll(async () => {
    const agentLines = [
      '[brick_walk]',
      'entries_per_second = 10000',
      'busy_percent = 100',
      'rest_seconds = 10',
    ];
    mortar = await startMortarLab({ name: 'usage', servers: 3, slots: ['/bricks/b1'], agentLines });
    await create('arbiter', 'replica 3 arbiter 1');
    await create('dispersed', 'disperse 3');
    await create('sharded', '', 'features.shard on features.shard-block-size 4MB');
    await sh(`for mount in /mnt/*; do cd $mount; ${files}; done; sync -f /bricks/b1`);
  });
  afterAll(() => mortar?.stop());

  test.concurrent.each(['arbiter', 'dispersed', 'sharded'])('%s: within 2 percent of du', async (name) => {
    const usage = await nextScan(name);
    expect(usage.directories.map(({ path }) => path)).toEqual(['/films', '/films/2026', '/small files']);
    // The name that is not UTF-8 was read too.
    expect(usage.directories[0]?.isPartial).toBe(false);
    expect(usage.largestFiles[0]?.path).toBe('/films/2026/a/long.mkv');
    expect(usage.owners).toMatchObject([
      { uid: 1001, files: 1, bytes: expect.closeTo(9 * MiB, -5) },
      { uid: 0 },
    ]);
    for (const { path, bytes } of [{ path: '/', bytes: usage.files?.bytes ?? 0 }, ...usage.directories]) {
      const du = Number.parseInt(await sh(`du -sB1 '/mnt/${name}${path}'`), 10);
      expect(Math.abs(bytes - du) / du, `${path}: ${bytes}, and ${du} by du`).toBeLessThan(0.02);
    }
  });

  test('deleted but open files, orphans, leftovers and other data', async () => {
    const otherOf = ({ disks }: UsageView) => disks[0]?.otherBytes ?? 0;
    const before = await nextScan('arbiter', (usage) => otherOf(usage) > 0);
    await sh(`umount /mnt/dispersed; head -c 50M /dev/zero >/bricks/b1/other; rm /bricks/b1/arbiter/films/2026/a/long.mkv
      systemd-run sh -c 'exec >/mnt/arbiter/log; head -c 2M /dev/zero; rm /mnt/arbiter/log; sleep 900'`);
    await sh('gluster --mode=script volume stop dispersed');
    await sh('gluster --mode=script volume delete dispersed');
    const usage = await nextScan('arbiter', ({ disks }) => disks[0]?.leftovers.length === 1);
    expect(usage.deletedOpen?.count).toBe(1);
    expect(usage.orphans).toEqual({ count: 1, bytes: expect.closeTo(9 * MiB, -5) });
    expect(usage.disks[0]?.leftovers).toEqual([
      { path: '/bricks/b1/dispersed', volume: null, bytes: expect.closeTo(6 * MiB, -6.5) },
    ]);
    expect(otherOf(usage) - otherOf(before)).toBeCloseTo(52 * MiB, -7);
  });

  test('a refresh needs no walk, and reaches all names', async () => {
    await Promise.all(
      mortar.lab.servers.map((server) =>
        server.sh(`sed -i 's/^entries_per_second.*/entries_per_second = 0/' /etc/mortar/agent.toml
          systemctl restart mortar-privileged`),
      ),
    );
    await sh(
      String.raw`cd /mnt/sharded; mkdir "$(printf 'new\351')"; head -c 30M /dev/urandom >"$(printf 'new\351/é')"; sync`,
    );
    await mortar.until('the walk to be off', async () => {
      const { disks, refreshes, scannedAt }: UsageView = await mortar.get('/v1/volumes/sharded/usage');
      const { items } = await mortar.get('/v1/bricks?volume=sharded');
      return (
        scannedAt === null &&
        disks.length === 3 &&
        refreshes?.length === 0 &&
        items.every(({ isUp }: { isUp: boolean }) => isUp)
      );
    });
    const { stdout, stderr } = await runMortar(['usage', 'sharded', '--refresh', '--json'], {
      url: mortar.url,
    });
    expect(stderr).toBe('');
    const usage: UsageView = JSON.parse(stdout);
    expect(usage.largestFiles[0]?.path).toBe('/new\\351/é');
    expect(usage.directories.map(({ path }) => path)).toEqual([
      '/new\\351',
      '/films',
      '/films/2026',
      '/small files',
    ]);
    expect(usage.directories.filter(({ isPartial }) => isPartial)).toEqual([]);
    const du = Number.parseInt(await sh('du -sB1 /mnt/sharded'), 10);
    expect(Math.abs((usage.files?.bytes ?? 0) - du) / du).toBeLessThan(0.02);
  });
});
