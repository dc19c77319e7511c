// After an add-brick, all clients connect again. With an expired certificate, an expansion would take a working volume offline.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { eagerPolicy } from '../machinery/cluster/eager-policy.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, planLimitMs, startMortarLab, startPlan, untilReported } from '../mortar.ts';

for (const distribution of triedDistributions()) {
  describeLab(`a volume with restricted access on ${distribution}`, () => {
    const directory = distribution === 'bookworm' ? '/usr/lib/ssl' : '/etc/ssl';
    // The agent may read the files at any time, so they are replaced whole.
    const renew = (days: number) => `cd ${directory}
      openssl x509 -new -key glusterfs.key -subj /CN=gluster1 -days ${days} | tee new.ca >new.pem
      mv new.pem glusterfs.pem; mv new.ca glusterfs.ca`;
    let mortar: MortarLab;

    beforeAll(async () => {
      mortar = await startMortarLab({ name: `tls-${distribution}`, distribution, servers: 3 });
    });
    afterAll(() => mortar?.stop());

    test('is expanded only after its certificate is renewed', async () => {
      const server = mortar.lab.server(1);
      const findings = async () => (await mortar.get('/v1/findings?code=tls-unusable')).items;
      await server.sh(`openssl genrsa -out ${directory}/glusterfs.key 2048; ${renew(365)}
        gluster volume create films gluster1:/bricks/b1/films-1
        gluster volume set films client.ssl on server.ssl on; gluster volume start films
        mkdir /mnt/films; mount -t glusterfs localhost:/films /mnt/films; mkdir /mnt/films/d
        ${renew(0)}`);
      await untilReported(mortar, 'films', 1);
      const expired = `to films on gluster1 fail: ${directory}/glusterfs.pem expired at`;
      await mortar.until(expired, async () => (await findings())[0]?.sentence.includes(expired) === true);

      await server.sh(
        'fallocate -l $(($(df -B1 --output=avail /bricks/b1 | tail -n 1) * 6 / 10)) /bricks/b1/filler',
      );
      await mortar.send('PUT', '/v1/volumes/films/policy', eagerPolicy(2));
      await mortar.until('the expansion to be held back', async () =>
        (await mortar.get('/v1/volumes/films')).decision.sentence.includes(
          'cannot be changed now: new TLS connections',
        ),
      );
      await server.sh(`cd /mnt/films/d; seq 1000 >before
        systemd-run --unit holder --remain-after-exit sh -ec 'cd /mnt/films/d; exec 3>tmp 4<tmp; rm tmp
          until [ -e after ]; do echo x >&3; sleep 0.1; done; grep -q x <&4; touch /run/kept'
        ${renew(365)}`);

      const isDone = async () => (await mortar.get('/v1/plans?status=done')).items[0] ?? null;
      const { id } = await mortar.until('the expansion', isDone, planLimitMs);
      expect(JSON.stringify(await mortar.get(`/v1/plans/${id}`))).toContain('clients were held');
      await server.sh('cd /mnt/films/d; cp before after');
      await expectIntact(() =>
        server.sh(
          'seq 1000 | cmp - /mnt/films/d/after; timeout 10 sh -c "until [ -e /run/kept ]; do sleep 0.1; done"',
        ),
      );
      await server.sh('rm /bricks/b1/filler');
      expect(await findings()).toEqual([]);
    });

    test('keeps its bricks while they refuse new clients', async () => {
      const server = mortar.lab.server(1);
      await server.sh(`gluster volume create music gluster1:/bricks/b2/music-1
        gluster volume set music auth.reject '*'; gluster volume start music`);
      await untilReported(mortar, 'music', 1);
      const id = await startPlan(mortar, '/v1/volumes/music/plans', { goal: 'grow' });
      const plan = () => mortar.get(`/v1/plans/${id}`);
      await mortar.until('the refusal', async () =>
        JSON.stringify(await plan()).includes('a trial mount of music'),
      );
      expect(await server.sh('gluster volume info music')).toContain('Number of Bricks: 1\n');

      await server.sh('gluster volume set music auth.reject 192.0.2.1');
      await mortar.until('the expansion', async () => (await plan()).status === 'done', planLimitMs);
    });

    test('has a brick replaced only while its servers trust each other, and the quota daemons run afterwards', async () => {
      const [one, two] = [mortar.lab.server(1), mortar.lab.server(2)];
      const files = await one.sh(`cd ${directory}; tar c glusterfs.* | base64`);
      const install = `echo '${files}' | base64 -d | tar x -C ${directory}`;
      for (const server of mortar.lab.servers.slice(1)) await server.sh(install);
      const path = '/bricks/b1/books-1';
      await one.sh(`gluster volume create books replica 3 gluster1:${path} gluster2:${path} gluster3:${path}
        gluster volume set books client.ssl on server.ssl on; gluster volume start books
        mkdir /mnt/books; mount -t glusterfs localhost:/books /mnt/books; seq 1000 >/mnt/books/a
        gluster volume quota music enable`);
      await untilReported(mortar, 'books', 3);
      await two.sh(renew(100));
      const id = await startPlan(mortar, '/v1/volumes/books/plans', {
        goal: 'replace-brick',
        brick: { host: 'gluster3', path },
      });
      const plan = () => mortar.get(`/v1/plans/${id}`);
      await mortar.until('the refusal', async () =>
        JSON.stringify(await plan()).includes(`no connection to gluster2:${path}`),
      );
      expect(await one.sh('gluster volume info books')).toContain(`gluster3:${path}`);

      await two.sh(install);
      await mortar.until('the replacement', async () => (await plan()).status === 'done', planLimitMs);
      expect(
        (await one.sh('gluster volume status music quotad')).match(/^Quota Daemon .* Y /gm),
      ).toHaveLength(3);
    });
  });
}
