// Shares on real servers, used from machines outside the pool: the printed command mounts them, others are refused, and they are full at
// their size.

import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Ended, runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import type { Server } from '../machinery/servers/server.ts';
import { unmount } from '../machinery/servers/unmount.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab, untilReported } from '../mortar.ts';

const MiB = 1024 ** 2;

/**
 * Writes through the library that NFS-Ganesha uses. If the client merges writes, the share of 120 KiB accepts only a part
 * of the two in the middle, and the last one overflows their buffer.
 */
const crossSize = `
import ctypes, os, time

gfapi = ctypes.CDLL('libgfapi.so.0')
gfapi.glfs_new.restype = gfapi.glfs_creat.restype = ctypes.c_void_p
volume = ctypes.c_void_p(gfapi.glfs_new(b'films'))
gfapi.glfs_set_volfile_server(volume, b'tcp', b'gluster1', 24007)
assert gfapi.glfs_init(volume) == 0
file = ctypes.c_void_p(gfapi.glfs_creat(volume, b'/shares/small/file', os.O_WRONLY, 0o644))
for size in [1000, 64000, 64000, 100000]:
    gfapi.glfs_write(file, b'x' * size, ctypes.c_size_t(size), 0)
time.sleep(0.5)
# Bricks count the use a moment after a write, so all of these may have passed.
is_refused = lambda: gfapi.glfs_write(file, b'x', ctypes.c_size_t(1), 0) < 0 or gfapi.glfs_fsync(file, None, None) < 0
assert any(is_refused() for attempt in range(1000)), 'the size was not reached'
gfapi.glfs_close(file)
time.sleep(0.5)  # Another thread frees the buffer.
os._exit(0)
`;

