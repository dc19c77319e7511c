// Automatic expansions change no file and no permission under restless clients, on each type of volume and on GlusterFS 10 and 11.
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { expectEqualDirectories, startRestlessClients } from '../machinery/clients/restless-clients.ts';
import { eagerPolicy } from '../machinery/cluster/eager-policy.ts';
import { makeVolume, type Shape, shapes } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { distributions } from '../machinery/host/lab-record.ts';
import { type MortarLab, planLimitMs, startMortarLab, untilReported } from '../mortar.ts';

const cases: readonly (readonly [name: string, Shape, setUp: string])[] = [
  [
    'plain',
    'distribute',
    'gluster volume quota plain enable; gluster volume quota plain limit-usage /share 1GB',
  ],
  ['replicas', 'replica 3', ''],
  ['shards', 'arbiter', 'gluster volume set shards features.shard on features.shard-block-size 4MB'],
  ['fragments', 'disperse 2+1', ''],
];

for (const distribution of distributions) {
  describeLab(`held clients on ${distribution}`, () => {
    let mortar: MortarLab;
    const onAll = (script: string) => Promise.all(mortar.lab.servers.map((server) => server.sh(script)));
    beforeAll(async () => {
      mortar = await startMortarLab({
        ...{ name: `held-${distribution}`, distribution, servers: 3, diskSizeBytes: 400 * 1024 ** 2 },
        slots: ['/bricks/b1', '/bricks/b2', '/bricks/b3'],
      });
    });
    afterAll(() => mortar?.stop());

    async function expand(volume: string, maxBricks: number, times: number): Promise<void> {
      await onAll(
        `for brick in $(ls -d /bricks/b?/${volume}-?); do [ -e $brick/../filler ] || fallocate -l 230M $brick/../filler; done`,
      );
      await mortar.send('PUT', `/v1/volumes/${volume}/policy`, eagerPolicy(maxBricks));
      const plans = async () => (await mortar.get(`/v1/plans?volume=${volume}&status=done`)).items;
      await mortar.until(`expansion ${times}`, async () => (await plans()).length === times, planLimitMs);
      for (const { id } of await plans())
        expect(JSON.stringify((await mortar.get(`/v1/plans/${id}`)).steps)).toMatch(
          /clients were held while \w+ got its new bricks; fixed the layout of all directories"/,
        );
    }

    test.each(cases)(
      '%s (%s) is expanded twice',
      { timeout: 3 * planLimitMs },
      async (name, shape, setUp) => {
        const { servers } = mortar.lab;
        const [first, second] = [mortar.lab.server(1), mortar.lab.server(2)];
        await makeVolume(servers, { name, shape, slot: '/bricks/b1' });
        await first.sh(`mkdir -p /mnt/${name}/share/inner; ${setUp}
        head -c 9M /dev/urandom >/mnt/${name}/large; md5sum /mnt/${name}/large >~/sums
        mkdir /mnt/${name}/old; cd /mnt/${name}/old; touch $(seq 40)`);
        await untilReported(mortar, name, shapes[shape].bricks);
        // GlusterFS loses the shards of a volume of which a directory is mounted, also without an expansion.
        const clients = await startRestlessClients(
          name,
          [
            { server: first },
            { server: second, mounted: name === 'shards' ? '' : '/share/inner' },
            { server: second, isIdle: true },
          ],
          shape !== 'disperse 2+1',
        );
        onTestFinished(async () => {
          await clients.unmount();
          await first.sh(
            `umount -l /mnt/${name}; gluster --mode=script volume stop ${name}; gluster --mode=script volume delete ${name}`,
          );
          await onAll('rm -rf /bricks/b?/*');
        }, planLimitMs);

        for (const times of [1, 2]) await expand(name, (times + 1) * shapes[shape].bricks, times);
        const { errors, lost, longestMs } = await clients.stop();
        process.stderr.write(
          `${distribution} ${name}: ${errors.length} errors, longest call ${Math.round(longestMs)} ms\n`,
        );
        await expectIntact(() => expect(lost).toEqual([]));
        // A rename between directories can make one call of each thread fail at each switch.
        expect(errors.filter((error) => !error.startsWith('ESTALE'))).toEqual([]);
        expect(errors.length, errors.join()).toBeLessThanOrEqual(2 * 2 * 3);
        await expectIntact(async () => expect(await clients.findWrong()).toEqual([]));
        await expectIntact(() => first.sh('md5sum -c ~/sums'));
        await expectEqualDirectories(servers, name);

        // GlusterFS can omit the link file if a client renames a file that it knows from a listing.
        await first.sh(`cd /mnt/${name}; mkdir new; ls -l old; mv old/* new`);
        await expectIntact(() =>
          first.sh(
            `umount /mnt/${name}; mount -t glusterfs gluster1:${name} /mnt/${name}; cd /mnt/${name}/new; stat $(seq 40)`,
          ),
        );

        // Nothing is left: no option, no program, no copy, and no space of the closed files.
        const findLeft = async () =>
          [
            await first.sh(`gluster volume info ${name} | grep lazy-open || true`),
            ...(await onAll(`systemctl list-units --plain --no-legend 'mortar-hold-*'; find /bricks -name '*.mortar-stage'
          find /bricks -path '*/.glusterfs/*' -type f -links 1 '(' -path '*/.glusterfs/??/??/*' -o -path '*/unlink/*' ')'`)),
          ].join('');
        await expect.poll(findLeft, { timeout: 30_000, interval: 500 }).toBe('');
        expect((await mortar.get('/v1/findings?code=directories-unprotected')).items).toEqual([]);
      },
    );
  });
}
