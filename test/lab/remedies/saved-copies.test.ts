// `mortar saved` on volumes whose two subvolumes are on different servers.

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { SavedCopyView } from '../../../coordinator/api/views/saved-view.ts';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeFreshly, expectRestored, findSaved, shellPath } from '../machinery/clients/saved-copies.ts';
import { setAcl } from '../machinery/clients/set-acl.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab, untilReported } from '../mortar.ts';
import { blockBytes, save, saveSharded } from './save-by-hand.ts';

const oddText = String.raw`-a 'b" $x\012\377`;
const grant = setAcl('u::6,u:1005:4,g::0,m::4,o::0');
const inherit = setAcl('u::7,u:1009:7,g::5,m::7,o::5', 'default');

/** Renamed files have link files. The root has a default ACL that nothing restored may inherit. */
const files = `
mkdir tree tree/sub tree/empty docs; cd tree
for n in $(seq 12); do echo "content $n" >tmp$n; mv tmp$n file$n; done
ln file1 sub/hard1; ln file1 hard2; ln file2 sub/${shellPath(oddText)}; : >blank; mkfifo pipe
ln -s /srv/outside out; chown -h 12:13 out; echo long >sub/$(printf 'n%.0s' $(seq 255))
echo end | dd of=sparse bs=1M seek=40 status=none
chown 1001:1002 file3 sub; chmod 4750 file3; chmod 2770 sub
${grant} file4; ${setAcl('u::7,u:1006:5,g::7,m::7,o::0')} sub; ${inherit} sub
setfattr -n user.colour -v blue file5 sub; setfattr -n 'user.a=b%c' -v 0x00ff0a file5; setfattr -n user.empty file5
cd ..
for name in secret modes ${shellPath(oddText)}; do
  echo old >"docs/$name"; chown 1001:1002 "docs/$name"; ${grant} "docs/$name"; setfattr -n user.k -v v "docs/$name"
done
touch -d '2020-02-02 02:02:02 UTC' docs/secret tree
${inherit} .`;

