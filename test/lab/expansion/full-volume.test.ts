// The first expansion must protect the directories of a volume even if its bricks refuse the writes of clients.

import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { eagerPolicy } from '../machinery/cluster/eager-policy.ts';
import { makeVolume } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, planLimitMs, startMortarLab, untilReported } from '../mortar.ts';

for (const distribution of triedDistributions()) {
  describeLab(`a full and read-only volume on ${distribution}`, () => {
    let mortar: MortarLab;

    beforeAll(async () => {
      mortar = await startMortarLab({ name: `full-${distribution}`, distribution, servers: 1 });
    });
    afterAll(() => mortar?.stop());

    test('has its directories protected in its first expansion', async () => {
      const server = mortar.lab.server(1);
      await makeVolume([server], { name: 'films', shape: 'distribute', slot: '/bricks/b1' });
      await server.sh('cd /mnt/films; seq 40 | xargs mkdir; chmod 1777 .; setfattr -n user.kept -v yes .');
      await server.fillFilesystem('/bricks/b1', 1024 ** 2);
      await server.sh(`while setfattr -n user.probe /mnt/films/1; do sleep 0.5; done
        gluster volume set films features.read-only on`);
      await untilReported(mortar, 'films', 1);
      // A fix-layout would add the marks too.
      await mortar.send('PUT', '/v1/volumes/films/policy', { ...eagerPolicy(2), rebalance: 'none' });
      const isDone = async () => (await mortar.get('/v1/plans?status=done')).items[0] ?? null;
      const { id } = await mortar.until('the expansion', isDone, planLimitMs);
      expect(JSON.stringify(await mortar.get(`/v1/plans/${id}`))).toContain('clients were held');
      const marks = await server.sh('getfattr -n trusted.glusterfs.dht.mds /bricks/b2/films-2/*');
      expect(marks.match(/dht\.mds/g)).toHaveLength(40);
      await expectIntact(async () =>
        expect(
          await server.sh('cd /bricks/b2/films-2; stat -c %a .; getfattr --only-values -n user.kept .'),
        ).toBe('1777\nyes'),
      );
    });
  });
}
