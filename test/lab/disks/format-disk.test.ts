// Formats blank disks with the real programs under a real systemd: interrupted after each action and resumed, refused if a disk has any
// content, and mounted again after a power failure.
import { mkdtemp, readFile, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'esbuild';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { syncDisks } from '../machinery/faults/power-cut.ts';
import { distributions } from '../machinery/host/lab-record.ts';
import { createLab } from '../machinery/lab.ts';

const diskSizeBytes = 512 * 1024 ** 2;
const root = new URL('../../..', import.meta.url).pathname;
const mountPoint = '/bricks/disk-1';
const unit = "'bricks-disk\\x2d1.mount'";

/** Unit, partition table and its announcement, filesystem, daemon-reload, enable, start. */
const deedsOf = (hasPartition: boolean) => (hasPartition ? 7 : 5);

for (const distribution of distributions) {
  describeLab(`a blank disk on ${distribution}`, () => {
    const lab = createLab({
      name: `format-disk-${distribution}`,
      distribution,
      servers: 1,
      disks: 2,
      diskSizeBytes,
    });
    beforeAll(async () => {
      await lab.start();
      const directory = await mkdtemp(join(tmpdir(), 'mortar-inside-'));
      const outfile = join(directory, 'inside.mjs');
      const entryPoints = [join(root, 'test/lab/machinery/faults/format-disk-inside.ts')];
      await build({ entryPoints, outfile, bundle: true, platform: 'node', format: 'esm', logLevel: 'error' });
      await lab.server(1).writeFile('/opt/inside.mjs', await readFile(outfile));
      await lab
        .server(1)
        .writeFile('/opt/node', await readFile(await realpath(join(root, 'node_modules/.bin/node'))), 0o755);
      await rm(directory, { recursive: true });
    }, 240_000);
    afterAll(() => lab.stop());

    async function format(hasPartition: boolean, killAfter = 0) {
      const declared = {
        mountPoint,
        device: '/dev/vdb',
        serial: null,
        sizeBytes: diskSizeBytes,
        hasPartition,
      };
      const step = { kind: 'format-disk', server: 'any', ...declared };
      const input = JSON.stringify({ step, declared: [declared], killAfter });
      const { code, stdout, stderr } = await lab.server(1).run(['/opt/node', '/opt/inside.mjs'], { input });
      return code === 0 ? JSON.parse(stdout) : { kind: 'killed', stderr };
    }

    async function clear(): Promise<void> {
      await lab.server(1).sh(`
        systemctl disable --quiet --now ${unit} 2>/dev/null || umount ${mountPoint} 2>/dev/null || true
        rm -f /etc/systemd/system/${unit}; systemctl daemon-reload; rmdir ${mountPoint} 2>/dev/null || true
        [ ! -b /dev/vdb1 ] || wipefs --quiet --all --force /dev/vdb1 || true
        kernel=/sys/dev/block/$(stat --format %Hr:%Lr /dev/vdb); tries=100
        while ls $kernel/*/partition >/dev/null 2>&1 && [ $((tries -= 1)) != 0 ]; do
          partx --delete --nr 1 /dev/vdb 2>/dev/null || sleep 0.05
        done
        wipefs --quiet --all --force /dev/vdb`);
    }

    const deviceOn = async () =>
      (await lab.server(1).sh(`findmnt --noheadings --output SOURCE,FSTYPE ${mountPoint} || true`)).trim();

    for (const hasPartition of [false, true]) {
      const target = hasPartition ? '/dev/vdb1' : '/dev/vdb';
      const what = hasPartition ? 'with a partition' : 'as a whole';

      test(`is formatted ${what} and mounted, once`, async () => {
        await clear();
        expect(await format(hasPartition)).toEqual({
          kind: 'done',
          message: `formatted /dev/vdb and mounted it on ${mountPoint}`,
          deeds: deedsOf(hasPartition),
        });
        expect(await deviceOn()).toMatch(new RegExp(`^${target} +xfs$`));
        expect(await lab.server(1).sh(`xfs_info ${mountPoint}`)).toContain('isize=512');
        expect(await format(hasPartition)).toMatchObject({
          message: 'already done',
          deeds: 0,
        });
      });

      test(`is mounted ${what} again after a power cut, with what was synced on it`, async () => {
        const server = lab.server(1);
        await server.sh(`echo precious >${mountPoint}/file; ${syncDisks}`);
        await server.powerCut();
        await server.boot();
        expect(await deviceOn()).toMatch(/xfs$/);
        await expectIntact(async () =>
          expect(await server.readFile(`${mountPoint}/file`)).toBe('precious\n'),
        );
        expect(await format(hasPartition)).toMatchObject({
          message: 'already done',
          deeds: 0,
        });
      });

      // Each variant is interrupted on one distribution only, because the interruption does not depend on it.
      if (hasPartition !== (distribution === 'trixie')) continue;

      test.each(Array.from({ length: deedsOf(hasPartition) - 1 }, (_, index) => index + 1))(
        `is formatted ${what} although the process was killed after deed %i`,
        async (killAfter) => {
          await clear();
          expect(await format(hasPartition, killAfter)).toEqual({ kind: 'killed', stderr: '' });
          expect(await deviceOn()).toBe('');
          expect(await format(hasPartition)).toEqual({
            kind: 'done',
            message: expect.any(String),
            deeds: expect.any(Number),
          });
          expect(await deviceOn()).toMatch(new RegExp(`^${target} +xfs$`));
        },
      );

      test(`is formatted again ${what} when mkfs was cut off`, async () => {
        await clear();
        expect(await format(hasPartition, deedsOf(hasPartition) - 3)).toMatchObject({ kind: 'killed' });
        // sb_inprogress, which mkfs clears as its last action.
        await lab.server(1).sh(`printf '\\001' | dd of=${target} bs=1 seek=126 conv=notrunc status=none`);
        expect(await format(hasPartition)).toEqual({
          kind: 'done',
          message: expect.any(String),
          deeds: expect.any(Number),
        });
        expect(await deviceOn()).toMatch(new RegExp(`^${target} +xfs$`));
      });
    }

    test.each([
      ['a filesystem', 'mkfs.xfs -q -L data /dev/vdb', /is not blank: it has xfs “data”/],
      ['an ext4', 'mkfs.ext4 -q -L data /dev/vdb', /is not blank: it has ext4 “data”/],
      ['a partition table', 'sgdisk --new=1:0:0 /dev/vdb >/dev/null', /is not blank: it has (PMBR, )?gpt/],
      ['a mount elsewhere', 'mkfs.xfs -q /dev/vdb; mount /dev/vdb /mnt', /is mounted on \/mnt/],
      [
        'a mount in another namespace',
        'mkfs.xfs -q /dev/vdb; unshare --mount sh -c "mount /dev/vdb /mnt; wipefs -afq /dev/vdb; exec sleep 60" >/dev/null 2>&1 & echo $! >/opt/sleeper; sleep 1',
        /is in use by a program, or mounted where/,
      ],
      [
        'partitions that only the kernel remembers',
        'sgdisk --new=1:0:0 /dev/vdb >/dev/null; partx --update /dev/vdb; dd if=/dev/zero of=/dev/vdb bs=1M count=1 status=none; dd if=/dev/zero of=/dev/vdb bs=1M seek=511 count=1 status=none',
        /the kernel still knows partitions/,
      ],
    ])('with %s is refused, and not a byte of it changes', async (_, prepare, sentence) => {
      await clear();
      const server = lab.server(1);
      await server.sh(prepare);
      const sum = () => server.sh('cksum </dev/vdb');
      const before = await sum();
      for (const hasPartition of [false, true]) {
        const outcome = await format(hasPartition);
        await expectIntact(async () => expect(await sum()).toBe(before));
        expect(outcome).toMatchObject({
          kind: 'refused',
          message: expect.stringMatching(sentence),
          deeds: 0,
        });
      }
      await server.sh(
        'umount /mnt 2>/dev/null || true; [ ! -e /opt/sleeper ] || { kill "$(cat /opt/sleeper)"; rm /opt/sleeper; }',
      );
    });
  });
}
