// Space and inodes that no file holds cause no expansion, and their repair leaves all that a client can name or has open.
import { afterAll, beforeAll, expect, onTestFailed, test } from 'vitest';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { eagerPolicy } from '../machinery/cluster/eager-policy.ts';
import { spaceOf } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { diskPath } from '../machinery/servers/disks.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab, untilReported } from '../mortar.ts';
import { untilShown } from '../remedies/file-volumes.ts';
import { quickScan } from '../remedies/quick-scan.ts';
import { expectDone, runRepair, startRepair } from '../remedies/run-repair.ts';

const MiB = 1024 ** 2;
const unlinkGfid = 'aaaaaaaa-bbbb-4ccc-8ddd-eeeeeeeeeeee';
/** `link_of FILE` prints the gfid link of a file on a brick. `hold NAME SCRIPT` keeps the files of a script open until `release NAME`. */
const prelude = String.raw`link_of() {
  getfattr --absolute-names -e hex -n trusted.gfid "$1" | sed -nE 's|^trusted.gfid=0x((..)(..).{4})(.{4})(.{4})(.{4})|.glusterfs/\2/\3/\1-\4-\5-\6-|p'
}
hold() {
  systemd-run --quiet --unit=hold-$1 sh -ec "$2; touch /run/$1; until [ -e /run/$1.go ]; do sleep 0.2; done; md5sum <&3 >/run/$1.tmp; mv /run/$1.tmp /run/$1.sum"
  until [ -e /run/$1 ]; do sleep 0.1; done
}
release() { touch /run/$1.go; while systemctl -q is-active hold-$1; do sleep 0.1; done; cat /run/$1.sum; }`;

const mapOnly = `import ctypes, os, time
file = os.open('/mnt/unseen/old/mapped', os.O_RDONLY)
ctypes.CDLL(None).mmap(None, 4096, 1, 2, file, 0); os.close(file)
if os.fork() == 0: time.sleep(900)`;
const useLibrary = `import ctypes, time
api = ctypes.CDLL('libgfapi.so.0'); api.glfs_new.restype = ctypes.c_void_p
volume = ctypes.c_void_p(api.glfs_new(b'unseen'))
api.glfs_set_volfile_server(volume, b'tcp', b'gluster1', 24007); api.glfs_init(volume); time.sleep(900)`;

