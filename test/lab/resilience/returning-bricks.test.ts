// A brick returns after a crash, in an earlier state, or on the disk of another. It must stay down until it is repaired, and whenever
// health is OK, fresh mounts on two hosts must show the right files.
import { afterAll, beforeAll, expect, onTestFailed, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { restoreSaved } from '../machinery/clients/saved-copies.ts';
import { makeVolume } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { followCommand } from '../machinery/operator/follow-remedy.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab, untilReported } from '../mortar.ts';

const volumes = { triple: 'replica 3', arbitrated: 'arbiter', dispersed: 'disperse 2+1' } as const;
const names = Object.keys(volumes);
const limitMs = 300_000;
const agent = '/usr/lib/mortar/bin/node /usr/lib/mortar/agent.mjs';
/** Bytes that depend only on a word. */
const fill = 'fill() { yes "$1" | head -c "$2"; }';
const describeFiles = `find . -mindepth 1 \\( -type d -printf '%p %m %U\\n' -o -printf '%p %y %m %U %n %s %l\\n' \\) | sort
  find . -type f | sort | xargs md5sum; find . | sort | xargs getfattr -h -d; stat -c '%n %Y' */dated`;

for (const distribution of triedDistributions()) {
  describeLab(`returning bricks on ${distribution}`, () => {
    let mortar: MortarLab;
    const server = (index: number) => mortar.lab.server(index);
    /** Runs in each volume, and in a local directory that shows what they must have. */
    const inAll = (script: string) =>
      server(1).sh(
        `${fill}; for root in /srv/model /mnt/${names.join(' /mnt/')}; do cd $root; ${script}; done`,
      );
    const onBricks = (index: number, script: string) =>
      server(index).sh(
        `${fill}; for volume in ${names.join(' ')}; do brick=/bricks/b1/$volume-1; ${script}; done`,
      );
    const stopBricks = () =>
      onBricks(
        2,
        'pid=$(cat /run/gluster/vols/$volume/gluster2-*.pid); kill $pid; tail --pid=$pid -s 0.1 -f /dev/null',
      );
    const startBricks = () => onBricks(1, 'gluster volume start $volume force');
    const countServing = async () =>
      Number(await server(2).sh("gluster volume status | grep -c '^Brick gluster2.*-1 .* Y ' || true"));
    const untilConnected = () =>
      Promise.all(
        [1, 2].map((index) =>
          server(index).sh('until [ $(gluster pool list | grep -c Connected) = 3 ]; do sleep 0.2; done'),
        ),
      );
    const syncAll = () => Promise.all([1, 2, 3].map((index) => server(index).sh('sync -f /bricks/b1')));
    const prepare = (top: string) =>
      inAll(`mkdir -p ${top}/dir/inner; cd ${top}
        for file in over log gone old mode tagged dated swap1 swap2 dir/inner/file; do fill $file 70000 >$file; done
        ln over hard; touch -d 2001-01-01 dated; mkfifo pipe`);
    const change = (top: string) =>
      inAll(`cd ${top}; fill new 9000 | dd of=over bs=4096 seek=3 conv=notrunc status=none; fill more 5000 >>log
        rm gone; mv old renamed; mv dir moved; chmod 4750 mode; chown 12 tagged pipe; setfattr -n user.tag -v new tagged
        mv swap1 swap; mv swap2 swap1; mv swap swap2; touch -d 2002-02-02 dated
        mkdir made; fill made 30000 >made/file; ln -s made/file link; chown -h 12 link`);

    async function expectRight(hosts = [2, 3]): Promise<void> {
      const wanted = await server(1).sh(`cd /srv/model; ${describeFiles}`);
      for (const index of hosts)
        for (const name of names)
          await expectIntact(async () => {
            const seen = await server(
              index,
            ).sh(`mkdir -p /mnt/new; mount -t glusterfs gluster1:${name} /mnt/new
              (cd /mnt/new; ${describeFiles}) 2>&1 || true; umount /mnt/new`);
            expect(seen, `${name} on gluster${index}`).toBe(wanted);
          });
    }

    const codes = async (): Promise<string[]> =>
      (await mortar.get('/v1/health')).findings.map(({ code }: { code: string }) => code);
    const sentences = async (): Promise<string[]> =>
      (await mortar.get('/v1/health')).findings.map(({ sentence }: { sentence: string }) => sentence);
    const untilOk = () =>
      mortar.until('health to be OK', async () => (await mortar.get('/v1/health')).status === 'ok', limitMs);

    /** The coordinator is off, so the fences are the work of the server alone. */
    async function expectRepair(): Promise<void> {
      await untilConnected();
      await startBricks();
      expect(await countServing()).toBe(0);
      expect((await server(2).run(['sh', '-c', `${agent} doctor`])).stdout).toContain(
        '/bricks/b1/triple-1 (unproved)',
      );
      await expectRight([2]);
      await mortar.startCoordinator();
      await mortar.until('the finding', async () => (await codes()).includes('brick-crashed'));
      await untilOk();
      await expectRight();
    }

    const explainFailure = () =>
      onTestFailed(async () => {
        const health = await mortar.get('/v1/health').catch(() => ({ findings: [] }));
        const log = await server(2).sh(
          "journalctl -o cat -u mortar-privileged -u glusterd | grep -i 'fenc\\|prove\\|peers\\|mortar-agent:' | cut -c1-500 | tail -n 20",
        );
        process.stderr.write(
          [...health.findings.map(({ sentence }: { sentence: string }) => sentence), log].join('\n'),
        );
      });

    beforeAll(async () => {
      mortar = await startMortarLab({
        ...{ name: `return-${distribution}`, distribution, servers: 3, diskSizeBytes: 320 * 1024 ** 2 },
        agentLines: ['[brick_walk]', 'entries_per_second = 0'],
      });
      await server(2).sh('systemctl daemon-reload');
      for (const [name, shape] of Object.entries(volumes)) {
        await makeVolume(mortar.lab.servers, { name, shape, slot: '/bricks/b1' });
        await server(1).sh(`gluster volume set ${name} network.ping-timeout 10; mkdir -p /srv/model`);
        await untilReported(mortar, name, 3);
      }
      await prepare('first');
      await untilOk();
    }, limitMs);
    afterAll(() => mortar?.stop());

    test('after a crash', { timeout: 2 * limitMs }, async () => {
      explainFailure();
      await prepare('crash');
      await syncAll();
      await change('crash');
      await mortar.stopCoordinator('SIGKILL');
      await server(2).powerCut();
      await server(2).boot();
      await server(2).sh('systemctl start glusterd');
      await expectRepair();
    });

    test('as an old copy of its files', { timeout: 2 * limitMs }, async () => {
      explainFailure();
      await prepare('copy');
      await onBricks(2, 'cp -a $brick $brick.old');
      await change('copy');
      await mortar.stopCoordinator('SIGKILL');
      await stopBricks();
      await onBricks(2, 'rm -r $brick; mv $brick.old $brick');
      await startBricks();
      await expectRepair();
    });

    async function returnInStoppedVolume(top: string): Promise<void> {
      explainFailure();
      await prepare(top);
      await onBricks(2, 'cp -a $brick $brick.old');
      await change(top);
      await mortar.stopCoordinator('SIGKILL');
      await onBricks(1, 'gluster --mode=script volume stop $volume');
      await onBricks(2, 'rm -r $brick; mv $brick.old $brick');
      await onBricks(1, 'gluster volume start $volume');
      await onBricks(2, 'until mountpoint -q $brick/.glusterfs/indices; do sleep 0.5; done');
      await expectRepair();
    }

    test('in a stopped volume, so that it starts with the others', { timeout: 2 * limitMs }, () =>
      returnInStoppedVolume('stopped'),
    );

    test('while another server loses its power during the repair', { timeout: 2 * limitMs }, async () => {
      explainFailure();
      await prepare('twice');
      await syncAll();
      await change('twice');
      await server(2).powerCut();
      // Two disks have every change.
      await Promise.all([1, 3].map((index) => server(index).sh('sleep 2; sync -f /bricks/b1')));
      await server(2).boot();
      await server(2).sh('until [ -e /var/backups/mortar/triple ]; do sleep 0.05; done', {
        timeoutMs: limitMs,
      });
      await server(3).powerCut();
      await server(3).boot();
      await mortar.until('the second crash', async () =>
        (await sentences()).some((each) => /gluster3.* crashed/.test(each)),
      );
      await mortar.until(
        'health to be OK',
        async () => {
          const { status, findings } = await mortar.get('/v1/health');
          for (const { code, subject, command } of findings)
            if (command?.text.startsWith('mortar repair') && /brick-crashed|copies-differ/.test(code))
              // One brick can have kept a fragment of a deleted file.
              await followCommand(
                mortar,
                subject,
                command.text + (code === 'copies-differ' ? ' --discard /' : ''),
              );
          return status === 'ok';
        },
        limitMs,
      );
      await expectRight();
    });

    test('with its whole server in an earlier state', { timeout: 2 * limitMs }, async () => {
      explainFailure();
      const whileStopped = (script: string) =>
        server(2).sh(`systemctl stop mortar-agent mortar-privileged glusterd; pkill gluster || true
          while pgrep gluster >/dev/null; do sleep 0.1; done
          disk=$(findmnt -no SOURCE /bricks/b1); umount /bricks/b1; ${script}; systemctl start bricks-b1.mount`);
      const memory = '/var/lib/mortar/privileged/crashes.json';
      await prepare('server');
      await whileStopped(`dd if=$disk of=/var/tmp/disk bs=1M conv=sparse; cp ${memory} /var/tmp/memory`);
      const savedAt = Date.now();
      await server(2).reboot();
      const told =
        'getfattr --only-values -n trusted.mortar.peer.$volume-client-1 $brick/.glusterfs/mortar/stamp';
      await onBricks(1, `until [ "0$(${told})" -gt ${savedAt} ]; do sleep 0.2; done`);
      await untilOk();
      expect(await server(2).readFile(memory)).not.toContain('"crash"');
      await change('server');
      await mortar.stopCoordinator('SIGKILL');
      await whileStopped(`dd if=/var/tmp/disk of=$disk bs=1M conv=fsync
        sed "s/\\"boot\\": *\\"[^\\"]*/\\"boot\\":\\"$(cat /proc/sys/kernel/random/boot_id)/" /var/tmp/memory >${memory}`);
      await server(2).reboot();
      await server(2).sh('systemctl start glusterd');
      await expectRepair();
    });

    test('beside rotten copies, of which none spreads without a way back', {
      timeout: 2 * limitMs,
    }, async () => {
      explainFailure();
      await inAll('fill good 70000 >rotten; sync rotten');
      await onBricks(
        1,
        'touch -r $brick/rotten /var/tmp/time; fill X 1 | dd of=$brick/rotten conv=notrunc status=none; touch -r /var/tmp/time $brick/rotten',
      );
      await syncAll();
      await server(2).powerCut();
      await server(2).boot();
      const isGood = async (path: string) =>
        (await server(1).run(['sh', '-c', `cmp /srv/model/rotten ${path}`])).code === 0;
      await mortar.until('the difference', async () => (await codes()).includes('copies-differ'), limitMs);
      await expectIntact(() => server(2).sh(`${fill}; fill good 70000 | cmp - /bricks/b1/triple-1/rotten`));
      await followCommand(mortar, 'triple', 'mortar repair copies-differ triple');
      await untilOk();
      const restored = await restoreSaved(mortar, { volume: 'arbitrated', path: 'rotten' });
      await expectIntact(async () => expect(await isGood(`/mnt/arbitrated/${restored}`)).toBe(true));
      // One file is saved for each fragment that may have been the rotten one.
      const readings = await server(2).sh(`${fill}; fill good 70000 | md5sum
        for note in $(grep -l '"rotten"' /var/backups/mortar/dispersed/*.json); do tar -xOf \${note%.json}.tar | md5sum; done`);
      const [good, ...saved] = readings.trim().split('\n');
      await expectIntact(() => expect(saved).toContain(good));
      await restoreSaved(mortar, { volume: 'dispersed', path: 'rotten' });
      await inAll('rm rotten*');
      await expectRight();
    });

    test('on the disk of another, also with multiplexing', { timeout: 2 * limitMs }, async () => {
      explainFailure();
      const bricks = ['b1', 'b2'].flatMap((slot) => [1, 2, 3].map((n) => `gluster${n}:/bricks/${slot}/wide`));
      await server(1).sh(`gluster --mode=script volume set all cluster.brick-multiplex on
        gluster volume create wide replica 3 ${bricks.join(' ')}; gluster volume start wide`);
      await server(2).sh(
        'for slot in b1 b2; do until getfattr -n trusted.mortar.generation /bricks/$slot/wide/.glusterfs/mortar/stamp; do sleep 0.5; done; done',
        { timeoutMs: limitMs },
      );
      const swap = () =>
        server(
          2,
        ).sh(`systemctl stop glusterd; pkill glusterfsd || true; while pgrep glusterfsd >/dev/null; do sleep 0.1; done
          first=$(findmnt -no SOURCE /bricks/b1); second=$(findmnt -no SOURCE /bricks/b2)
          for slot in b1 b2; do until umount -R /bricks/$slot; do sleep 0.5; done; done
          mount $second /bricks/b1; mount $first /bricks/b2; systemctl start glusterd`);
      const misplaced = async () =>
        (await sentences()).filter((each) => each.includes('its directory is another brick')).length;
      await swap();
      await untilConnected();
      await server(1).sh('gluster volume start wide force');
      await mortar.until('both findings', async () => (await misplaced()) === 2, limitMs);
      expect(await server(1).sh("gluster volume status wide | grep -c '^Brick gluster2.* N '")).toBe('2\n');
      await swap();
      await untilOk();
      await expectRight();
    });

    test('in a stopped volume, with multiplexing', { timeout: 2 * limitMs }, () =>
      returnInStoppedVolume('muxed'),
    );

    test('after a crash of all servers, which boot in turn without a coordinator', {
      timeout: 2 * limitMs,
    }, async () => {
      explainFailure();
      await mortar.stopCoordinator('SIGKILL');
      await syncAll();
      await Promise.all([1, 2, 3].map((index) => server(index).powerCut()));
      for (const index of [1, 3, 2]) {
        await server(index).boot();
        await server(index).sh('systemctl start glusterd');
        if (index !== 1)
          await server(index).sh('until pgrep glusterfsd; do sleep 0.2; done', { timeoutMs: limitMs });
      }
      const countUp = () => server(2).sh("gluster volume status | grep -c '^Brick.* Y ' || true");
      await expect.poll(countUp, { timeout: 60_000, interval: 1_000 }).toBe('15\n');
      await expectRight();
      await mortar.startCoordinator();
      await mortar.until('the finding', async () => (await codes()).includes('brick-crashed'));
      await untilOk();
    });

    test('a local command lifts a fence', { timeout: 2 * limitMs }, async () => {
      explainFailure();
      await mortar.stopCoordinator('SIGKILL');
      await syncAll();
      await server(2).powerCut();
      await server(2).boot();
      await server(2).sh('systemctl start glusterd');
      const isUp = async (name: string) =>
        /^Brick gluster2.* Y /m.test(await server(1).sh(`gluster volume status ${name}`));
      expect(await server(2).sh(`${agent} unfence gluster2:/bricks/b1/triple-1`)).toContain('lifted');
      await expect.poll(() => isUp('triple'), { timeout: 60_000, interval: 1_000 }).toBe(true);
      expect(await isUp('arbitrated')).toBe(false);
      await mortar.startCoordinator();
      await mortar.until('the finding', async () => (await codes()).includes('brick-crashed'));
      await untilOk();
      await expectRight();
    });
  });
}
