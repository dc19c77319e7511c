// The mounts for Mortar's own work, on a real server: what they show, what they report, and that none outlives its caller.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type MountSpec, withMount } from '../../../agent/privileged/mount/mount.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { createLab } from '../machinery/lab.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';

const volume = { volume: 'films' };
const partOf = (part: string) => ({
  volfile: '/var/lib/glusterd/vols/films/trusted-films.tcp-fuse.vol',
  part,
});
const patiently = { timeout: 20_000 };

for (const distribution of triedDistributions()) {
  describeLab(`own mounts on ${distribution}`, () => {
    const lab = createLab({ name: `own-${distribution}`, distribution, servers: 1, disks: 1 });
    const sh = (script: string) => lab.server(1).sh(script);
    const units = () => sh("systemctl list-units --no-legend 'mortar-mount-*'");
    /** A process of the server, in place of this one. */
    let caller = '1';
    const runCommand: RunCommand = async ({ file, args }) => {
      const words = args.map((word) => word.replace(`caller=${process.pid}`, `caller=${caller}`));
      const { code, stdout, stderr } = await lab.server(1).run([file, ...words]);
      return { code, stdout, stderr, signal: null, isTimedOut: false, durationMs: 0 };
    };
    const missedBy = (spec: MountSpec) => withMount(spec, runCommand, async ({ missed }) => missed);

    beforeAll(async () => {
      await lab.start();
      await lab.server(1).formatDisk(1, '/bricks');
      await lab.startGluster();
      await sh(`gluster volume create films replica 3 gluster1:/bricks/a gluster1:/bricks/b gluster1:/bricks/c force
        gluster volume start films`);
    });
    afterAll(() => lab.stop());

    test('shows the volume, a subvolume and a brick, but not to the host', async () => {
      await withMount({ source: volume }, runCommand, async ({ root }) => {
        expect(await sh(`echo text >${root}/file; grep -c fuse.glusterfs /proc/1/mounts || true`)).toBe(
          '0\n',
        );
      });
      for (const part of ['films', 'films-replicate-0', 'films-client-2'])
        expect(
          await withMount({ source: partOf(part) }, runCommand, ({ root }) => sh(`cat ${root}/file`)),
        ).toBe('text\n');
      await expect.poll(units, patiently).toBe('');
    });

    test('ends when its caller is killed', async () => {
      caller = (
        await sh('systemd-run -q --unit caller sleep 600; systemctl show --value -p MainPID caller')
      ).trim();
      await withMount({ source: volume }, runCommand, async () => {
        expect(await units()).toContain('running');
        await sh(`kill -KILL ${caller}`);
        await expect.poll(units, patiently).toBe('');
      }).finally(() => {
        caller = '1';
      });
      expect(await sh('grep -ls fuse.glusterfs /proc/[0-9]*/mounts || true')).toBe('');
    });

    test('names what it cannot reach', async () => {
      await expect(missedBy({ source: { volume: 'other' } })).rejects.toThrow('other cannot be mounted');
      await sh('kill -KILL $(cat /run/gluster/vols/films/*-bricks-b.pid)');
      await Promise.all([
        expect(missedBy({ source: volume })).rejects.toThrow('a brick of films does not respond'),
        expect(missedBy({ source: volume, bricks: 'awaited' })).resolves.toEqual(['gluster1:/bricks/b']),
        expect(missedBy({ source: volume, bricks: 'ignored' })).resolves.toEqual([]),
      ]);
      await expect.poll(units, patiently).toBe('');
    });
  });
}
