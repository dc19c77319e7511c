// A hold fails open: clients continue, and Mortar restores their permissions. What it cannot keep needs an approval, or is named.
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { expectEqualDirectories, startRestlessClients } from '../machinery/clients/restless-clients.ts';
import { eagerPolicy } from '../machinery/cluster/eager-policy.ts';
import { makeVolume, type Shape, shapes } from '../machinery/cluster/volume.ts';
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

const hook = '/var/lib/glusterd/hooks/1/add-brick/pre/S00-test.sh';
const killHelper = "systemctl kill --signal KILL 'mortar-hold-*'";
/** On the first server, which leads, or on another one: there, its new brick starts just before the clients switch. */
const untilSwitched = (volume: string) =>
  `until grep -qs ${volume}-2 /var/lib/glusterd/vols/${volume}/trusted-${volume}.tcp-fuse.vol; do sleep 0.02; done; sleep 0.4`;

for (const distribution of triedDistributions()) {
  describeLab(`failed holds on ${distribution}`, () => {
    let mortar: MortarLab;
    const sh = (script: string, server = 1) =>
      mortar.lab.server(server).sh(script, { timeoutMs: planLimitMs });
    const onAll = (script: string) => Promise.all([1, 2, 3].map((server) => sh(script, server)));
    beforeAll(async () => {
      mortar = await startMortarLab({ name: `failed-holds-${distribution}`, distribution, servers: 3 });
    });
    afterAll(() => mortar?.stop());

    async function remove(name: string): Promise<void> {
      await onAll(`rm -f ${hook}; systemctl stop 'stat-*'; umount -l /mnt/${name} || true`);
      await sh(
        `gluster --mode=script volume stop ${name} force; gluster --mode=script volume delete ${name}`,
      );
      await onAll('rm -rf /bricks/b?/*');
    }

    /** Its clients run on the second server and hold nameless files, but change no directories. */
    async function createVolume(name: string, shape: Shape) {
      await makeVolume(mortar.lab.servers, { name, shape, slot: '/bricks/b1' });
      await sh(
        `gluster volume set ${name} network.ping-timeout 5; mkdir -p /mnt/${name}/early/inner /mnt/${name}/gone`,
      );
      // After a pause, a dispersed volume refuses writes to a replaced file anyway.
      const clients = await startRestlessClients(
        name,
        [{ server: mortar.lab.server(2), isIdle: true }],
        shape !== 'disperse 2+1',
      );
      onTestFinished(() => clients.unmount().then(() => remove(name)), planLimitMs);
      await untilReported(mortar, name, shapes[shape].bricks);
      return clients;
    }

    /** Lookups from two hosts at once make GlusterFS damage the directories that it creates. */
    const provoke = (name: string) =>
      Promise.all(
        [2, 3].map((server) =>
          sh(
            `mkdir -p /mnt/${name}; mount -t glusterfs -o acl,attribute-timeout=0,entry-timeout=0 $(hostname):/${name} /mnt/${name}
            systemd-run --quiet --unit stat-${name} sh -c 'while sleep 0.2; do seq -f /mnt/${name}/${name}-0/a/%g 0 19 | xargs -n 5 -P 4 stat >/dev/null && touch /run/alive; done'`,
            server,
          ),
        ),
      );

    async function untilDone(id: string): Promise<string> {
      await mortar.until(
        'the end of the plan',
        async () => (await mortar.get(`/v1/plans/${id}`)).status === 'done',
        planLimitMs,
      );
      return JSON.stringify((await mortar.get(`/v1/plans/${id}`)).steps);
    }

    async function expectFilesKept(name: string, clients: Awaited<ReturnType<typeof createVolume>>) {
      const { errors, lost } = await clients.stop();
      // Only the replaced file that is open for writing needs a hold. If it is lost, it must be named.
      const findings = JSON.stringify(await mortar.get('/v1/findings?code=directories-unprotected'));
      const named = findings.includes(`/${name}-0/idle-3`) ? ['idle-3'] : [];
      await expectIntact(() => expect(named).toEqual(expect.arrayContaining(lost)));
      expect(errors.length, errors.join()).toBeLessThanOrEqual(20 * lost.length);
    }

    async function expectUnharmed(name: string, clients: Awaited<ReturnType<typeof createVolume>>) {
      await onAll("systemctl stop 'stat-*'");
      await expectFilesKept(name, clients);
      await expectIntact(async () => expect(await clients.findWrong()).toEqual([]));
      // The fix-layout of GlusterFS can begin before it has reached all bricks, and leaves heals then.
      const isHealed = async () =>
        !/entries: [1-9]/.test(
          await sh(`gluster volume heal ${name} || true; gluster volume heal ${name} info || true`),
        );
      await mortar.until('the heals', isHealed);
      await expectEqualDirectories(mortar.lab.servers, name);
    }

    test.each<[string, string, Shape, number[], string]>([
      ['the lock', 'lock', 'distribute', [1], "systemctl kill --signal KILL 'mortar-task-*'"],
      ['all helpers', 'helpers', 'replica 3', [1, 2, 3], killHelper],
      ['the helper of one replica', 'replica', 'replica 3', [3], killHelper],
      ['the helper of one fragment', 'fragment', 'disperse 2+1', [2], killHelper],
      ["the leader's helper, which hangs", 'hung', 'distribute', [1], killHelper.replace('KILL', 'STOP')],
      ["the leader's server", 'power', 'arbiter', [1], ':'],
    ])(
      'without %s, clients continue and lose nothing',
      { timeout: 2 * planLimitMs },
      async (_, name, shape, servers, kill) => {
        const clients = await createVolume(name, shape);
        await provoke(name);
        // These changes come after the last pass before the hold.
        await sh(
          `printf '#!/bin/sh\\ncd /mnt/${name}; mv early late; rmdir gone\\n' | install /dev/stdin ${hook}`,
        );
        const id = await startPlan(mortar, `/v1/volumes/${name}/plans`, { goal: 'grow' });
        await Promise.all(servers.map((server) => sh(`${untilSwitched(name)}; ${kill}`, server)));
        if (name === 'power') await mortar.lab.server(1).powerCut();
        await sh('rm -f /run/alive; timeout 60 sh -c "until [ -e /run/alive ]; do sleep 0.1; done"', 3);
        if (name === 'power') await mortar.lab.server(1).boot();
        expect(await untilDone(id)).toContain(`the permissions of ${name} were restored`);
        await expectUnharmed(name, clients);
        await expectIntact(async () =>
          expect(await sh(`cd /mnt/${name}; ls -d early gone late/* 2>&- || true`, 3)).toBe('late/inner\n'),
        );
        expect((await onAll("find /bricks -name '*.mortar-stage'")).join('')).toBe('');
      },
    );

    test('a lock that does not work needs an approval that names the harm', {
      timeout: 2 * planLimitMs,
    }, async () => {
      const clients = await createVolume('unheld', 'replica 3');
      await provoke('unheld');
      const library = '$(realpath /usr/lib/*/libgfapi.so.0)';
      await sh(`mount --bind /dev/null ${library}`);
      onTestFinished(async () => void (await sh(`umount ${library}`)));
      const first = await startPlan(mortar, '/v1/volumes/unheld/plans', { goal: 'grow' });
      await mortar.until('the reason', async () =>
        /the lock that holds clients does not work on gluster1.*request a new one/.test(
          JSON.stringify(await mortar.get(`/v1/plans/${first}`)),
        ),
      );
      expect(await sh('gluster volume info unheld')).toContain('Number of Bricks: 1 x');
      expect(await sh('ls -A /bricks/b2/unheld-2')).toBe('');
      await mortar.send('POST', `/v1/plans/${first}/cancel`, {});
      const { risks, steps } = await carryOut(mortar, '/v1/volumes/unheld/plans', { goal: 'grow' });
      expect(JSON.stringify(risks)).toContain('directories can have wrong permissions');
      expect(JSON.stringify(steps)).toContain('the permissions of unheld were restored');
      await expectUnharmed('unheld', clients);
    });

    test('a replaced file of a dispersed volume that is being written is left to an operator', {
      timeout: 2 * planLimitMs,
    }, async () => {
      await createVolume('written', 'disperse 2+1');
      await sh(`systemd-run --quiet --unit writer sh -ec 'cd /mnt/written; exec 3>log 4<log; touch new; mv new log; n=0
          until [ -e /run/written ]; do n=$((n + 1)); seq 300 >&3; sleep 0.02; done
          for _ in $(seq $n); do seq 300; done >/run/wanted; cat <&4 >/run/read'
        fallocate -l 600M /bricks/b1/filler`);
      await mortar.send('PUT', '/v1/volumes/written/policy', eagerPolicy(6));
      const proposal = await mortar.until(
        'a proposal that names the file',
        async () => {
          const [item] = (await mortar.get('/v1/plans?volume=written&status=proposed')).items;
          const plan = item && (await mortar.get(`/v1/plans/${item.id}`));
          return /programs still write to: \/log"/.test(JSON.stringify(plan?.risks ?? [])) ? plan : null;
        },
        planLimitMs,
      );
      expect(await sh('gluster volume info written')).toContain('Number of Bricks: 1 x');
      expect(proposal.status).toBe('proposed');
      await carryOut(mortar, '/v1/volumes/written/plans', { goal: 'grow' });
      // It is kept even so, because its client has unlocked it in the hold.
      await expectIntact(() =>
        sh(
          'sleep 5; touch /run/written; while systemctl is-active --quiet writer; do sleep 0.1; done; cmp /run/wanted /run/read',
        ),
      );
    });

    test('a slow rename that began before the switch is waited for', {
      timeout: 2 * planLimitMs,
    }, async () => {
      await sh(`gluster volume create slow gluster1:/bricks/b1/slow-1; gluster volume set slow debug.delay-gen posix
        gluster volume set slow delay-gen.enable rename delay-gen.delay-percentage 100 delay-gen.delay-duration 8000000
        gluster volume start slow; mkdir /mnt/slow; mount -t glusterfs gluster1:slow /mnt/slow; mkdir -p /mnt/slow/a/inner /mnt/slow/b
        printf '#!/bin/sh\\nsystemd-run mv /mnt/slow/a /mnt/slow/b; sleep 0.3\\n' | install /dev/stdin ${hook}`);
      onTestFinished(() => remove('slow'), planLimitMs);
      await untilReported(mortar, 'slow', 1);
      expect(JSON.stringify(await carryOut(mortar, '/v1/volumes/slow/plans', { goal: 'grow' }))).toContain(
        'clients were held',
      );
      await expectEqualDirectories(mortar.lab.servers, 'slow');
      await expectIntact(async () =>
        expect(await sh('cd /mnt/slow; find * | sort')).toBe('b\nb/a\nb/a/inner\n'),
      );
    });

    test('a command that GlusterFS refuses leaves nothing, and is repeated', {
      timeout: 2 * planLimitMs,
    }, async () => {
      const clients = await createVolume('refused', 'replica 3');
      const id = await startPlan(mortar, '/v1/volumes/refused/plans', { goal: 'grow' });
      // As after an earlier refusal, the new directory belongs to a volume.
      await sh(
        `until [ -e /bricks/b2/refused-2.mortar-stage ]; do sleep 0.02; done
        setfattr -n trusted.glusterfs.volume-id -v 0x${'ab'.repeat(16)} /bricks/b2/refused-2`,
        3,
      );
      expect(await untilDone(id)).toContain('clients were held');
      expect(JSON.stringify(await mortar.get('/v1/journal?volume=refused'))).toContain(
        'already part of a volume',
      );
      await expectUnharmed('refused', clients);
    });

    test('a replacement keeps deleted files, and names those that it may lose', {
      timeout: 2 * planLimitMs,
    }, async () => {
      const clients = await createVolume('replaced', 'replica 3');
      const brick = { host: 'gluster3', path: '/bricks/b1/replaced-1' };
      const { steps } = await carryOut(mortar, '/v1/volumes/replaced/plans', {
        goal: 'replace-brick',
        brick,
      });
      expect(steps.at(-1).progress.status).toBe('done');
      await expectFilesKept('replaced', clients);
    });
  });
}
