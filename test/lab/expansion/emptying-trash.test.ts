// A large trash takes minutes to empty. An expansion interrupts that, and the emptying continues afterwards.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { makeVolume, mountCommand } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { typeMortar } from '../machinery/operator/terminal.ts';
import { carryOut, type MortarLab, startMortarLab, untilReported } from '../mortar.ts';
import { expectDone, startRepair } from '../remedies/run-repair.ts';

const files = 30_000;

describeLab('a trash that is being emptied', () => {
  let mortar: MortarLab;

  beforeAll(async () => {
    mortar = await startMortarLab({ name: 'trash', servers: 1 });
  });
  afterAll(() => mortar?.stop());

  test('delays no expansion', async () => {
    const server = mortar.lab.server(1);
    await makeVolume([server], { name: 'films', shape: 'distribute', slot: '/bricks/b1' });
    await server.sh(`gluster --mode=script volume set films features.trash on; seq 9999 >/mnt/films/kept
      until cd /bricks/b1/films*/.trashcan; do sleep 0.2; done; seq -f %g_2027-01-05-112820 ${files} | xargs touch`);
    const left = async () => Number(await server.sh('ls -U /bricks/b1/films*/.trashcan | wc -l'));
    await untilReported(mortar, 'films', 1);
    await typeMortar(mortar, 'volume usage films --refresh');
    const { id } = await startRepair(mortar, ['trash-kept', 'films']);
    await mortar.until('the first deletions', async () => (await left()) < files);

    await carryOut(mortar, '/v1/volumes/films/plans', { goal: 'grow' });
    expect(await left()).toBeGreaterThan(0);

    await expectDone(mortar, id);
    expect(await left()).toBe(0);
    await server.sh(`mkdir /mnt/new; ${mountCommand(server, 'films', '/mnt/new')}`);
    await expectIntact(() => server.sh('seq 9999 | cmp - /mnt/new/kept'));
  }, 400_000);
});
