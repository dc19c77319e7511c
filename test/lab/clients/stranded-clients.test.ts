// A client stays connected to the glusterd of a server that was detached by hand. It would miss the next expansion, and then lose writes without an error.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { eagerPolicy } from '../machinery/cluster/eager-policy.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, planLimitMs, startMortarLab, untilReported } from '../mortar.ts';

const unwatched = '/run/gluster/films';
const mount = (from: string, at: string) => `mkdir -p ${at}; mount -t glusterfs ${from}:/films ${at}`;
const append = (at: string) => `for i in $(seq 20); do echo line >>${at}/d/$i; done`;

for (const distribution of triedDistributions()) {
  describeLab(`the clients of a detached server on ${distribution}`, () => {
    let mortar: MortarLab;
    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `stranded-${distribution}`,
        distribution,
        servers: 4,
        clients: 1,
      });
    });
    afterAll(() => mortar?.stop());

    test('hold back an automatic expansion until they use another glusterd, and lose no write', async () => {
      const [one, detached, client] = [mortar.lab.server(1), mortar.lab.server(3), mortar.lab.server(4)];
      const findings = async () => (await mortar.get('/v1/findings?code=client-stranded')).items;
      await one.sh(`gluster volume create films gluster1:/bricks/b1/films gluster2:/bricks/b1/films; gluster volume start films
        ${mount('localhost', '/mnt/local')}; ${mount('gluster3', '/mnt/films')}; mkdir /mnt/films/d`);
      // The agent ignores this path, so only the servers see that the client is stranded.
      await client.sh(mount('gluster3', unwatched));
      await untilReported(mortar, 'films', 2);
      await one.sh('gluster --mode=script peer detach gluster3');
      await mortar.send('DELETE', '/v1/servers/gluster3', {});
      const clients = 'gluster1:/mnt/films and gluster4 are not connected to any glusterd';
      await mortar.until(
        clients,
        async () => (await findings())[0]?.sentence.startsWith(clients) === true,
        90_000,
      );

      for (const server of mortar.lab.servers.slice(0, 2))
        await server.sh(
          'fallocate -l $(($(df -B1 --output=avail /bricks/b1 | tail -n 1) * 6 / 10)) /bricks/b1/filler',
        );
      await mortar.send('PUT', '/v1/volumes/films/policy', eagerPolicy(3));
      await mortar.until('the expansion to be held back', async () =>
        (await mortar.get('/v1/volumes/films')).decision.sentence.includes(
          `cannot be changed now: ${clients}`,
        ),
      );

      await detached.sh('systemctl disable --now glusterd');
      await mortar.until(
        'the expansion',
        async () => (await mortar.get('/v1/plans?status=done')).items.length > 0,
        planLimitMs,
      );
      await one.sh(`${append('/mnt/local')}; ${append('/mnt/films')}`);
      await client.sh(append(unwatched));
      await expectIntact(async () =>
        expect(
          await one.sh(`${mount('localhost', '/mnt/new')}; for i in $(seq 20); do cat /mnt/new/d/$i; done`),
        ).toBe('line\n'.repeat(60)),
      );
      expect(await findings()).toEqual([]);
    });
  });
}
