// Damages the files of one glusterd, and repairs them with `mortar repair` while a client writes. The cases share a pool, and together start
// glusterd more often than its unit allows.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { stopGlusterd } from '../../../shared/model/findings/glusterd-commands.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { whileWriting } from '../machinery/clients/while-writing.ts';
import { makeVolume, mountCommand, spaceOf } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { readHealth } from '../machinery/operator/follow-remedy.ts';
import { unmount } from '../machinery/servers/unmount.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { withRetries } from '../machinery/wait.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';
import { runRepair } from './run-repair.ts';
import { mebibyte, store } from './trouble.ts';

const saved = '/var/backups/mortar/glusterd';
const healPidFile = (volume: string) => `/run/gluster/shd/${volume}/${volume}-shd.pid`;

for (const distribution of triedDistributions()) {
  describeLab(`the repair of glusterd on ${distribution}`, () => {
    let mortar: MortarLab;
    const client = () => mortar.lab.server(1);
    const patient = () => mortar.lab.server(3);
    const damage = (script: string) =>
      patient().sh(`${stopGlusterd}; cd ${store}; ${script}; systemctl start glusterd || true`);
    const repair = (...words: string[]) =>
      whileWriting(client(), '/mnt/films', () => runRepair(mortar, words));

    /** As after two launches at once: the daemon runs and has the socket, but the pid file names a process that has ended. */
    async function loseHealDaemon(): Promise<void> {
      const file = healPidFile('films');
      await patient().sh(withRetries('[ $(grep -las "shd/film[s]" /proc/[0-9]*/cmdline | wc -l) = 1 ]'));
      await patient().sh(`rm ${file}; sh -c 'echo $$' >${file}`);
    }

    /** The daemon is the one that glusterd knows and reaches. */
    async function expectHealing(...volumes: string[]): Promise<void> {
      for (const volume of volumes) {
        expect(await patient().sh(`cat /proc/$(cat ${healPidFile(volume)})/cmdline`)).toContain('glustershd');
        await patient().sh(withRetries(`gluster volume heal ${volume}`));
      }
    }

    /** A new client asks the repaired glusterd for the volume and the ports of its bricks. */
    async function expectServed(): Promise<void> {
      await patient().sh(`mkdir -p /mnt/new; ${mountCommand(patient(), 'films', '/mnt/new')}`);
      await expect
        .poll(
          () =>
            patient().sh(`cat /mnt/new/.meta/graphs/active/*-client-*/private | grep -cx 'connected = 1'`),
          { timeout: 30_000 },
        )
        .toBe('3\n');
      await patient().sh(unmount('/mnt/new'));
      const remaining = async () => {
        const { findings } = await readHealth(mortar);
        return [...findings].filter(([name]) => /^(peer|volume|brick|glusterd|df|\w+-daemon)-/.test(name));
      };
      await expect.poll(remaining, { timeout: 120_000, interval: 1_000 }).toEqual([]);
    }

    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `glusterd-${distribution}`,
        distribution,
        servers: 3,
        diskSizeBytes: 400 * mebibyte,
      });
      await makeVolume(mortar.lab.servers, { name: 'films', shape: 'replica 3', slot: '/bricks/b1' });
    });
    afterAll(() => mortar?.stop());

    test('starts it although systemd refuses further starts', async () => {
      await patient().sh('while systemctl restart glusterd; do :; done');
      await repair('glusterd-down', 'gluster3');
      await expectServed();
    });

    test('names and restores a lost and a damaged peer file', async () => {
      const files = (await patient().sh(`ls ${store}/peers/*`)).trim().split('\n');
      await damage(`rm ${files[0]}; printf uuid=12 >${files[1]}`);
      await mortar.until(
        'the names of the files',
        async () =>
          (await readHealth(mortar)).findings
            .get('glusterd-down gluster3')
            ?.join()
            .includes(files.join(', ')) === true,
      );
      await repair('glusterd-down', 'gluster3');
      expect(await patient().sh(`tar -xOf ${saved}/*.tar`)).toBe('uuid=12');
      await expectServed();
    });

    test('counts bricks again without stopping them, also those without a copy, and replaces a lost daemon', async () => {
      await client().sh('gluster volume create wide gluster3:/bricks/b1/wide gluster3:/bricks/b2/wide');
      await client().sh('gluster volume start wide');
      await damage('rm -r vols/wide');
      await mortar.until('the finding', async () =>
        (await readHealth(mortar)).findings.has('df-too-small gluster3:/bricks/b1/wide'),
      );
      const mount = mountCommand(client(), 'wide', '/mnt/wide');
      await client().sh(`mkdir /mnt/wide; ${mount}; echo kept >/mnt/wide/file`);
      const { sizeBytes } = await spaceOf(client(), '/mnt/wide');
      await loseHealDaemon();
      await whileWriting(client(), '/mnt/wide', () =>
        runRepair(mortar, ['df-too-small', 'gluster3:/bricks/b1/wide']),
      );
      await expectHealing('films');
      await expectServed();
      await client().sh(`${unmount('/mnt/wide')}; ${mount}`);
      expect((await spaceOf(client(), '/mnt/wide')).sizeBytes / sizeBytes).toBeCloseTo(2);
      await expectIntact(async () => expect(await client().sh('cat /mnt/wide/file')).toBe('kept\n'));
    });

    test('replaces a configuration that differs, and saves it', async () => {
      await damage('echo performance.readdir-ahead=on >>vols/films/info');
      expect(await repair('volume-diverged', 'films')).toMatch(/performance.readdir-ahead +on +-/);
      await expectHealing('films');
      expect(await patient().sh('gluster volume info films')).not.toContain('readdir-ahead');
      expect(
        await patient().sh(`for each in ${saved}/films.*.tar; do tar -xOf $each films/info; done`),
      ).toContain('readdir-ahead=on');
      await expectServed();
    });

    test('brings back a rejected peer, with its quotas', async () => {
      await client().sh('gluster volume quota films enable');
      await client().sh('gluster volume quota films limit-usage / 300MB');
      await damage('echo performance.read-ahead=on >>vols/films/info');
      await repair('peer-disconnected', 'gluster3');
      await expectHealing('films');
      expect(await patient().sh('gluster volume quota films list')).toContain('300.0MB');
      await expectServed();
    });

    test('replaces a self-heal daemon that glusterd has lost, also for its other volumes', async () => {
      await makeVolume(mortar.lab.servers, { name: 'songs', shape: 'replica 3', slot: '/bricks/b2' });
      await patient().sh(withRetries(`cmp ${healPidFile('films')} ${healPidFile('songs')}`));
      await loseHealDaemon();
      await repair('heal-daemon-down', 'films');
      await expectHealing('films', 'songs');
      await expectServed();
    });
  });
}
