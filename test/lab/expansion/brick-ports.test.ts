// An expansion on a server without a free port would fail there, after the other servers have stored it.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeLab } from '../machinery/describe-lab.ts';
import { followRemedy, readHealth } from '../machinery/operator/follow-remedy.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { carryOut, type MortarLab, startMortarLab, untilReported } from '../mortar.ts';

const limitTo = (port: number) => `sed -i 's/max-port .*/max-port ${port}/' /etc/glusterfs/glusterd.vol`;

for (const distribution of triedDistributions()) {
  describeLab(`a narrow range of brick ports on ${distribution}`, () => {
    let mortar: MortarLab;
    beforeAll(async () => {
      mortar = await startMortarLab({ name: `ports-${distribution}`, distribution, servers: 1 });
    });
    afterAll(() => mortar?.stop());

    test('holds back an expansion until the remedy of its finding is followed', async () => {
      const server = mortar.lab.server(1);
      const finding = async () => (await readHealth(mortar)).findings.get('no-free-port gluster1') ?? null;
      await server.sh(`${limitTo(49_152)}; systemctl restart glusterd
        gluster volume create films gluster1:/bricks/b1/films-1; gluster volume start films`);
      await untilReported(mortar, 'films', 1);
      const lines = await mortar.until('the finding', finding);
      await mortar.until('the refusal', async () => {
        const { body } = await mortar.send('POST', '/v1/volumes/films/plans', { goal: 'grow' });
        return JSON.stringify(body).includes('gluster1 has no free port');
      });

      await server.sh(limitTo(49_200));
      await followRemedy(mortar, 'gluster1', lines);
      await carryOut(mortar, '/v1/volumes/films/plans', { goal: 'grow' });
      expect(await finding()).toBeNull();
    });
  });
}
