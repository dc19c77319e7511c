// Rebalances volumes with one full and one empty brick on real servers: on request under writers, with a pause and a power cut, and
// automatically. Afterwards both bricks must be equally full, and every file must be unchanged.

import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { defaultPolicy } from '../../../shared/model/policy/policy.ts';
import { expectIntact, expectVerified } from '../machinery/clients/expect-intact.ts';
import { makeVolume } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { distributions } from '../machinery/host/lab-record.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import {
  carryOut,
  type MortarLab,
  planLimitMs,
  startMortarLab,
  startPlan,
  writerProgram,
} from '../mortar.ts';
import { mortarSays } from '../remedies/level-volume.ts';

const mebibyte = 1024 ** 2;

for (const distribution of distributions) {
  describeLab(`an uneven volume on ${distribution}`, () => {
    let mortar: MortarLab;
    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `rebalance-${distribution}`,
        distribution,
        servers: 2,
        diskSizeBytes: 400 * mebibyte,
        slots: ['/bricks/b1', '/bricks/b2', '/bricks/b3', '/bricks/b4'],
      });
    });
    afterAll(() => mortar?.stop());

    const freePercents = async (name: string): Promise<number[]> => {
      const { subvolumes } = await mortar.get(`/v1/volumes/${name}`);
      return subvolumes.map(({ freePercent }: { freePercent: number }) => freePercent);
    };

    /** Creates a volume whose files are all on the first brick, which they nearly fill by default, and adds a second brick by hand. */
    async function makeUneven(name: string, slot: string, filesBytes = 300 * mebibyte) {
      const first = mortar.lab.server(1);
      const { mountPoint } = await makeVolume([first], { name, shape: 'distribute', slot });
      const list = `/root/${name}.jsonl`;
      const write = async (bytes: number, bytesPerSecond: number) =>
        JSON.parse(await first.sh(`${writerProgram} write ${mountPoint} ${list} ${bytes} ${bytesPerSecond}`));
      expect(await write(filesBytes, 1e9)).toMatchObject({ error: null });
      const brick = `${mortar.lab.server(2).name}:${slot}/${name}-2`;
      await first.sh(`gluster --mode=script volume add-brick ${name} ${brick}`);
      await mortar.until('both bricks to be known', async () => {
        const known = await freePercents(name).catch(() => []);
        return known.length === 2 && known.every((percent) => percent !== null);
      });
      return {
        write,
        async verify() {
          await mortar.until('both bricks to be equally full', async () => {
            const [least = 0, most = 100] = (await freePercents(name)).sort((a, b) => a - b);
            return most - least < 20;
          });
          await first.sh(`umount -l ${mountPoint}; mount -t glusterfs ${first.name}:/${name} ${mountPoint}`);
          await expectVerified(first.sh(`${writerProgram} verify ${mountPoint} ${list}`));
          await first.sh(`for n in $(seq 20); do mkdir ${mountPoint}/directory-$n; done`);
        },
      };
    }

    test('is balanced by an operator while a client writes', async () => {
      const volume = await makeUneven('asked', '/bricks/b1');
      const path = '/v1/volumes/asked/plans';
      // The first reports after the add-brick may still show the space of before.
      const preview = await mortar.until('a preview', async () => {
        const { body } = await mortar.send('POST', path, { goal: 'rebalance' });
        return (body.plan?.balance.movingBytes ?? 0) > 100 * mebibyte && body.plan;
      });
      expect(preview.balance.subvolumes).toHaveLength(2);
      const during = volume.write(16 * mebibyte, 2 * mebibyte);
      const plan = await carryOut(mortar, path, { goal: 'rebalance', throttle: 'aggressive' });
      expect(plan).toMatchObject({ status: 'done', goal: 'rebalance' });
      expect(plan.steps.at(-1).progress.movedBytes).toBeGreaterThan(0);
      expect(await during).toMatchObject({ error: null });
      await volume.verify();
    });

    test('is relieved although its other brick is nearly full too', async () => {
      const slot = '/bricks/b3';
      const volume = await makeUneven('crowded', slot, 80 * mebibyte);
      const servers = [mortar.lab.server(1), mortar.lab.server(2)] as const;
      await servers[0].fillFilesystem(slot, 2 * mebibyte);
      await servers[1].fillFilesystem(slot, 30 * mebibyte);
      await mortar.until('both bricks to be nearly full', async () =>
        (await freePercents('crowded')).every((percent) => percent < 10),
      );
      const plan = await carryOut(mortar, '/v1/volumes/crowded/plans', { goal: 'rebalance' });
      expect(plan).toMatchObject({ status: 'done', goal: 'rebalance' });
      await mortar.until('the full brick to have space', async () => {
        const [free = 0] = await freePercents('crowded');
        return free > 1;
      });
      // A brick compares its free space with storage.reserve only every 5 s.
      await sleep(6000);
      await volume.verify();
    });

    // The remaining cases are slow, so only a full run tries both GlusterFS versions.
    if (!triedDistributions().includes(distribution)) return;

    test('is relieved from a disk without a free block, through a pause and a power cut', async () => {
      const [first, second] = [mortar.lab.server(1), mortar.lab.server(2)] as const;
      const slot = '/bricks/b4';
      const { mountPoint } = await makeVolume([first], { name: 'logs', shape: 'distribute', slot });
      // The health check would stop the brick on its full disk.
      await first.sh(`gluster volume set logs network.ping-timeout 5 storage.health-check-interval 99999; cd ${mountPoint}
        for n in $(seq 56); do head -c 4M /dev/urandom >cold$n; done; sha256sum cold* >~/logs.sums
        for n in $(seq 8); do head -c 6M /dev/zero >hot$n; done; sync -f ${slot}
        gluster --mode=script volume add-brick logs ${second.name}:${slot}/logs-2`);
      // Their space is allocated, so they can go on when the disk is full.
      await first.sh(`for file in ${slot}/logs-*/hot*; do fallocate --keep-size -l 7M $file; done`);
      const appender = (
        files: string,
      ) => `mkdir -p /mnt/appends; mount -t glusterfs ${first.name}:/logs /mnt/appends
        systemd-run --unit appender --working-directory /mnt/appends sh -c 'for n in $$(seq 900); do
          for file in ${files}; do line="$$file $$(date +%s%N)"
            echo $$line | dd of=$$file oflag=append conv=notrunc,fsync status=none && echo $$line >>/var/lib/appended
          done; sleep 1; done'`;
      await first.sh(appender('hot[1-4]'));
      await second.sh(appender('hot[5-8]'));
      await first.fillFilesystem(slot, 0).catch(() => first.fillFilesystem(slot, 64 * 1024));
      await first.sh(`cat /dev/zero >${slot}/rest 2>&- || true; sleep 60`, { timeoutMs: 120_000 });

      const path = `/v1/plans/${await startPlan(mortar, '/v1/volumes/logs/plans', { goal: 'rebalance', throttle: 'lazy' })}`;
      const moved = async () =>
        Number(await second.sh(`find ${slot}/logs-2 -name 'cold*' ! -perm 1000 | wc -l`));
      await mortar.until('the first files to move', async () => (await moved()) > 1, planLimitMs);
      await mortar.send('POST', `${path}/pause`, {});
      await sleep(6_000);
      const atPause = await moved();
      await sleep(8_000);
      expect(await moved()).toBe(atPause);
      await mortar.send('POST', `${path}/resume`, {});
      await mortar.until('more files to move', async () => (await moved()) > atPause);
      await second.powerCut();
      await second.boot();
      await mortar.until('the appender', () => second.sh(appender('hot[5-8]')).then(() => true));
      // Without copies, only an operator can end the finding.
      await mortar.until(
        'the crash to be accepted',
        async () => {
          await mortarSays(mortar, 'scrub', 'logs', '--accept');
          const { status, steps } = await mortar.get(path);
          return expect(status, JSON.stringify(steps)).toBe('done') ?? true;
        },
        planLimitMs,
      );

      const appended = await Promise.all(
        [first, second].map((server) => server.sh('systemctl stop appender; cat /var/lib/appended')),
      );
      await expectIntact(async () =>
        expect(
          await first.sh(`umount -l ${mountPoint}; mount -t glusterfs ${first.name}:/logs ${mountPoint}; cd ${mountPoint}
            sha256sum --quiet -c ~/logs.sums; ls -A | wc -l`),
        ).toBe('64\n'),
      );
      const lines = (await first.sh(`cat ${mountPoint}/hot* | tr -d '\\0'`)).trim().split('\n');
      await expectIntact(() => {
        expect(lines).toEqual([...new Set(lines)]);
        expect(lines).toEqual(expect.arrayContaining(appended.join('').trim().split('\n')));
      });
      expect((await freePercents('logs'))[0]).toBeGreaterThan(20);
      // The others may move too, because their appends have failed for a minute, and be touched at the end of that.
      expect(JSON.stringify(await mortar.get('/v1/findings?code=files-doubtful'))).not.toContain('/cold');
    });

    test('is balanced without a request with balance.mode=auto', async () => {
      const volume = await makeUneven('auto', '/bricks/b2');
      const limits = { ...defaultPolicy.limits, maxBricks: 2 };
      const balance = { mode: 'auto' };
      const policy = { ...defaultPolicy, mode: 'auto', holdSeconds: 0, forecast: null, limits, balance };
      expect(await mortar.send('PUT', '/v1/volumes/auto/policy', policy)).toMatchObject({ status: 200 });
      const find = async () => {
        const { items } = await mortar.get('/v1/plans?volume=auto&open=false');
        return items[0] ?? null;
      };
      expect(await mortar.until('the rebalance to end', find, planLimitMs)).toMatchObject({
        ...{ goal: 'rebalance', status: 'done', approvedBy: 'policy' },
      });
      await volume.verify();
    });

    test('does not hold back the expansion of another volume', async () => {
      const [first, second] = [mortar.lab.server(1), mortar.lab.server(2)] as const;
      const { mountPoint } = await makeVolume([first], {
        name: 'long',
        shape: 'distribute',
        slot: '/bricks/b1',
      });
      await makeVolume([first], { name: 'other', shape: 'distribute', slot: '/bricks/b2' });
      // Small files take long to move, whatever the speed of the disks.
      await first.sh(
        `for n in $(seq 4); do mkdir ${mountPoint}/$n; (cd ${mountPoint}/$n && seq 15 | split -l 1); done`,
      );
      await first.sh(`gluster --mode=script volume add-brick long ${second.name}:/bricks/b1/long-2`);
      await first.fillFilesystem('/bricks/b1', 60 * mebibyte);
      await mortar.until('the volume to be uneven', async () => {
        const [full = 100, empty = 0] = await freePercents('long').catch(() => []);
        return empty - full > 20;
      });

      const long = carryOut(mortar, '/v1/volumes/long/plans', { goal: 'rebalance', throttle: 'lazy' });
      await mortar.until('files to be moved', async () => {
        const { items } = await mortar.get('/v1/plans?volume=long&status=running');
        return items[0]?.job?.kind === 'rebalance';
      });
      const other = await carryOut(mortar, '/v1/volumes/other/plans', { goal: 'grow' });
      const rebalance = await long;
      expect([other.status, rebalance.status]).toEqual(['done', 'done']);
      expect(other.startedAt).toBeLessThan(rebalance.endedAt);
      await expectIntact(async () =>
        expect(await first.sh(`find ${mountPoint} -type f | wc -l`)).toBe('60\n'),
      );
    });
  });
}
