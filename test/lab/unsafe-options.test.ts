// Each option that would damage files prevents its change, until the command in the refusal has run.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeLab } from './describe-lab.ts';
import { carryOut, type MortarLab, startMortarLab, untilReported } from './mortar.ts';
import { triedDistributions } from './tried-distributions.ts';

const plans = '/v1/volumes/films/plans';
const mounted = (script: string) =>
  `mount -t glusterfs gluster1:films /mnt; (cd /mnt; ${script}); umount /mnt`;

for (const distribution of triedDistributions()) {
  describeLab(`unsafe options on ${distribution}`, () => {
    let mortar: MortarLab;
    beforeAll(async () => {
      mortar = await startMortarLab({ name: `options-${distribution}`, distribution, servers: 1 });
    });
    afterAll(() => mortar?.stop());

    async function setAndFollowRefusal(option: string, value: string, request: object): Promise<void> {
      await mortar.lab.server(1).sh(`gluster volume set films ${option} ${value}`);
      const command = `gluster volume reset films ${option}`;
      await mortar.until(`the refusal because of ${option}`, async () =>
        JSON.stringify(await mortar.send('POST', plans, request)).includes(command),
      );
      const { body } = await mortar.send('POST', plans, { ...request, propose: true });
      expect(body.proposed ?? null).toBeNull();
      await mortar.lab.server(1).sh(command);
    }

    test('all files survive an expansion and a removal', async () => {
      const server = mortar.lab.server(1);
      await server.sh(`gluster volume create films gluster1:/bricks/b1/films; gluster volume start films
        ${mounted('for i in $(seq 20); do seq $i 3000 >file-$i; done; md5sum file-* >~/sums')}`);
      await untilReported(mortar, 'films', 1);

      await setAndFollowRefusal('storage.force-create-mode', '0660', { goal: 'grow' });
      await carryOut(mortar, plans, { goal: 'grow' });
      await server.sh(mounted('md5sum -c ~/sums'));

      const shrink = { goal: 'shrink', subvolume: 0 };
      for (const option of ['cluster.lock-migration', 'cluster.force-migration', 'network.compression'])
        await setAndFollowRefusal(option, 'on', shrink);
      await carryOut(mortar, plans, shrink);
      expect(await server.sh(mounted('md5sum -c ~/sums | grep -c OK'))).toBe('20\n');
    });
  });
}
