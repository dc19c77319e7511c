// A maintenance or a replacement that would cost a lock its quorum waits, and names the holder.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { makeVolume } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import {
  carryOut,
  type MortarLab,
  planLimitMs,
  startMortarLab,
  startPlan,
  untilReported,
} from '../mortar.ts';
import { killBrick } from '../remedies/trouble.ts';

const volumes = [
  { name: 'copies', shape: 'replica 3', slot: '/bricks/b1' },
  { name: 'parts', shape: 'disperse 2+1', slot: '/bricks/b1' },
] as const;

for (const distribution of triedDistributions()) {
  describeLab(`locks on ${distribution}`, () => {
    let mortar: MortarLab;
    const sh = (script: string) => mortar.lab.server(1).sh(script);
    const lock = (name: string) =>
      sh(
        `systemctl stop lock-${name} || true; systemd-run --quiet --unit lock-${name} flock /mnt/${name}/db sleep 3000`,
      );
    const untilMaintenance = (what: string, isReached: (text: string) => boolean) =>
      mortar.until(
        what,
        async () => isReached(JSON.stringify(await mortar.get('/v1/maintenance'))),
        planLimitMs,
      );
    const holderIn = (name: string) =>
      new RegExp(`locks in ${name} would lose [^"]*/db by process \\d+ on gluster1`);

    beforeAll(async () => {
      mortar = await startMortarLab({ name: `locks-${distribution}`, distribution, servers: 3 });
      for (const volume of volumes) {
        await makeVolume(mortar.lab.servers, volume);
        await lock(volume.name);
        await untilReported(mortar, volume.name, 3);
      }
    });
    afterAll(() => mortar?.stop());

    test('the first server need not wait', { timeout: 2 * planLimitMs }, async () => {
      await mortar.send('POST', '/v1/maintenance', { servers: ['gluster3'] });
      await untilMaintenance('the permission', (text) => text.includes('"phase":"ready"'));
      for (const { name } of volumes) {
        await killBrick(mortar.lab.server(3), name);
        await sh(`gluster volume start ${name} force`);
      }
      await mortar.send('DELETE', '/v1/maintenance', {});
    });

    test('the second waits until the program is restarted, or the loss is accepted', {
      timeout: 2 * planLimitMs,
    }, async () => {
      await mortar.send('POST', '/v1/maintenance', { servers: ['gluster2'] });
      await untilMaintenance('both holders', (text) =>
        volumes.every(({ name }) => holderIn(name).test(text)),
      );
      // By then, the client has connected to the restarted bricks.
      await untilMaintenance(
        'no other obstacle',
        (text) => JSON.parse(text).maintenance.reasons.length === 2,
      );
      await lock('parts');
      await untilMaintenance(
        'one holder',
        (text) => holderIn('copies').test(text) && !/parts/.test(JSON.parse(text).maintenance.reasons.join()),
      );
      await mortar.send('POST', '/v1/maintenance', { servers: ['gluster2'], allowLockLoss: true });
      await untilMaintenance('the permission', (text) => text.includes('"phase":"ready"'));
      await mortar.send('DELETE', '/v1/maintenance', {});
    });

    test('a replacement waits until a plan names the risk', { timeout: 2 * planLimitMs }, async () => {
      await mortar.lab.server(1).sh('systemctl restart mortar-privileged');
      const request = { goal: 'replace-brick', brick: { host: 'gluster2', path: '/bricks/b1/copies-1' } };
      const isUnlisted = async () =>
        !JSON.stringify(await mortar.send('POST', '/v1/volumes/copies/plans', request)).includes(
          'locks-lost',
        );
      await mortar.until('a preview without the risk', isUnlisted);
      const first = await startPlan(mortar, '/v1/volumes/copies/plans', request);
      await mortar.until(
        'the holder',
        async () => holderIn('copies').test(JSON.stringify((await mortar.get(`/v1/plans/${first}`)).steps)),
        planLimitMs,
      );
      expect(await sh('gluster volume info copies')).toContain('gluster2:/bricks/b1/copies-1');
      await mortar.send('POST', `/v1/plans/${first}/cancel`, {});
      const { risks } = await carryOut(mortar, '/v1/volumes/copies/plans', request);
      expect(JSON.stringify(risks)).toMatch(holderIn('copies'));
    });
  });
}