describeLab('saved copies', () => {
  describe.each(triedDistributions())('on %s', (distribution) => {
    let mortar: MortarLab;
    const on = async (server: number, script: string): Promise<string> => {
      await mortar.lab.server(server).writeFile('/opt/script', script);
      return mortar.lab.server(server).sh('bash -e /opt/script', { timeoutMs: 120_000 });
    };
    const saved = async (...words: string[]): Promise<{ code: number | null; said: string }> => {
      const { code, stdout, stderr } = await runMortar(['saved', ...words], { url: mortar.url });
      return { code, said: (stdout + stderr).replaceAll(/\s+/g, ' ') };
    };
    const list = async (): Promise<SavedCopyView[]> => (await mortar.get('/v1/saved-copies')).items;
    const seen = (path: string, volume = 'spread') => describeFreshly(mortar, volume, path);
    const idOf = async (path: string) => (await findSaved(mortar, { volume: 'spread', path })).id;
    const done = { code: 0, said: expect.stringContaining(' restored ') };
    const failed = (text: string) => ({ code: 2, said: expect.stringContaining(text) });
    const before: Record<string, string> = {};

    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `saved-${distribution}`,
        distribution,
        servers: 3,
        slots: ['/bricks/b1', '/bricks/b2'],
      });
      const bricks = (slot: number, volume: string, servers: number[]) =>
        servers.map((n) => `gluster${n}:/bricks/b${slot}/${volume}`).join(' ');
      const volumes = {
        spread: bricks(1, 'spread', [1, 2]),
        images: bricks(1, 'images', [1, 2]),
        judged: `replica 3 arbiter 1 ${bricks(1, 'judged', [1, 2, 3])} ${bricks(2, 'judged', [2, 3, 1])}`,
      };
      const first = mortar.lab.server(1);
      for (const [name, shape] of Object.entries(volumes)) {
        await first.sh(`gluster --mode=script volume create ${name} ${shape}`);
        if (name === 'images')
          await first.sh('gluster volume set images features.shard on features.shard-block-size 4MB');
        await first.sh(`gluster volume start ${name}`);
        await first.sh(`mkdir /mnt/${name}; mount -t glusterfs -o acl localhost:/${name} /mnt/${name}`);
      }
      for (const server of [1, 2, 3]) await on(server, 'mkdir /srv/outside');
      await on(1, `cd /mnt/spread; ${files}\ncd /mnt/judged; ${files}`);
      await on(
        1,
        `cd /mnt/images; mkdir vms
        for at in 0 3 9 13 17 30; do dd if=/dev/urandom of=vms/a.img bs=1M seek=$at count=2 conv=notrunc status=none; done
        truncate -s 64M vms/a.img; chown 107:107 vms/a.img; ${grant} vms/a.img; head -c 9M /dev/urandom >old.img`,
      );
      for (const path of ['tree', 'docs/secret', 'docs/modes', `docs/${oddText}`]) {
        before[path] = await seen(path);
        for (const server of [1, 2])
          await save(on, server, 'spread', `/bricks/b1/spread/${path}`, {}, path !== 'docs/modes');
      }
      for (const server of [1, 2, 3])
        for (const slot of [1, 2]) {
          // Each replica has missed other files.
          const missing = (n: number, script: string) =>
            on(n, `export TAR_OPTIONS='--exclude=file${n + 5} --exclude=file${n + 8}'\n${script}`);
          await save(missing, server, 'judged', `/bricks/b${slot}/judged/tree`);
        }
      await saveSharded(on, 'vms/a.img', 64 * 1024 ** 2);
      for (const server of [1, 2]) await save(on, server, 'images', '/bricks/b1/images/old.img');
      await untilReported(mortar, 'judged', 6);
      await mortar.until(
        'all parts to be listed',
        async () => (await list()).flatMap(({ parts }) => parts).length === 15,
        90_000,
      );
    });
    afterAll(() => mortar?.stop());

    test('lists each file or directory once', async () => {
      const rows = (await list()).map(({ volume, path, type }) => `${volume} ${path} ${type}`);
      expect(rows.sort()).toEqual([
        'images old.img file',
        'images vms/a.img file',
        'judged tree directory',
        `spread docs/${oddText} file`,
        'spread docs/modes attributes',
        'spread docs/secret file',
        'spread tree directory',
      ]);
      expect((await saved('images')).said).toMatch(/64(\.0)? MiB .*\/vms\/a\.img/);
    });

    test('restores a directory of two servers to its place', async () => {
      expect(await on(2, 'cat /var/backups/mortar/spread/*.tar | tar -tvi')).toContain('---------T');
      await on(1, 'rm -r /mnt/spread/tree');
      expect(await saved('restore', await idOf('tree'))).toEqual(done);
      const found = await seen('tree');
      await expectIntact(() => expect(found).toBe(before.tree));
      expect(found).toContain('/sub/hard1 regular file 0:0 644 10');
      expect(await on(1, 'cd /mnt/spread; ls -A; stat -c %Y tree')).toBe('docs\ntree\n1580608922\n');
      expect(Number(await on(1, 'du -k /mnt/spread/tree/sparse | cut -f 1'))).toBeLessThan(2_048);
    });

    test('restores a directory of replicas and arbiters', async () => {
      await expectRestored(mortar, { volume: 'judged', path: 'tree' }, await seen('tree', 'judged'));
    });

    test('restores a file with an odd name', async () => {
      await expectRestored(
        mortar,
        { volume: 'spread', path: `docs/${oddText}` },
        before[`docs/${oddText}`] ?? '',
      );
    });

    test('overwrites nothing unasked, and keeps what it replaces', async () => {
      const id = await idOf('docs/secret');
      await on(1, 'echo new >/mnt/spread/docs/secret');
      const present = await seen('docs/secret');
      expect(await saved('restore', id)).toEqual(failed('/docs/secret exists'));
      await expectIntact(async () => expect(await seen('docs/secret')).toBe(present));
      expect(await saved('restore', id, '--replace')).toEqual({
        code: 0,
        said: expect.stringContaining(`.replaced-${id}`),
      });
      await expectIntact(async () => {
        expect(await seen('docs/secret')).toBe(before['docs/secret']);
        expect(await seen(`docs/secret.replaced-${id}`)).toBe(present);
      });
      const read = (user: string) =>
        on(1, `setpriv ${user} --clear-groups cat /mnt/spread/docs/secret 2>&1 || true`);
      await expect.poll(() => read('--reuid 1005 --regid 1005'), { timeout: 10_000 }).toBe('old\n');
      expect(await read('--reuid 1007 --regid 1002')).toContain('Permission denied');
    });

    test('follows no link out of the volume, and leaves nothing behind', async () => {
      expect(await saved('restore', await idOf('tree'), '--to', 'tree/out/stolen')).toEqual(
        failed('has no directory'),
      );
      for (const server of [1, 2])
        expect(await on(server, 'ls -A /srv/outside; ls -A /bricks/b1/spread | grep mortar || true')).toBe(
          '',
        );
    });

    test('restores saved attributes', async () => {
      await on(
        1,
        'cd /mnt/spread/docs; setfattr -x system.posix_acl_access modes; chown 0:0 modes; chmod 666 modes; setfattr -n user.new modes',
      );
      await expectRestored(mortar, { volume: 'spread', path: 'docs/modes' }, before['docs/modes'] ?? '');
      const [id, present] = [await idOf('docs/modes'), await seen('docs/modes')];
      expect(await saved('restore', id, '--replace')).toEqual(done);
      await expectIntact(async () => expect(await seen('docs/modes')).toBe(before['docs/modes']));
      const former = async () => (await list()).find((copy) => copy.path === 'docs/modes' && copy.id !== id);
      await expect.poll(former, { timeout: 60_000 }).toBeDefined();
      expect(await saved('restore', (await former())?.id ?? '', '--replace')).toEqual(done);
      await expectIntact(async () => expect(await seen('docs/modes')).toBe(present));
    });

    test('restores nothing while its mount cannot reach a brick', async () => {
      const { id } = await findSaved(mortar, { volume: 'judged', path: 'tree' });
      const third = mortar.lab.server(3);
      await third.sh(
        `nft 'add table inet test; add chain inet test in { type filter hook input priority 0; }; add rule inet test in iifname != lo tcp dport 49152-60999 tcp flags syn reject with tcp reset'`,
      );
      const result = await saved('restore', id, '--to', 'unreached');
      await third.sh('nft delete table inet test');
      expect(result).toEqual(failed('a brick of judged does not respond'));
      await expectIntact(async () => expect(await on(1, 'ls -A /mnt/judged')).toBe('docs\ntree\n'));
    });

    test('restores a sharded file whole, with its holes', async () => {
      const image = await seen('vms/a.img', 'images');
      await on(1, 'rm /mnt/images/vms/a.img');
      const { id } = await findSaved(mortar, { volume: 'images', path: 'vms/a.img' });
      expect(await saved('restore', id)).toEqual(done);
      await expectIntact(async () => expect(await seen('vms/a.img', 'images')).toBe(image));
      expect(Number(await on(1, 'du -m /mnt/images/vms/a.img | cut -f 1'))).toBeLessThan(32);
    });

    test('restores the first block of a sharded file only on request', async () => {
      const id = (await list()).find(({ path }) => path === 'old.img')?.id ?? '';
      expect(await saved('restore', id, '--to', 'part.img')).toEqual(failed('only one block'));
      expect(await saved('restore', id, '--to', 'part.img', '--partial')).toEqual(done);
      await expectIntact(() =>
        on(1, `cd /mnt/images; cmp part.img <(head -c ${blockBytes} old.img; head -c 5M /dev/zero)`),
      );
    });

    test('restores owners although root is squashed', async () => {
      await mortar.lab.server(1).sh('gluster volume set spread server.root-squash on');
      const result = await saved('restore', await idOf('docs/secret'), '--to', 'docs/squashed');
      await mortar.lab.server(1).sh('gluster volume set spread server.root-squash off');
      expect(result).toEqual(done);
      await expectIntact(async () => expect(await seen('docs/squashed')).toBe(before['docs/secret']));
    });

    test('restores nothing beyond a quota', async () => {
      const first = mortar.lab.server(1);
      await on(1, 'mkdir /mnt/judged/small');
      await first.sh('gluster volume quota judged enable', { timeoutMs: 120_000 });
      await first.sh('gluster volume quota judged limit-usage /small 1KB');
      const { id } = await findSaved(mortar, { volume: 'judged', path: 'tree' });
      expect(await saved('restore', id, '--to', 'small/tree')).toEqual(failed('quota'));
      await expect
        .poll(() => on(1, 'cd /mnt/judged; ls -A . small | xargs'), { timeout: 10_000 })
        .toBe('.: docs small tree small:\n');
    });

    test('restores nothing from a damaged archive', async () => {
      await on(
        2,
        'cd /var/backups/mortar/spread; file=$(ls -S *.tar | head -1); truncate -s $(($(stat -c %s $file) / 2)) $file',
      );
      expect(await saved('restore', await idOf('tree'), '--beside')).toEqual(
        failed('on gluster2 is damaged'),
      );
      await expect.poll(() => on(1, 'ls -A /mnt/spread'), { timeout: 10_000 }).toBe('docs\ntree\n');
    });

    test('deletes copies with all their parts, after consent', async () => {
      const count = async (volume: string) =>
        (await Promise.all([1, 2].map((server) => on(server, `ls -A /var/backups/mortar/${volume}`))))
          .join('')
          .split('\n').length - 1;
      const others = await count('spread');
      const words = ['delete', '--older-than', '1s', '--volume', 'images'];
      expect(await saved(...words)).toEqual({
        code: 1,
        said: expect.stringMatching(/\/vms\/a\.img of images .* lost for good.*--yes/),
      });
      expect(await count('images')).toBeGreaterThan(10);
      expect(await saved(...words, '--yes')).toMatchObject({ code: 0 });
      expect([await count('images'), await count('spread')]).toEqual([0, others]);
      await expect
        .poll(async () => (await saved('images')).said, { timeout: 10_000 })
        .toContain('No saved copies.');
    });
  });
});
