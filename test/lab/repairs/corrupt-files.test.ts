// The scrubber of GlusterFS finds a corrupt copy. Mortar must report it and keep the good ones, and the guide must repair it.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { makeVolume } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { codeUnder } from '../machinery/operator/read-guide.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';

const path = '/bricks/b1/films-1';
const file = '2026/harbour.mkv';

for (const distribution of triedDistributions()) {
  describeLab(`corrupt files on ${distribution}`, () => {
    let mortar: MortarLab;
    const findings = async () => (await mortar.get('/v1/findings?code=files-corrupt')).items;

    beforeAll(async () => {
      mortar = await startMortarLab({ name: `rot-${distribution}`, distribution, servers: 3 });
    });
    afterAll(() => mortar?.stop());

    test('are reported until they are repaired', async () => {
      const [one, two] = [mortar.lab.server(1), mortar.lab.server(2)];
      await makeVolume(mortar.lab.servers, { name: 'films', shape: 'replica 3', slot: '/bricks/b1' });
      await one.sh(`gluster volume bitrot films enable; gluster volume bitrot films signing-time 1
        gluster volume bitrot films scrub-throttle aggressive; mkdir /mnt/films/2026`);
      await mortar.until('the file to have a checksum', async () => {
        await one.sh(`rm -f /mnt/films/${file}; seq 10000 >/mnt/films/${file}; sleep 8`);
        return two.sh(`getfattr -n trusted.bit-rot.signature ${path}/${file}`);
      });
      expect(await findings()).toEqual([]);
      await two.sh(`printf XX | dd of=${path}/${file} conv=notrunc,fsync`);
      await mortar.until('the scrubber to find it', async () => {
        await one.sh('gluster volume bitrot films scrub ondemand; sleep 5');
        return (await one.sh(codeUnder('recovery.md', 'List the files'))).includes(file);
      });

      await mortar.until('the finding', async () => (await findings()).length > 0);
      expect(await findings()).toMatchObject([{ subject: `gluster2:${path}`, severity: 'critical' }]);
      const wanted = { goal: 'replace-brick', brick: { host: 'gluster3', path } };
      const { body } = await mortar.send('POST', '/v1/volumes/films/plans', wanted);
      expect(JSON.stringify(body)).toContain(`files on gluster2:${path} are corrupt`);

      await one.sh(codeUnder('recovery.md', 'Repair a file'));
      await expectIntact(() => two.sh(`seq 10000 | cmp - ${path}/${file}`));
      await mortar.until('the finding to end', async () => (await findings()).length === 0);
    });
  });
}
