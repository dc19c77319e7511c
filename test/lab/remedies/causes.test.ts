// Findings name what is really on a brick, and their advice works through to a client.
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { makeVolume, type Shape } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { followRemedy, readHealth } from '../machinery/operator/follow-remedy.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, planLimitMs, startMortarLab, untilReported } from '../mortar.ts';
import { hasNoRunningPlan, killBrick, onEach } from './trouble.ts';

const fill = (name: string) =>
  `cd /mnt/${name}; mkdir -p a/b; for n in $(seq 9); do seq $n 9999 >a/b/$n; done; ln a/b/1 link; md5sum link a/b/* >~/${name}`;
const inNewMount = (name: string, script: string) =>
  `m=$(mktemp -d); mount -t glusterfs $(hostname):/${name} $m; (cd $m; ${script}); umount -l $m`;

for (const distribution of triedDistributions()) {
  describeLab(`bricks without metadata on ${distribution}`, () => {
    let mortar: MortarLab;
    const sh = (script: string, server = 1) => mortar.lab.server(server).sh(script);
    beforeAll(async () => {
      mortar = await startMortarLab({ name: `causes-${distribution}`, distribution, servers: 3 });
    });
    afterAll(() => mortar?.stop());

    async function create(name: string, shape: Shape): Promise<void> {
      await makeVolume(mortar.lab.servers, { name, shape, slot: '/bricks/b1' });
      await sh(`${fill(name)}; cd; umount /mnt/${name}`);
      await untilReported(mortar, name, 3);
    }

    /** No other finding may call the brick empty or its disk unmounted. */
    async function untilNamed(spec: string, words: RegExp): Promise<readonly string[]> {
      const lines = await mortar.until(`the finding about ${spec}`, async () => {
        const found = (await readHealth(mortar)).findings.get(`brick-metadata-missing ${spec}`);
        return found !== undefined && words.test(`${found}`) && found;
      });
      expect(JSON.stringify(await mortar.get('/v1/findings'))).not.toMatch(/disk-replaced|brick-unmounted/);
      return lines;
    }

    test.for([
      ['copies', 'replica 3'],
      ['parts', 'disperse 2+1'],
    ] as const)(
      '%s (%s) returns after .glusterfs was deleted everywhere',
      { timeout: planLimitMs },
      async ([name, shape]) => {
        await create(name, shape);
        const { servers } = mortar.lab;
        // The agents would write their first stamps into the directory that is being deleted.
        const stamp = `/bricks/b1/${name}-1/.glusterfs/mortar/stamp`;
        await onEach(servers, `until getfattr -n trusted.mortar.generation ${stamp}; do sleep 0.2; done`);
        await Promise.all(servers.map((server) => killBrick(server, name)));
        await onEach(servers, `rm -rf /bricks/b1/${name}-1/.glusterfs`);
        const specs = servers.map((server) => `${server.name}:/bricks/b1/${name}-1`);
        const remedies = await Promise.all(specs.map((spec) => untilNamed(spec, /mkdir -p/)));
        for (const [at, lines] of remedies.entries()) await followRemedy(mortar, specs[at] ?? '', lines);
        await expectIntact(() =>
          sh(inNewMount(name, `ls -lR; md5sum -c ~/${name}; echo more >>a/b/9; mv a/b c; touch c/new`)),
        );
        const unlinked = `find /bricks/b1/${name}-1 -name .glusterfs -prune -o -type f -links 1 -print`;
        expect((await onEach(servers, unlinked)).join('')).toBe('');
        await mortar.until('the end of the findings', async () =>
          (await readHealth(mortar)).firstLine.startsWith('OK '),
        );
      },
    );

    test('a brick that was copied without its attributes is replaced', { timeout: planLimitMs }, async () => {
      await create('moved', 'replica 3');
      await killBrick(mortar.lab.server(2), 'moved');
      await sh('cd /bricks/b1; cp -r moved-1 copy; rm -r moved-1; mv copy moved-1', 2);
      const spec = 'gluster2:/bricks/b1/moved-1';
      await followRemedy(mortar, spec, await untilNamed(spec, /replace-brick/));
      await mortar.until('the end of the replacement', () => hasNoRunningPlan(mortar), planLimitMs);
      await killBrick(mortar.lab.server(3), 'moved');
      await expectIntact(() => sh(inNewMount('moved', 'md5sum -c ~/moved')));
    });
  });

  describeLab(`the group virt on two servers with ${distribution}`, () => {
    test('is warned of, and the commands in the guide bring a client back', { timeout: planLimitMs }, async ({
      onTestFinished,
    }) => {
      const mortar = await startMortarLab({ name: `virt-${distribution}`, distribution, servers: 2 });
      onTestFinished(() => mortar.stop(), 120_000);
      const [first, second] = [mortar.lab.server(1), mortar.lab.server(2)];
      await makeVolume([first, second], { name: 'films', shape: 'replica 2', slot: '/bricks/b1' });
      await first.sh(`gluster volume set films group virt; ${fill('films')}; cp ~/films .`);
      await mortar.until('the warning', async () =>
        (await readHealth(mortar)).findings.has('quorum-fragile films'),
      );
      await first.powerCut();
      await mortar.until(
        'the loss of the quorum',
        async () => (await second.run(['pgrep', '-x', 'glusterfsd'])).code === 1,
        120_000,
      );
      const guide = readFileSync('packaging/documentation/guide/servers.md', 'utf8');
      await second.sh(
        guide.match(/^ +gluster volume set films cluster\.\S*quorum-type .*/gm)?.join('\n') ?? 'false',
      );
      await mortar.until('a client', () => second.sh(inNewMount('films', 'md5sum -c films; touch new')));
    });
  });
}