for (const distribution of triedDistributions()) {
  describeLab(`space that no file holds on ${distribution}`, () => {
    let mortar: MortarLab;
    const on = (server: number, script: string) => mortar.lab.server(server).sh(`${prelude}\n${script}`);
    const onAll = (script: string) => Promise.all([1, 2, 3].map((server) => on(server, script)));
    const say = async (...words: string[]) => (await runMortar(words, { url: mortar.url })).stdout;
    const mount = (name: string, host = 'localhost') =>
      `umount /mnt/${name} 2>/dev/null || true; mkdir -p /mnt/${name}; mount -t glusterfs ${host}:/${name} /mnt/${name}; cd /mnt/${name}`;

    async function create(
      name: string,
      shape: string,
      bricks: readonly string[],
      options = '',
    ): Promise<void> {
      onTestFailed(async () => {
        const log = (await onAll('journalctl -u mortar-privileged -n 20 -o cat')).join('');
        const shown = [await say('findings'), await say('volumes', name), await say('plans'), log];
        process.stderr.write(shown.join('\n'));
      });
      await on(1, `gluster --mode=script volume create ${name} ${shape} ${bricks.join(' ')}`);
      if (options !== '') await on(1, `gluster --mode=script volume set ${name} ${options}`);
      await on(1, `gluster volume start ${name}`);
      await untilReported(mortar, name, bricks.length);
    }

    /** Returns the finding about low space. */
    async function untilHeldBack(name: string): Promise<{ sentence: string; remedy: string }> {
      await mortar.until(`the decision about ${name}`, async () => {
        const { decision } = await mortar.get(`/v1/volumes/${name}`);
        expect(decision.sentence).toContain(`mortar repair space-wasted ${name}`);
        return true;
      });
      return mortar.until('the finding', async () => {
        const { items } = await mortar.get('/v1/findings?code=volume-low-on-space');
        return items.find(
          ({ subject, sentence }: Record<string, string>) =>
            subject === name && sentence?.includes('no file'),
        );
      });
    }

    async function expectNeverExpanded(name: string): Promise<void> {
      await mortar.until(`${name} to need nothing`, async () => {
        return (await mortar.get(`/v1/volumes/${name}`)).decision.kind === 'nothing-to-do';
      });
      expect(await say('plans')).not.toMatch(/expand|grow/);
    }

    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `waste-${distribution}`,
        distribution,
        servers: 4,
        clients: 1,
        disks: 3,
        diskSizeBytes: 400 * MiB,
        agentLines: quickScan,
      });
    });
    afterAll(() => mortar?.stop());

    test('a volume full of orphans is not expanded, and its repair leaves what is named or open', async () => {
      const brick = '/bricks/b1/media';
      await create(
        'media',
        'replica 3',
        [1, 2, 3].map((n) => `gluster${n}:${brick}`),
      );
      await on(
        1,
        `${mount('media')}; mkdir -p old/deep
        for n in 1 2 3 4; do fallocate -l 45M old/film$n; done; ln -s /nowhere old/deep/link
        for name in kept half old/read old/unread old/far; do head -c 1M /dev/urandom >$name; done; md5sum kept half >~/sums`,
      );
      const sums = await on(1, 'for name in read unread; do md5sum </mnt/media/old/$name; done');
      await on(
        2,
        `${mount('media')}; hold read 'exec 3<>/mnt/media/old/read; sync /dev/fd/3'; hold unread 'exec 3</mnt/media/old/unread'`,
      );
      const farSum = await on(1, 'md5sum </mnt/media/old/far');
      await on(4, `${mount('media', 'gluster1')}; hold far 'exec 3</mnt/media/old/far'`);
      const links = await on(
        1,
        `cd ${brick}; for name in half old/read old/unread old/far; do link_of $name; done | xargs`,
      );
      await onAll(`rm -rf ${brick}/old`);
      for (const server of [1, 2]) await on(server, `rm ${brick}/half`);
      await mortar.send('PUT', '/v1/volumes/media/policy', eagerPolicy(6));

      const finding = await untilHeldBack('media');
      expect(finding.sentence).toMatch(/includes 18\d(\.\d)? MiB and \d+ inodes that no file holds/);
      expect(finding.remedy).toContain('mortar repair volume-low-on-space media');
      await untilShown(mortar, ['space-wasted', 'media'], (shown) => /that are open on gluster4/.test(shown));
      const preview = await runRepair(mortar, ['brick-tampered', `gluster3:${brick}`]);
      expect(preview).toMatch(/film\d.*loses \d+ entries without a name \(18\d MiB\) for good/s);
      expect(preview).not.toContain('cannot check');
      await expectNeverExpanded('media');

      for (const server of mortar.lab.servers.slice(0, 3)) {
        const { freeBytes, sizeBytes } = await spaceOf(server, '/bricks/b1');
        expect(freeBytes / sizeBytes).toBeGreaterThan(0.75);
      }
      await expectIntact(() => onAll(`cd ${brick}; ls ${links}`));
      expect(await on(3, `find ${brick}/.glusterfs/?? -xtype l`)).toBe('');
      await expectIntact(async () => expect(await on(2, 'release read; release unread')).toBe(sums));
      await expectIntact(async () => expect(await on(4, 'release far')).toBe(farSum));
      await expectIntact(() => on(1, `${mount('media')}; grep kept ~/sums | md5sum -c`));
    }, 300_000);

    test('files that only their program knows of are not freed', async () => {
      const brick = '/bricks/b1/unseen';
      await create('unseen', '', [`gluster1:${brick}`]);
      await on(
        1,
        `${mount('unseen')}; mkdir old; fallocate -l 45M old/film; seq 9999 | tee old/mapped >old/short`,
      );
      const links = await on(
        1,
        `cd ${brick}; for name in old/mapped old/short; do link_of $name; done | xargs`,
      );
      await mortar.lab.server(4).writeFile('/run/map.py', mapOnly);
      await on(
        4,
        `${mount('unseen', 'gluster1')}; mkdir /mnt/short; mount -t glusterfs -o enable-ino32 gluster1:unseen /mnt/short
        hold short 'exec 3</mnt/short/old/short'; systemd-run --quiet --unit mapped --service-type forking python3 /run/map.py`,
      );
      await on(1, `rm -r ${brick}/old`);
      for (const server of [1, 4]) {
        await mortar.lab.server(server).writeFile('/run/library.py', useLibrary);
        await on(server, 'systemd-run --quiet --unit library python3 /run/library.py');
      }
      await untilShown(mortar, ['space-wasted', 'unseen'], (shown) => /orphans/.test(shown));
      const { id } = await startRepair(mortar, ['space-wasted', 'unseen']);
      for (const server of [4, 1]) {
        const reason = `python3 on gluster${server} can have deleted files open`;
        await mortar.until(reason, async () => (await say('plan', 'show', id)).includes(reason), 120_000);
        await on(server, 'systemctl stop library');
      }
      await expectDone(mortar, id);
      expect(await on(1, `find ${brick} -size +40M`)).toBe('');
      await expectIntact(() => on(1, `cd ${brick}; ls ${links}`));
      await on(4, 'release short; systemctl stop mapped');
    }, 300_000);

    test('shards without a file are freed on all subvolumes, with closed files', async () => {
      const brick = '/bricks/b1/images';
      const options = 'features.shard on features.shard-block-size 4MB';
      await create(
        'images',
        '',
        [1, 2, 3].map((n) => `gluster${n}:${brick}`),
        options,
      );
      await on(
        1,
        `${mount('images')}; for name in live restored open orphan gone; do head -c 17M /dev/urandom >$name; done
        md5sum live restored >~/sums; md5sum <open >~/open`,
      );
      await on(1, `hold open 'exec 3<>/mnt/images/open; sync /dev/fd/3; rm /mnt/images/open'`);
      await on(2, `cd ${brick}/.glusterfs; head -c 1M /dev/zero >unlink/${unlinkGfid}`);
      await onAll(
        `cd ${brick}; for name in gone restored; do [ ! -e $name ] || rm $(link_of $name); done; rm -f gone orphan`,
      );
      const shards = async () => (await onAll(`ls ${brick}/.shard`)).join('').trim().split('\n').length;
      const before = await shards();

      await untilShown(
        mortar,
        ['space-wasted', 'images'],
        (shown) => /orphans/.test(shown) && /closed files/.test(shown),
      );
      await runRepair(mortar, ['space-wasted', 'images']);
      expect(await shards()).toBe(before - 8);
      expect(await on(2, `cd ${brick}/.glusterfs; ls unlink | grep -c ${unlinkGfid} || true`)).toBe('0\n');
      await expectIntact(async () => expect(await on(1, 'release open')).toBe(await on(1, 'cat ~/open')));
      // Without its link, no client can open it.
      await onAll(`cd ${brick}; [ ! -e restored ] || ln -f restored $(link_of restored) || true`);
      await expectIntact(() => on(1, `${mount('images')}; md5sum -c ~/sums`));
    }, 300_000);

    test.each([
      ['replica', 'replica 3', ''],
      ['disperse', 'disperse 3 redundancy 1', ''],
      ['sharded', '', ' features.shard on features.shard-block-size 4MB'],
    ])(
      'the trash of a %s volume is named, and emptied after an approval',
      async (name, shape, options) => {
        const bricks = [1, 2, 3].map((n) => `gluster${n}:/bricks/b2/${name}`);
        await create(name, shape, bricks);
        await on(
          1,
          `gluster --mode=script volume set ${name} features.trash on features.trash-max-filesize 1GB${options}`,
        );
        const usedMiB = async () =>
          (await onAll(`du -sm /bricks/b2/${name} | cut -f1`)).reduce((sum, text) => sum + Number(text), 0);
        await on(
          1,
          `${mount(name)}; mkdir deep; head -c 1M /dev/urandom | tee kept >.trashcan/notes; md5sum kept .trashcan/notes >~/sums
        for file in film deep/film; do head -c 20M /dev/urandom >$file; done`,
        );
        await on(1, `${mount(name)}; rm film deep/film`);
        const before = await usedMiB();
        // XFS may have preallocated more.
        expect(
          await say('volume', 'usage', name, '--refresh'),
          await on(1, `cd /bricks/b2/${name}; find .trashcan .glusterfs/00/00 -ls`),
        ).toMatch(/Trash: +[4-7]\d(\.\d)? MiB in 2 files/);
        expect(await runRepair(mortar, ['trash-kept', name], 30_000)).toMatch(/the trash of \S+ loses/);
        const usage = await say('volume', 'usage', name, '--refresh');
        expect(usage).not.toContain('Trash');
        if (name === 'sharded') {
          expect(usage).toMatch(/Orphans: +[3-6]\d(\.\d)? MiB/);
          await runRepair(mortar, ['space-wasted', name], 30_000);
        }
        expect(before - (await usedMiB())).toBeGreaterThan(38);
        await expectIntact(() => on(1, `${mount(name)}; md5sum -c ~/sums`));
        expect(await on(1, `find /mnt/${name}/.trashcan -type f -printf %f`)).toBe('notes');
      },
      300_000,
    );

    test('the leaked inodes of a small ext4 cause no expansion, and are freed', async () => {
      await on(
        1,
        `mkfs.ext4 -q -N 1000 ${diskPath(3)}; mkdir /bricks/small; mount ${diskPath(3)} /bricks/small`,
      );
      await create('jobs', '', ['gluster1:/bricks/small/jobs']);
      const freePercent = "$(( 100 * $(stat -f -c '%d / %c' /bricks/small) ))";
      await on(
        1,
        `${mount('jobs')}; echo kept >kept
        while [ ${freePercent} -gt 8 ]; do touch $(seq -f job%g 10); rm job*; done`,
      );
      await mortar.send('PUT', '/v1/volumes/jobs/policy', eagerPolicy(2));

      const { sentence } = await untilHeldBack('jobs');
      expect(sentence).toMatch(/of its inodes free.* and \d{3} inodes that no file holds/);
      await runRepair(mortar, ['volume-low-on-space', 'jobs']);
      await expectNeverExpanded('jobs');
      expect(Number(await on(1, `echo ${freePercent}`))).toBeGreaterThan(60);
      await expectIntact(() => on(1, `${mount('jobs')}; grep kept kept; touch $(seq -f job%g 100)`));

      // Files are demand.
      await on(1, 'fallocate -l 250M /mnt/jobs/large');
      await mortar.until('the expansion', async () => /expand/.test(await say('plans')));
    }, 300_000);
  });
}