for (const distribution of triedDistributions()) {
  describeLab(`shares on ${distribution}`, () => {
    let mortar: MortarLab;
    let first: Server;
    let web: Server;
    let other: Server;
    beforeAll(async () => {
      mortar = await startMortarLab({
        ...{ name: `shares-${distribution}`, distribution, servers: 4, clients: 2 },
        ...{ diskSizeBytes: 512 * MiB, slots: ['/bricks/b1', '/bricks/b2'] },
      });
      [first, web, other] = [mortar.lab.server(1), mortar.lab.server(3), mortar.lab.server(4)];
      const bricks = ['b1', 'b2'].flatMap((slot) => [1, 2].map((n) => `gluster${n}:/bricks/${slot}/films`));
      await first.sh(`gluster --mode=script volume create films replica 2 ${bricks.join(' ')}`);
      await first.sh('gluster --mode=script volume start films');
      await untilReported(mortar, 'films', 4);
    });
    afterAll(() => mortar?.stop());

    const run = (...words: string[]): Promise<Ended> => runMortar(words, { url: mortar.url });
    const isMounted = async (server: Server, command: string): Promise<boolean> => {
      const { code } = await server.run(['sh', '-c', command]);
      const isThere = (await server.run(['mountpoint', '-q', '/mnt/photos'])).code === 0;
      expect(code === 0, 'the exit code of the command').toBe(isThere);
      return isThere;
    };
    /** Tries to write 100 MiB. Returns the size of the file, and the error that ended the writing. */
    const fill = async (): Promise<{ bytes: number; error: string }> => {
      const dd = 'dd if=/dev/zero of=/mnt/photos/fill bs=64k count=1600 status=none';
      const { stderr } = await web.run(dd.split(' '));
      return { bytes: Number(await web.sh('stat -c %s /mnt/photos/fill')), error: stderr };
    };
    let command: string;

    test('the printed command mounts a new share for its clients alone', async () => {
      const size = ['--size', '64MiB', '--allow', `${web.address}/32`];
      const create = ['share', 'create', 'photos', '--volume', 'films', ...size];
      expect(await run(...create)).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('films is open to all hosts now'),
      });
      const { code, stdout, stderr } = await run(...create, '--yes');
      expect({ code, stderr: code === 0 ? '' : stderr }).toEqual({ code: 0, stderr: '' });
      command = /^ {2}(mkdir .*)$/m.exec(stdout)?.[1] ?? '';
      expect(await isMounted(web, command)).toBe(true);
      expect(await isMounted(other, command)).toBe(false);
      await expectIntact(async () =>
        expect(await web.sh('echo hello >/mnt/photos/hello; cat /mnt/photos/hello')).toBe('hello\n'),
      );
      expect(await web.sh('df --output=size --block-size=1M /mnt/photos | tail -n 1')).toMatch(/^ *64\n$/);
    });

    test('it can be pasted twice, and leaves a directory with files unlocked', async () => {
      await web.sh(`mv /mnt/photos/hello /run; ${command} || true; mv /run/hello /mnt/photos`);
      expect(await web.sh('grep -c /mnt/photos /proc/mounts')).toBe('1\n');
      await expect(other.sh('touch /mnt/photos/lost')).rejects.toThrow('not permitted');
      await other.sh('chattr -i /mnt/photos; touch /mnt/photos/local');
      expect(await isMounted(other, command)).toBe(false);
      await other.sh('rm /mnt/photos/local');
    });

    test('the fstab line mounts it, too', async () => {
      const { stdout } = await run('shares', 'photos');
      const line = /^ {2}(gluster\S+ \/mnt\/photos .*)$/m.exec(stdout)?.[1] ?? '';
      await web.sh(
        `${unmount('/mnt/photos')}; echo '${line}' >>/etc/fstab; mount /mnt/photos; mountpoint /mnt/photos`,
      );
    });

    test('it has closed its volume, also to its own clients', async () => {
      for (const host of [web, other]) {
        const mount =
          'mkdir -p /mnt/films; mount -t glusterfs gluster1:/films /mnt/films; mountpoint /mnt/films';
        expect(await host.run(['sh', '-c', mount])).toMatchObject({
          stdout: expect.stringContaining('is not a mountpoint'),
        });
      }
    });

    test('other directories of the volume can no longer be mounted', async () => {
      expect(await isMounted(other, command.replace('/films/shares/photos', '/films/shares'))).toBe(false);
    });

    test('it is full at its size, and has more room when it is larger', async () => {
      for (const option of ['features.hard-timeout', 'features.soft-timeout'])
        await first.sh(`gluster --mode=script volume set films ${option} 0`);
      const { bytes, error } = await fill();
      expect(error).toContain('Disk quota exceeded');
      expect(bytes).toBeGreaterThan(50 * MiB);
      expect(bytes).toBeLessThan(70 * MiB);
      await mortar.until('its use to be listed', async () => {
        const { items } = await mortar.get('/v1/shares');
        return items[0].usedBytes > 50 * MiB;
      });
      const findFull = async () => (await mortar.get('/v1/findings?code=share-full')).items[0] ?? null;
      const { remedy } = await mortar.until('the finding of the full share', findFull);
      expect(remedy).toContain('mortar share resize photos ');
      expect(await run('share', 'resize', 'photos', '160MiB')).toMatchObject({ code: 0 });
      await mortar.until('the finding to end', async () => (await findFull()) === null);
      expect(await fill()).toEqual({ bytes: 100 * MiB, error: '' });
    });

    test('a client survives small writes that cross the size', async () => {
      // The test before has made the limits exact. Only a server may open the whole volume, as NFS-Ganesha does.
      const size = ['--size', '120KiB', '--allow', web.address];
      expect(await run('share', 'create', 'small', '--volume', 'films', ...size)).toMatchObject({ code: 0 });
      const checkingMemory = ['env', 'LD_PRELOAD=libc_malloc_debug.so.0', 'MALLOC_CHECK_=3'];
      expect(await mortar.lab.server(1).run([...checkingMemory, 'python3', '-c', crossSize])).toMatchObject({
        code: 0,
        stderr: '',
      });
      expect(await run('share', 'delete', 'small', '--delete-files', '--wait', '--yes')).toMatchObject({
        code: 0,
      });
    });

    test('more clients can be allowed', async () => {
      expect(await run('share', 'allow', 'photos', other.address)).toMatchObject({ code: 0 });
      expect(await isMounted(other, command)).toBe(true);
      await other.sh(unmount('/mnt/photos'));
    });

    test('the preview names exactly the client that then loses its mount, and whose writes fail', async () => {
      expect(await isMounted(other, command)).toBe(true);
      const words = ['share', 'allow', 'photos', web.address, '--only'];
      const sentence = `${other.name} (${other.address}) is cut off from films/shares/photos: unmount /mnt/photos there first`;
      const { risks, steps, hash } = await mortar.until('the mount to be named', async () => {
        const { stdout } = await run(...words, '--dry-run', '--json');
        return stdout.includes(sentence) && JSON.parse(stdout);
      });
      expect(risks).toEqual([{ code: 'clients-cut-off', sentence }]);
      expect(await run(...words)).toMatchObject({ code: 1, stderr: expect.stringContaining('add --yes') });
      expect(await run(...words, '--shown', hash)).toMatchObject({ code: 0 });
      const value = /^auth.allow: (.*)$/m.exec(await first.sh('gluster volume info films'))?.[1];
      expect(steps).toEqual([`set auth.allow of films to ${value}`]);
      await mortar.until(
        'the mount to end',
        async () => !(await other.sh('cat /proc/mounts')).includes('/mnt/photos'),
      );
      await expect(other.sh('touch /mnt/photos/lost')).rejects.toThrow('not permitted');
      await expectIntact(async () => expect(await web.sh('cat /mnt/photos/hello')).toBe('hello\n'));
    });

    test('a deleted share keeps its files, which a new share does not take by accident', async () => {
      await web.sh(unmount('/mnt/photos'));
      expect(await run('share', 'delete', 'photos', '--yes')).toMatchObject({ code: 0 });
      await mortar.until('its clients to be removed', async () => {
        return !(await first.sh('gluster volume get films auth.allow')).includes('/shares/photos');
      });
      await expectIntact(async () =>
        expect(await first.sh('cat /bricks/b?/films/shares/photos/hello')).toBe('hello\n'),
      );
      await mortar.until('its limit to be removed', async () => {
        return !(await first.sh('gluster volume quota films list 2>&1')).includes('/shares/photos');
      });
      const again = ['share', 'create', 'photos', '--volume', 'films', '--size', '64MiB'];
      let refused = await run(...again);
      await mortar.until('the limit to be gone from the reports', async () => {
        if (!refused.stderr.includes('an earlier share photos is still being deleted')) return true;
        refused = await run(...again);
        return false;
      });
      expect(refused.code).toBe(1);
      expect(refused.stderr).toContain('/shares/photos of films has files already');
      expect((await run('shares')).stdout).toContain('No shares');
      expect(await run(...again, '--use-files')).toMatchObject({ code: 0 });
    });

    test('all bricks are still up', async () => {
      const { items } = await mortar.get('/v1/volumes');
      expect(items[0].bricksUp).toEqual({ up: 4, down: 0, unknown: 0 });
    });
  });
}
