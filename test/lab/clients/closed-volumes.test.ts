// Law 20 on real servers, without a declaration: only named hosts can mount a volume, whatever happens to its servers.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { whileWriting } from '../machinery/clients/while-writing.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import type { Server } from '../machinery/servers/server.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { carryOut, type MortarLab, startMortarLab, untilReported } from '../mortar.ts';

for (const distribution of triedDistributions()) {
  describeLab(`closed volumes on ${distribution}`, () => {
    let mortar: MortarLab;
    let first: Server;
    let web: Server;
    let stranger: Server;
    beforeAll(async () => {
      mortar = await startMortarLab({
        ...{ name: `closed-${distribution}`, distribution, servers: 7, clients: 2 },
        ...{
          diskSizeBytes: 512 * 1024 ** 2,
          slots: ['/bricks/b1', '/bricks/b2', '/bricks/b3', '/bricks/b4'],
        },
      });
      [first, web, stranger] = [mortar.lab.server(1), mortar.lab.server(6), mortar.lab.server(7)];
      await first.sh('for n in 4 5; do gluster --mode=script peer detach gluster$n; done');
    });
    afterAll(() => mortar?.stop());

    const run = (line: string) => runMortar(line.split(' '), { url: mortar.url });
    /** Changes are refused while the reports lag behind the last one. */
    const succeed = (line: string) =>
      mortar.until(line, async () => {
        const { code, stdout, stderr } = await run(line);
        if (code !== 0) throw new Error(stdout + stderr);
        return stdout + stderr;
      });
    const mount = (source: string, at: string) =>
      `mkdir -p ${at}; mount -t glusterfs gluster1:/${source} ${at}; mountpoint -q ${at}`;
    const canMount = async (host: Server, source: string) =>
      (await host.run(['sh', '-c', `${mount(source, '/mnt/try')} && ls /mnt/try && umount /mnt/try`]))
        .code === 0;
    const allowed = async () => (await mortar.get('/v1/volumes/films')).options['auth.allow'] as string;
    const brickOn = async (host: string) => {
      const { items } = await mortar.get('/v1/bricks?volume=films');
      return { host, path: items.find((brick: { host: string }) => brick.host === host).path };
    };

    test('a new volume refuses other hosts, and shows the command that admits them', async () => {
      expect(await succeed('volume create films')).toContain(
        'only the servers may mount films; to admit another host: mortar volume allow films ADDRESS',
      );
      expect(await canMount(mortar.lab.server(2), 'films')).toBe(true);
      expect(await canMount(stranger, 'films')).toBe(false);
      const command = await mortar.until('the refusal to be shown', async () => {
        const { stdout } = await run('volumes films');
        return /gluster7 at .*; to admit it: mortar (.*)/.exec(stdout)?.[1] ?? null;
      });
      await succeed(command);
      await stranger.sh(`${mount('films', '/mnt/films')}; echo hello >/mnt/films/hello`);
      expect((await mortar.get('/v1/volumes/films')).refusedHosts).toEqual([]);
    });

    test('a script removes a connected client only with --yes', async () => {
      const remove = `volume allow films --remove ${stranger.address}`;
      await stranger.sh('umount /mnt/films');
      await mortar.until('the client to be gone', async () => {
        const { code, stdout } = await run(`${remove} --dry-run`);
        return code === 0 && !stdout.includes('cut off');
      });
      // No periodic report comes between the mount and the command.
      await stranger.sh(mount('films', '/mnt/films'));
      expect(await run(remove)).toMatchObject({ code: 1, stderr: expect.stringContaining('--yes') });
      expect(await stranger.sh('cat /mnt/films/hello')).toBe('hello\n');
      await succeed(`${remove} --yes`);
      await mortar.until(
        'the mount to end',
        async () => !(await stranger.sh('cat /proc/mounts')).includes('/mnt/films'),
      );
      expect(await canMount(stranger, 'films')).toBe(false);
    });

    test('a share keeps its writer, and no other host gets in, while servers come and go', async () => {
      expect(
        await succeed(`share create photos --volume films --size 200MiB --allow ${web.address}`),
      ).toContain('other access: only the servers may mount films');
      await web.sh(mount('films/shares/photos', '/mnt/photos'));
      expect(await canMount(web, 'films')).toBe(false);
      const tries = ['films', 'films/shares/photos'].map(
        (source) => `${mount(source, '/mnt/try')} && echo in || echo out; umount /mnt/try`,
      );
      // A refused mount may fail or succeed, and neither may end the loop.
      const trying = stranger.sh(
        `set +e; until [ -e /var/tmp/stop ]; do ${tries.join('; ')}; sleep 2; done 2>/dev/null; echo stopped`,
        { timeoutMs: 900_000 },
      );
      await whileWriting(web, '/mnt/photos', async () => {
        await carryOut(mortar, '/v1/volumes/films/plans', { goal: 'grow' });
        await first.sh('gluster peer probe gluster4');
        const replacement = {
          goal: 'replace-brick',
          brick: await brickOn('gluster3'),
          onto: { server: 'gluster4' },
        };
        await carryOut(mortar, '/v1/volumes/films/plans', replacement);
        await carryOut(mortar, '/v1/servers/gluster3/plans', { goal: 'retire' });
        await mortar.until('gluster3 to leave the list', async () => !(await allowed()).includes('gluster3'));
      }).finally(() => stranger.sh('touch /var/tmp/stop'));
      const answers = (await trying).split('\n').filter((line) => /^(in|out|stopped)$/.test(line));
      expect([...new Set(answers)]).toEqual(['out', 'stopped']);
      expect(await canMount(mortar.lab.server(3), 'films')).toBe(false);
    });

    test('a new server takes over from a dead one, which agrees with its peers when it returns', async () => {
      const [dead, brick] = [mortar.lab.server(2), await brickOn('gluster2')];
      await dead.powerCut();
      await mortar.until('its peers to miss it', async () =>
        (await first.sh('gluster pool list')).includes('Disconnected'),
      );
      await first.sh('gluster peer probe gluster5');
      await carryOut(mortar, '/v1/volumes/films/plans', {
        goal: 'replace-brick',
        brick,
        onto: { server: 'gluster5' },
      });
      await dead.boot();
      await untilReported(mortar, 'films', 6);
      await mortar.until(
        'all servers to agree',
        async () => (await mortar.get('/v1/volumes/films')).isConsistent,
      );
      expect(await dead.sh('gluster volume get films auth.allow')).toContain('gluster5');
      expect(await first.sh('gluster peer status')).not.toContain('Rejected');
    });

    test('a hand-made volume stays open until the proposal with its clients is approved', async () => {
      await first.sh('command gluster volume create old gluster1:/bricks/b4/old; gluster volume start old');
      await web.sh(mount('old', '/mnt/old'));
      const proposal = async () => {
        const { items } = await mortar.get('/v1/plans?volume=old&status=proposed');
        return (
          items.find((plan: object) => JSON.stringify(plan).includes(`servers and ${web.address} may`)) ??
          null
        );
      };
      await mortar.until('a proposal with the client', proposal);
      expect((await run('findings volume-open')).stdout).toContain('any host can mount old');
      await web.sh('umount /mnt/old');
      await mortar.until(
        'the client to be gone',
        async () => (await mortar.get('/v1/volumes/old')).clients.length === 0,
      );
      expect(await mortar.get('/v1/volumes/old')).toMatchObject({ access: { hosts: ['*'] } });
      await succeed(`plan approve ${(await proposal()).id} --wait`);
      expect([await canMount(web, 'old'), await canMount(stranger, 'old')]).toEqual([true, false]);
      await succeed('volume allow old --all');
      expect(await canMount(stranger, 'old')).toBe(true);
      expect((await mortar.get('/v1/findings?code=volume-open')).items).toEqual([]);
    });

    test('a volume that nothing is connected to, not even a daemon, can be deleted', async () => {
      await succeed('volume delete old --confirm old');
      await mortar.until(
        'old to be gone',
        async () => !(await first.sh('gluster volume list')).includes('old'),
      );
    });
  });
}
