// Ends real bricks and self-heal daemons in each way, and checks which of them Mortar starts again. The backup of the guide shares the lab.
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { makeVolume, mountCommand, type Shape } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { codeUnder } from '../machinery/operator/read-guide.ts';
import { typeMortar } from '../machinery/operator/terminal.ts';
import { installOptional, provideOptional } from '../machinery/servers/optional-packages.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab, untilReported } from '../mortar.ts';

const volumes: Record<string, Shape> = { looping: 'replica 3', stopped: 'replica 3', films: 'disperse 2+1' };
const patience = { timeout: 120_000, interval: 500 };
/** Several activations and looks of the agents. */
const restraintMs = 10_000;

for (const distribution of triedDistributions()) {
  describeLab(`crashed processes and backups on ${distribution}`, () => {
    let mortar: MortarLab;
    beforeAll(async () => {
      const binds = [await provideOptional(distribution, ['restic'])];
      const name = `restarts-${distribution[0]}`;
      mortar = await startMortarLab({ name, distribution, servers: 3, slots: ['/bricks/b1'], binds });
      for (const [name, shape] of Object.entries(volumes))
        await makeVolume(mortar.lab.servers, { name, shape, slot: '/bricks/b1' });
      for (const name of Object.keys(volumes)) await untilReported(mortar, name, 3);
      await typeMortar(mortar, 'policy looping --set mode=auto --set limits.maxBricks=3');
      await typeMortar(mortar, 'policy stopped --set restart.crashed=on');
    });
    afterAll(() => mortar?.stop());

    const on = (index: number, script: string) => mortar.lab.server(index).sh(script);
    const spec = (volume: string, index: number) => `gluster${index}:/bricks/b1/${volume}-1`;
    const brick = (volume: string) => `/run/gluster/vols/${volume}/*.pid`;
    const daemon = (volume: string) => `/run/gluster/shd/${volume}/*.pid`;
    const signal = (index: number, name: string, pidFile: string) =>
      on(index, `kill -${name} $(cat ${pidFile})`);
    /** Empty if the process does not run. */
    const pidOf = (index: number, pidFile: string) =>
      on(index, `pid=$(cat ${pidFile}) && grep -qa gluster /proc/$pid/cmdline && echo $pid || true`);

    async function sentenceOf(code: string, subject: string): Promise<string | undefined> {
      const { items } = await mortar.get(`/v1/findings?code=${code}`);
      return items.find((finding: { subject: string }) => finding.subject === subject)?.sentence;
    }

    /** `expect.poll` does not work in concurrent tests. */
    async function expectDown(volume: string, index: number, words: RegExp): Promise<void> {
      const isFound = async () => {
        expect(await sentenceOf('brick-down', spec(volume, index))).toMatch(words);
        return true;
      };
      await mortar.until(`the finding of ${spec(volume, index)}`, isFound, patience.timeout);
    }

    async function expectRestart(
      index: number,
      name: string,
      pidFile: string,
      subject: string,
    ): Promise<void> {
      const before = await mortar.until('the process', async () => (await pidOf(index, pidFile)) || null);
      const plans = async (): Promise<{ status: string }[]> =>
        (await mortar.get('/v1/plans')).items.filter(
          ({ finding }: { finding?: { subject: string } }) => finding?.subject === subject,
        );
      const done = async () => (await plans()).filter(({ status }) => status === 'done').length;
      const count = await done();
      await signal(index, name, pidFile);
      await mortar.until(
        `the restart of ${subject}`,
        async () => {
          if ((await done()) > count) return true;
          throw new Error(`${await typeMortar(mortar, 'findings')}${await typeMortar(mortar, 'plans')}`);
        },
        patience.timeout,
      );
      expect(['', before]).not.toContain(await pidOf(index, pidFile));
    }

    test('a crashed self-heal daemon returns for the volumes whose policy allows it', async () => {
      await signal(2, 'SEGV', daemon('looping'));
      await expect
        .poll(() => sentenceOf('heal-daemon-down', 'films'), patience)
        .toMatch(/gluster2: it has crashed with signal 11$/);
      for (const volume of ['looping', 'stopped']) {
        await expect.poll(() => pidOf(2, daemon(volume)), patience).not.toBe('');
        await expect.poll(() => sentenceOf('heal-daemon-down', volume), patience).toBeUndefined();
      }
      expect(await pidOf(2, daemon('films'))).toBe('');
      await typeMortar(mortar, 'policy films --set restart.crashed=on');
      await expect.poll(() => sentenceOf('heal-daemon-down', 'films'), patience).toBeUndefined();
      expect(await pidOf(2, daemon('films'))).not.toBe('');
      await expect.poll(async () => (await mortar.get('/v1/plans?open=true')).items, patience).toEqual([]);
    });

    test.concurrent('a brick is restarted three times a day, and clients keep writing', async () => {
      for (const name of ['SEGV', 'ABRT', 'SEGV']) {
        await expectRestart(3, name, brick('looping'), spec('looping', 3));
        await on(1, 'echo line >> /mnt/looping/log');
      }
      await signal(3, 'SEGV', brick('looping'));
      await expectDown('looping', 3, /signal 11, and is not restarted because the limit of 3 restarts a day/);
      await expectIntact(async () => expect(await on(1, 'cat /mnt/looping/log')).toBe('line\n'.repeat(3)));
    });

    test.concurrent('a brick that was stopped stays stopped, even if another one crashes', async () => {
      const reset = `gluster --mode=script volume reset-brick stopped ${spec('stopped', 2)} start`;
      for (const stop of [
        `kill $(cat ${brick('stopped')})`,
        `kill -KILL $(cat ${brick('stopped')})`,
        reset,
      ]) {
        await on(2, stop);
        await expectDown('stopped', 2, /is down$/);
        await signal(3, 'SEGV', brick('stopped'));
        await expectDown('stopped', 3, /not restarted because that would also start gluster2:/);
        await delay(restraintMs);
        expect([await pidOf(2, brick('stopped')), await pidOf(3, brick('stopped'))]).toEqual(['', '']);
        await on(1, 'gluster --mode=script volume start stopped force');
        await mortar.until(
          'the end of the findings and their repairs',
          async () => {
            const { items } = await mortar.get('/v1/plans?volume=stopped&status=running');
            const down = await Promise.all(
              [2, 3].map((index) => sentenceOf('brick-down', spec('stopped', index))),
            );
            return items.length === 0 && down.every((sentence) => sentence === undefined);
          },
          patience.timeout,
        );
      }
    });

    test.concurrent('a brick of a dispersed volume is restarted', () =>
      expectRestart(2, 'SEGV', brick('films'), spec('films', 2)));

    test('the limit survives a restart of the coordinator', async () => {
      await mortar.stopCoordinator('SIGKILL');
      await mortar.startCoordinator();
      await expectDown('looping', 3, /the limit of 3 restarts a day is reached$/);
      await delay(restraintMs);
      expect(await pidOf(3, brick('looping'))).toBe('');
      await on(1, 'gluster --mode=script volume start looping force');
    });

    test.each(['films', 'looping'])('restic backs up the changes of %s, and restores it', async (volume) => {
      const top = `/mnt/${volume}`;
      const recipe = codeUnder('access.md', 'Back up a volume').replaceAll('films', volume);
      const [settings, init, backUp, restore] = recipe.trim().split('\n');
      const run = (line?: string) => on(1, `export HOME=/root; ${settings}\n${line}`);
      await installOptional(mortar.lab.server(1));
      await on(
        1,
        `echo secret > /etc/restic-password; cd ${top}; rm -f log; mkdir -m 750 d
        for n in $(seq 20); do head -c $((n * 30011)) /dev/urandom > d/$n; done
        chown 33:44 d/1; chmod 600 d/2; ln -s d/3 link; setfattr -n user.note -v kept d/4`,
      );
      await run(init);
      expect(await run(backUp)).toMatch(/Files: +20 new/);

      // Without the mount, the backup would succeed and be empty.
      await on(1, `umount ${top}`);
      await expect(run(backUp)).rejects.toThrow();
      await on(1, mountCommand(mortar.lab.server(2), volume, top));
      expect(await run(backUp)).toMatch(/Files: +0 new, +0 changed, +20 unmodified/);

      // Only the ctime shows this change, and other bricks answer than before.
      await on(
        1,
        `cd ${top}; touch -r d/5 /tmp/time; echo x | dd of=d/5 conv=notrunc; touch -r /tmp/time d/5`,
      );
      await on(1, `umount ${top}; ${mountCommand(mortar.lab.server(2), volume, top)}`);
      await signal(1, 'TERM', brick(volume));
      expect(await run(backUp)).toMatch(/Files: +0 new, +1 changed, +19 unmodified/);

      await run(restore);
      const list = (directory: string) =>
        on(1, `cd ${directory}; md5sum d/*; stat -c '%N %a %u %g %Y' d d/* link; getfattr -d d/4`);
      await expectIntact(async () => expect(await list(`${top}/restored${top}`)).toBe(await list(top)));
    });
  });
}
