// The disk of one glusterd fills up during an expansion, so only its peers save the new bricks. A directory with the name of a temporary
// file makes the same write fail, without the warning that would hold the plan back.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { whileWriting } from '../machinery/clients/while-writing.ts';
import { makeVolume, mountCommand, spaceOf } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { readHealth } from '../machinery/operator/follow-remedy.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab, startPlan, untilReported } from '../mortar.ts';
import { runRepair } from '../remedies/run-repair.ts';
import { store } from '../remedies/trouble.ts';

for (const distribution of triedDistributions()) {
  describeLab(`bricks that one server could not save, on ${distribution}`, () => {
    let mortar: MortarLab;
    beforeAll(async () => {
      mortar = await startMortarLab({ name: `unsaved-${distribution}`, distribution, servers: 3 });
    });
    afterAll(() => mortar?.stop());

    test.for([
      ['films', 'info'],
      ['music', 'trusted-music.tcp-fuse.vol'],
    ] as const)(
      '%s is repaired and expanded after a failed write of %s',
      { timeout: 600_000 },
      async ([volume, file]) => {
        const [client, patient] = [mortar.lab.server(1), mortar.lab.server(2)];
        const [mount, obstacle] = [`/mnt/${volume}`, `${store}/vols/${volume}/${file}.tmp`];
        await makeVolume(mortar.lab.servers, { name: volume, shape: 'replica 3', slot: '/bricks/b1' });
        await client.sh(`echo kept >${mount}/file`);
        const { sizeBytes } = await spaceOf(client, mount);
        await untilReported(mortar, volume, 3);

        await patient.sh(`mkdir ${obstacle}`);
        const id = await startPlan(mortar, `/v1/volumes/${volume}/plans`, { goal: 'grow' });
        const isFound = async () => (await readHealth(mortar)).findings.has(`volume-diverged ${volume}`);
        await mortar.until('the finding', isFound, 300_000);
        await patient.sh(`rmdir ${obstacle}`);
        await whileWriting(client, mount, () => runRepair(mortar, ['volume-diverged', volume]));

        const plan = () => mortar.get(`/v1/plans/${id}`);
        await mortar.until('the plan', async () => (await plan()).status !== 'running');
        expect(await plan()).toMatchObject({ status: 'done' });
        await patient.sh(`mkdir -p ${mount}-new; ${mountCommand(patient, volume, `${mount}-new`)}`);
        await expectIntact(async () => expect(await patient.sh(`cat ${mount}-new/file`)).toBe('kept\n'));
        expect((await spaceOf(patient, `${mount}-new`)).sizeBytes / sizeBytes).toBeCloseTo(2);
      },
    );
  });
}
