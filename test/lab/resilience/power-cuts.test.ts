// Cuts the power of one server at a time while a client writes without a sync. Mortar must notice it, heal the bricks, and report "OK" only
// after that. The two other servers have confirmed every change, so none may be lost, whether it was synced or not.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { type CrashLab, crashedVolumes, crashVolumes, startCrashLab } from '../machinery/faults/crash-lab.ts';
import { followCommand } from '../machinery/operator/follow-remedy.ts';
import { wantsAllCases } from '../machinery/shortcuts.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import type { MortarLab } from '../mortar.ts';

type Twist = 'a file stays open' | 'the coordinator is down' | 'it crashes again' | 'the mode is off';

/** gluster3 has the arbiter, and no brick of the pair. */
const cuts: readonly (readonly [server: number, twist: Twist | 'nothing else happens'])[] = [
  [1, 'a file stays open'],
  [3, 'the coordinator is down'],
  [2, 'it crashes again'],
  [2, 'nothing else happens'],
  [3, 'it crashes again'],
  [1, 'it crashes again'],
  [1, 'the mode is off'],
];
const limitMs = 360_000;

for (const distribution of triedDistributions()) {
  describeLab(`power cuts on ${distribution}`, () => {
    let lab: CrashLab;
    let mortar: MortarLab;
    /** How many names the cuts have changed without a mark, by volume. */
    const silent = new Map<string, number>();
    const command = (line: string) => runMortar(line.split(' '), { url: mortar.url });
    const say = (text: string) =>
      process.stderr.write(`${new Date().toISOString()} ${distribution}: ${text}\n`);

    /** Asks often, so that a short "OK" is not missed. Returns the volumes that had the finding until then. */
    async function untilHealthy(least = 0): Promise<Set<string>> {
      const seen = new Set<string>();
      const early: string[] = [];
      let last = '';
      await mortar.until(
        'a healthy cluster',
        async () => {
          const { status, findings } = await mortar.get('/v1/health');
          const crashes = findings.filter(({ code }: { code: string }) => code === 'brick-crashed');
          for (const { subject } of crashes) seen.add(subject);
          const text = findings
            .filter(
              ({ code }: { code: string }) =>
                !/^(brick-down|brick-port|client-stranded|two-copies)/.test(code),
            )
            .map(({ code, subject, sentence }: Record<string, string>) =>
              code === 'copies-differ' || (code === 'brick-crashed' && sentence?.includes(';'))
                ? sentence?.replace(/^.* changes of| may be missing there/g, '')
                : `${code} ${subject}`,
            )
            .join(', ');
          if (text !== last) say(`${status}: ${text}`);
          last = text;
          if (status === 'ok' && seen.size < least) early.push(text);
          return status === 'ok' && seen.size >= least;
        },
        limitMs,
      );
      if (least > 0) expect.soft(early, 'OK before the crash was reported').toEqual([]);
      return seen;
    }

    /** A second crash can strike during a heal. The next heal then needs an approval. */
    function approveInterruptedHeals(): Promise<unknown> {
      return mortar.until(
        'the end of the crashes',
        async () => {
          for (const { subject, sentence } of (await mortar.get('/v1/health')).findings)
            if (sentence.includes('had pending heals before the crash'))
              await followCommand(mortar, subject, `mortar repair brick-crashed ${subject}`);
          return (await crashedVolumes(mortar)).length === 0;
        },
        limitMs,
      );
    }

    async function setMode(mode: string): Promise<void> {
      for (const { name } of crashVolumes)
        expect((await command(`policy ${name} --set=mode=${mode}`)).code).toBe(0);
    }

    beforeAll(async () => {
      lab = await startCrashLab(`cuts-${distribution}`, distribution);
      mortar = lab.mortar;
      await lab.createVolumes();
      await mortar.until(
        'all volumes',
        async () => (await mortar.get('/v1/volumes')).items.length === crashVolumes.length,
      );
      await untilHealthy();
    }, limitMs);
    afterAll(async () => {
      for (const server of mortar?.lab.servers.filter((each) => each.isRunning()) ?? [])
        say(
          (
            await server.run([
              'sh',
              '-c',
              `journalctl -o cat -u mortar-privileged | grep -i 'crash\\|shutdown\\|fenced\\|prove' | cut -c1-420 | tail -n 20; grep -a 'sharded.*Completed data selfheal' /var/log/glusterfs/glustershd.log | tail -n 20`,
            ])
          ).stdout,
        );
      await mortar?.stop();
    });

    for (const [round, [index, twist]] of (wantsAllCases() ? cuts : cuts.toSpliced(3, 3)).entries()) {
      test(`the bricks agree after a cut of gluster${index}, if ${twist}`, {
        timeout: 2 * limitMs,
      }, async () => {
        const server = mortar.lab.server(index);
        const hit = crashVolumes.filter((volume) =>
          lab.bricksOf(volume).some((brick) => brick.server === server),
        );
        const names = hit.map(({ name }) => name).sort();
        const inChangedDirectories = (script: string) =>
          server.sh(
            `for volume in ${names.join(' ')}; do cd /bricks/b1/$volume/round-${round}/still; ${script}; done`,
          );
        const isOff = twist === 'the mode is off';
        const cut = async (): Promise<void> => {
          await server.powerCut();
          say(`cut ${server.name}`);
          if (twist === 'the coordinator is down') return server.boot();
          // Unlike a real server, a container can answer probes again while its last beat still counts as recent.
          await mortar.until(
            'its silence',
            async () => !(await mortar.get(`/v1/servers/${server.name}`)).isFresh,
          );
          expect((await mortar.get('/v1/health')).status).not.toBe('ok');
        };

        const cutAt = Math.floor(Date.now() / 1_000);
        // The repair that is to be interrupted could be over before the boot.
        await setMode(isOff || twist === 'it crashes again' ? 'off' : 'plan');
        const stopWriting = await lab.startWriting(round, server);
        onTestFinished(stopWriting);
        if (twist === 'the coordinator is down') await mortar.stopCoordinator('SIGKILL');
        await cut();
        let healthy = twist === 'the coordinator is down' ? undefined : untilHealthy(hit.length);
        if (!server.isRunning()) await server.boot();
        if (twist === 'it crashes again') {
          const repairing = server.sh(
            `until grep -qsa -e '--client-pid=-1[2]' /proc/[0-9]*/cmdline; do sleep 0.2; done; sleep 1`,
            { timeoutMs: limitMs },
          );
          await Promise.all([repairing, setMode('plan')]);
          await cut();
          await server.boot();
        }
        if (twist !== 'a file stays open') await stopWriting();
        const counts = await Promise.all(hit.map((volume) => lab.countSilent(volume, round).catch(() => 0)));
        for (const [at, { name }] of hit.entries())
          silent.set(name, (silent.get(name) ?? 0) + (counts[at] ?? 0));
        say(
          `names that differ without a mark: ${hit.map(({ name }, at) => `${name} ${counts[at]}`).join(', ')}`,
        );

        if (twist === 'the coordinator is down') {
          for (const end of ['', '-wal', '-shm'])
            await rm(join(mortar.directory, `state/cache.db${end}`), { force: end !== '' });
          await mortar.startCoordinator();
          healthy = untilHealthy(hit.length);
        }
        if (twist === 'it crashes again') await approveInterruptedHeals();
        if (isOff) {
          await expect.poll(() => crashedVolumes(mortar), { timeout: 60_000 }).toEqual(names);
          await expect
            .poll(async () => JSON.stringify(await command('maintenance gluster2 --check')), {
              timeout: 180_000,
              interval: 2_000,
            })
            .toMatch(/gluster2 must not.*triple/);
          expect(await crashedVolumes(mortar)).toEqual(names);
          // Only this brick has them.
          await inChangedDirectories('mkdir foreign; echo only | tee foreign/file >foreign-file');
          const repairs = names.map((name) =>
            followCommand(mortar, name, `mortar repair brick-crashed ${name}`),
          );
          // The heal of their directory leaves them alone, and cannot end beside them.
          await server.sh(
            `until [ "$(journalctl -u mortar-privileged --since @${cutAt} | grep -c 'repaired a fenced')" -ge ${hit.length} ]; do sleep 1; done`,
            { timeoutMs: limitMs },
          );
          const connected = '/mnt/dispersed/.meta/graphs/active/dispersed-client-0/private';
          await mortar.lab.server(4).sh(`until grep -qx 'connected = 1' ${connected}; do sleep 0.2; done`);
          expect(await inChangedDirectories('cat foreign/file foreign-file')).toBe(
            'only\n'.repeat(2 * hit.length),
          );
          // A dispersed volume drops the mark of a directory although its names are not healed. The comparison must notice that.
          expect((await command('scrub dispersed')).code).toBe(2);
          expect(await crashedVolumes(mortar)).toContain('dispersed');
          await inChangedDirectories('rm -r foreign foreign-file; gluster volume heal $volume');
          // It fails while the self-heal daemon has the lock.
          await mortar.lab
            .server(4)
            .sh(`until getfattr -n trusted.ec.heal /mnt/dispersed/round-${round}/still; do sleep 1; done`);
          await mortar.until(
            'equal copies',
            async () => {
              const open = await crashedVolumes(mortar);
              for (const { stdout } of await Promise.all(open.map((name) => command(`scrub ${name}`))))
                say(stdout);
              return open.length === 0;
            },
            limitMs,
          );
          await Promise.all(repairs);
        }

        expect.soft([...((await healthy) ?? [])].sort()).toEqual(names);
        expect(await crashedVolumes(mortar)).toEqual([]);
        if (twist === 'a file stays open') await stopWriting();
        await lab.expectRight();
      });
    }

    test('the cuts have made copies of each volume differ', () => {
      expect(crashVolumes.filter(({ name }) => !silent.get(name))).toEqual([]);
    });

    test('orderly restarts raise nothing, with or without a running agent', {
      timeout: 2 * limitMs,
    }, async () => {
      const [first, second] = [mortar.lab.server(1), mortar.lab.server(2)];
      await first.sh(
        'systemctl kill --signal=KILL mortar-privileged; systemctl restart mortar-privileged mortar-agent',
      );
      await second.sh('systemctl stop mortar-agent mortar-privileged');
      for (const server of [second, first]) {
        await server.sh('systemctl daemon-reload');
        await server.reboot();
        await server.sh(
          `until grep -qs "$(cat /proc/sys/kernel/random/boot_id)" /var/lib/mortar/privileged/crashes.json; do sleep 0.2; done`,
        );
        expect(await server.readFile('/var/lib/mortar/privileged/crashes.json')).not.toMatch(/"crash"/);
        expect([...(await untilHealthy())]).toEqual([]);
      }
    });
  });
}
