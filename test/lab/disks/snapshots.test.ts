// Snapshots of a volume in a real thin pool, on one virtual machine that boots once.
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { SnapshotView } from '../../../coordinator/api/views/snapshots-view.ts';
import { present } from '../../../shared/lib/assert.ts';
import type { Finding } from '../../../shared/model/findings/finding.ts';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { makeVolume } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import type { Server } from '../machinery/servers/server.ts';
import { unmount } from '../machinery/servers/unmount.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, planLimitMs, startMortarLab, untilReported } from '../mortar.ts';

for (const distribution of triedDistributions()) {
  describeLab(`snapshots on ${distribution}`, () => {
    let mortar: MortarLab;
    let server: Server;
    let usual: string[];
    let first: SnapshotView;

    beforeAll(async () => {
      mortar = await startMortarLab({
        name: 'snapshots',
        distribution,
        servers: 1,
        virtualMachines: 1,
        disks: 1,
        slots: [],
      });
      server = mortar.lab.server(1);
      await server.sh(`
        vgcreate vg /dev/vdb; lvcreate --size 400m --thin vg/pool --virtualsize 1g --name b1
        mkfs.xfs -q /dev/vg/b1; mount --mkdir /dev/vg/b1 /bricks/b1`);
      await makeVolume([server], { name: 'films', shape: 'distribute', slot: '/bricks/b1' });
      await untilReported(mortar, 'films', 1);
    }, 1_800_000);
    afterAll(() => mortar?.stop());

    async function command(line: string, expectedCode = 0): Promise<string> {
      const { code, stdout, stderr } = await runMortar(line.split(' '), { url: mortar.url });
      expect(code, stdout + stderr).toBe(expectedCode);
      return stdout;
    }
    const eventually = <T>(look: () => Promise<T>) =>
      expect.poll(look, { timeout: planLimitMs, interval: 1000 });
    async function untilPrinted(line: string, words: string): Promise<void> {
      await eventually(() => command(line)).toContain(words);
    }
    const schedule = (interval: string) =>
      command(`policy films --set snapshots.intervalSeconds=${interval} --set snapshots.keep=1 --yes`);
    const listed = async (): Promise<SnapshotView[]> => JSON.parse(await command('snapshots --json')).items;
    const inGluster = async (): Promise<string[]> =>
      (await server.sh('gluster snapshot list')).trim().split('\n');
    const findings = async (): Promise<string[]> =>
      (await mortar.get('/v1/findings')).items.map(({ code, subject }: Finding) => `${code} ${subject}`);
    const newFindings = async (): Promise<string[]> =>
      (await findings()).filter((each) => !usual.includes(each));

    test('one is created by hand', async () => {
      await untilPrinted('snapshots films', 'To create one');
      usual = await findings();
      await command('snapshot create films manual');
      expect(await listed()).toMatchObject([{ name: 'manual', isScheduled: false }]);
      expect(await inGluster()).toEqual(['manual']);
    });

    test('a deleted file is read back from a scheduled one, whose mounts and brick raise no finding', async () => {
      await server.sh('head -c 2M /dev/urandom | tee /opt/film >/mnt/films/film; sync /mnt/films/film');
      await schedule('7d');
      await eventually(listed).toMatchObject([{ isScheduled: true }, { name: 'manual' }]);
      first = present((await listed())[0], 'the scheduled snapshot');
      await server.sh('rm /mnt/films/film');
      const [open = '', close = ''] =
        (await command(`snapshots films ${first.name}`)).match(/(^ {2}.*\n)+/gm) ?? [];
      await server.sh(`${open}cp -a ${first.reading.directory}/film /mnt/films`);
      await expectIntact(() => server.sh('cmp /opt/film /mnt/films/film'));

      // Once a later mount is reported, the agent has seen that of the snapshot.
      await server.sh('mount --mkdir --bind /mnt/films /mnt/later');
      await eventually(() => command('mounts -o name')).toBe('gluster1:/mnt/films\ngluster1:/mnt/later\n');
      await eventually(listed).toMatchObject([{ isActive: true }, {}]);
      expect(JSON.stringify(await mortar.get('/v1/servers/gluster1'))).not.toContain('/snaps/');
      await eventually(newFindings).toEqual([]);
      await server.sh(`${close}${unmount('/mnt/later')}`);
    });

    test('none is taken while the pool is short of space', async () => {
      await server.sh(`
        lvcreate --thin vg/pool --virtualsize 1g --name other
        used=$(lvs --noheadings --options data_percent vg/pool)
        dd if=/dev/zero of=/dev/vg/other bs=4M count=$((84 - \${used%.*})) oflag=direct`);
      await untilPrinted('snapshots films', 'could fill its pool');
      expect(await command('snapshot create films', 2)).toContain('the thin pool vg/pool on gluster1');
      await schedule('1m');
      await eventually(findings).toContain('snapshots-overdue films');
      expect(await inGluster()).toEqual(['manual', first.name]);
    });

    test('the schedule continues when there is space, and keeps an expired one that is mounted', async () => {
      await server.sh([...first.reading.open, 'lvremove --yes vg/other'].join('\n'));
      await eventually(findings).toContain('snapshot-still-active films');
      // The schedule has passed it over once a newer one is gone.
      const { name } = present((await listed())[0], 'the second snapshot');
      await eventually(inGluster).not.toContain(name);
      await expectIntact(() => server.sh(`cmp /opt/film ${first.reading.directory}/film`));
    });

    test('it deletes that one after its deactivation, and only its own', async () => {
      await server.sh(first.reading.close.join('\n'));
      await eventually(() => command('snapshots -o name')).not.toContain(first.name);
      await schedule('none');
      expect(await inGluster()).toEqual(
        expect.arrayContaining(['manual', expect.stringMatching(/^scheduled-films-/)]),
      );
    });

    test('one is deleted by hand', async () => {
      await command('snapshot delete films manual');
      expect(await inGluster()).not.toContain('manual');
    });

    test('a volume that GlusterFS has restored is watched as before', async () => {
      const name = (await inGluster()).at(-1);
      await server.sh(`
        ${unmount('/mnt/films')}
        for words in 'volume stop films' 'snapshot restore ${name}' 'volume start films'; do gluster --mode=script $words; done`);
      await untilPrinted('bricks', '/run/gluster/snaps/');
      await untilReported(mortar, 'films', 1);
      await untilPrinted('snapshots films', 'To create one');
      await eventually(newFindings).toEqual([]);
    });
  });
}
