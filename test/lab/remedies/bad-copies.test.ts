// Tampered and corrupt copies are saved and healed by `mortar repair`. A client then reads the files while another brick is down.
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { makeVolume } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';
import { quickScan } from './quick-scan.ts';
import { runRepair } from './run-repair.ts';

const volumes = [
  { name: 'films', shape: 'arbiter' },
  { name: 'songs', shape: 'disperse 2+1' },
] as const;

const changed = `"$(printf 'it\\047s "a"\\nb')"`;
const rotten = `"$(printf 'caf\\351\\n')"`;

for (const distribution of triedDistributions()) {
  describeLab(`bad copies on ${distribution}`, () => {
    let mortar: MortarLab;
    const on = (number: number, script: string): Promise<string> => mortar.lab.server(number).sh(script);

    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `bad-${distribution}`,
        distribution,
        servers: 3,
        agentLines: quickScan,
      });
      await on(
        1,
        `mkdir -p /run/files/d/gone; cd /run/files/d
        for file in ${changed} ${rotten} edited removed unlinked gone/file; do seq 10000 >"$file"; done
        ln ${changed} ../second; ln ${rotten} ../third; touch -d '5 days ago' ${changed}`,
      );
    });
    afterAll(() => mortar?.stop());

    describe.each(volumes)('of a volume with $shape', ({ name, shape }) => {
      const path = `/bricks/b1/${name}-1`;
      const brick = `gluster2:${path}`;
      const saved = (): Promise<string> =>
        on(2, `cat /var/backups/mortar/${name}/*.tar | tar -xOi | tr -cd a-z`);

      beforeAll(async () => {
        await makeVolume(mortar.lab.servers, { name, shape, slot: '/bricks/b1' });
        await on(
          1,
          `gluster volume bitrot ${name} enable; gluster volume bitrot ${name} signing-time 1
          gluster volume bitrot ${name} scrub-throttle aggressive; cp -a /run/files/. /mnt/${name}`,
        );
      });

      test('are healed if they are corrupt', async () => {
        await mortar.until('the file to have a checksum', async () => {
          await on(1, `seq 10000 >/mnt/${name}/third; sleep 8`);
          return on(2, `getfattr -n trusted.bit-rot.signature ${path}/third`);
        });
        const findings = async () => (await mortar.get('/v1/findings?code=files-corrupt')).items;
        expect(await findings()).toEqual([]);
        await on(2, `printf rotten | dd of=${path}/third conv=notrunc,fsync`);
        await mortar.until('the scrubber to find it', async () => {
          await on(1, `gluster volume bitrot ${name} scrub ondemand; sleep 5`);
          return on(2, `getfattr -n trusted.bit-rot.bad-file ${path}/third`);
        });
        await mortar.until('the finding', async () => (await findings()).length > 0);
        expect(await findings()).toMatchObject([{ subject: brick, severity: 'critical' }]);
        const wanted = { goal: 'replace-brick', brick: { host: 'gluster1', path } };
        const { body } = await mortar.send('POST', `/v1/volumes/${name}/plans`, wanted);
        expect(JSON.stringify(body)).toContain(`files on ${brick} are corrupt`);

        expect(await runRepair(mortar, ['files-corrupt', brick])).toContain(`/var/backups/mortar/${name}`);
        expect(await saved()).toContain('rotten');
      });

      test('are healed if they were tampered with', async () => {
        await on(
          2,
          `cd ${path}/d; echo mine >direct; ln -s /etc out; cp -a edited copied; echo edited >new; mv new edited
          echo appended >>${changed}; rm -r removed gone; find ../.glusterfs -samefile unlinked -delete`,
        );
        const words = [
          'brick-tampered',
          brick,
          ...['direct', 'out', 'copied'].flatMap((name) => ['--discard', `d/${name}`]),
        ];
        await mortar.until('all files to be found', async () => {
          const { stdout } = await runMortar(['repair', ...words], { url: mortar.url });
          return stdout.includes('delete 10 files');
        });
        expect(await runRepair(mortar, words)).toContain(`d/it's "a"\\012b`);
        for (const text of ['mine', 'edited', 'appended']) expect(await saved()).toContain(text);
      });

      test('then serve a client', async () => {
        await on(
          1,
          `umount /mnt/${name}; kill $(cat /run/gluster/vols/${name}/gluster1-*.pid); sleep 2
          mount -t glusterfs localhost:/${name} /mnt/${name}`,
        );
        await expectIntact(() => on(1, `diff -r /run/files /mnt/${name} >&2`));
        expect(await on(2, `cd ${path}; stat -c %h second third`)).toBe('3\n3\n');
        await on(1, `umount /mnt/${name}; gluster --mode=script volume stop ${name}`);
      });
    });
  });
}
