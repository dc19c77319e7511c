// The guide's recipe for automatic expansion damages nothing, on GlusterFS 10 and 11. Only its waits are shortened.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectVerified } from '../machinery/clients/expect-intact.ts';
import { mixedClientBind, mountMixedClients } from '../machinery/clients/mixed-clients.ts';
import { makeVolume, spaceOf } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { distributions } from '../machinery/host/lab-record.ts';
import { type MortarLab, planLimitMs, startMortarLab, untilReported, writerProgram } from '../mortar.ts';

const mebibyte = 1024 ** 2;

for (const distribution of distributions) {
  describeLab(`automatic expansions on ${distribution}`, () => {
    let mortar: MortarLab;
    beforeAll(async () => {
      mortar = await startMortarLab({
        ...{ name: `harmless-${distribution}`, distribution, servers: 3, diskSizeBytes: 320 * mebibyte },
        slots: ['/bricks/b1', '/bricks/b2', '/bricks/b3'],
        binds: [mixedClientBind],
      });
    });
    afterAll(() => mortar?.stop());

    async function allowBricks(volume: string, maxBricks: number, more = {}): Promise<void> {
      const policy = { mode: 'auto', limits: { maxBricks }, holdSeconds: 0, cooldownSeconds: 0, ...more };
      expect(await mortar.send('PATCH', `/v1/volumes/${volume}/policy`, policy)).toMatchObject({
        status: 200,
      });
    }

    const untilExpanded = (volume: string, times: number) =>
      mortar.until(
        `expansion ${times} of ${volume}`,
        async () => (await mortar.get(`/v1/plans?volume=${volume}&status=done`)).items.length === times,
        planLimitMs,
      );

    test('lose no synced file if the server of the new brick loses power', async () => {
      const first = mortar.lab.server(1);
      await makeVolume([first], { name: 'logs', shape: 'distribute', slot: '/bricks/b1' });
      await first.sh('gluster volume set logs network.ping-timeout 5');
      await untilReported(mortar, 'logs', 1);
      const write = (bytes: number, rate: number) =>
        first.sh(`${writerProgram} write /mnt/logs /var/tmp/logs ${bytes} ${rate}`, {
          timeoutMs: planLimitMs,
        });
      const { freeBytes, sizeBytes } = await spaceOf(first, '/mnt/logs');
      await write(freeBytes - 0.19 * sizeBytes, 1e9);
      await allowBricks('logs', 2, { placement: { excludeServers: ['gluster1', 'gluster3'] } });
      const writing = write(100 * mebibyte, mebibyte / 2);
      await untilExpanded('logs', 1);
      const second = mortar.lab.server(2);
      await mortar.until(
        'files on the new brick',
        async () => Number(await second.sh('find /bricks/b?/logs-2/d* -type f -size +1 | wc -l')) >= 3,
        planLimitMs,
      );
      await second.powerCut();
      await first.sh('touch /var/tmp/logs.stop');
      await Promise.all([writing, second.boot()]);
      await mortar.until(
        'the new brick to be back',
        async () => (await first.sh('gluster volume status logs')).match(/^Brick .* Y /gm)?.length === 2,
      );
      await first.sh('umount -l /mnt/logs; mount -t glusterfs gluster1:/logs /mnt/logs');
      await expectVerified(first.sh(`${writerProgram} verify /mnt/logs /var/tmp/logs`));

      await first.sh(
        'umount -l /mnt/logs; gluster --mode=script volume stop logs; gluster --mode=script volume delete logs',
      );
      for (const server of [first, second]) await server.sh('rm -rf /bricks/b?/logs-?');
    });

    test('keep every byte, owner and mode while a volume expands twice and fills to 90%', {
      timeout: 4 * planLimitMs,
    }, async () => {
      const { servers } = mortar.lab;
      await makeVolume(servers, { name: 'films', shape: 'replica 3', slot: '/bricks/b1' });
      // These disks fill in less than the ten minutes between two rounds of the self-heal daemon.
      await mortar.lab.server(1).sh('gluster volume set films cluster.heal-timeout 5');
      await untilReported(mortar, 'films', 3);
      // Without a hold time, the last report of the previous test's full disk would expand the empty volume.
      await mortar.until('films to be reported as empty', async () => {
        const { space } = await mortar.get('/v1/volumes/films');
        return space.usedBytes < space.sizeBytes / 4;
      });
      await allowBricks('films', 9);
      const clients = await mountMixedClients(servers.slice(0, 2), 'films');
      // Clients learn only once a second that a brick is nearly full, so the rates fit the size of these disks.
      for (const times of [1, 2]) {
        expect(await clients.fillTo(78, 4 * mebibyte)).toEqual([]);
        expect(await clients.writeDuring(() => untilExpanded('films', times), mebibyte / 2)).toEqual([]);
      }
      expect(await clients.fillTo(90, 4 * mebibyte)).toEqual([]);
      await clients.verify();
      expect((await mortar.get('/v1/volumes/films')).subvolumes).toHaveLength(3);
      // No file has moved, and the layouts needed no task either.
      for (const server of servers)
        expect(await server.sh('ls /var/log/glusterfs')).not.toContain('films-rebalance.log');
    });
  });
}
