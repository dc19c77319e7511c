// Runs the program of the census on directories. lab/moves/verified.test.ts has GlusterFS, its changelog and its clients.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { asDigits } from '../../../../../agent/privileged/brick/handles.ts';
import { gfidOfList } from '../../../../../agent/privileged/brick/list-store.ts';
import { pathText } from '../../../../../shared/lib/path-text.ts';
import {
  type CensusBricks,
  canTakeCensus,
  gfidOf,
  makeCensusBricks,
} from '../../../../support/agent/census-bricks.ts';
import { bundleReader } from '../../../../support/agent/reader-program.ts';

const reader = await bundleReader();
afterAll(reader.remove);

const place = (path: string): string => `${gfidOf(dirname(path))}/${basename(path)}`;
const deleted = (path: string): string[] => [`E${gfidOf(path)}`, '5', place(path), '', ''];
const renamed = (from: string, to: string): string[] => [`E${gfidOf(from)}`, '8', place(from), place(to)];
const chmod = (path: string): string[] => [`M${gfidOf(path)}`, '38'];
const logs = '0/.glusterfs/changelogs';

function record(files: string, count = 2, settings = {}): CensusBricks {
  const directory = mkdtempSync(join(tmpdir(), 'mortar-census-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const bricks = makeCensusBricks(reader, directory, count);
  bricks.sh(files);
  bricks.stamp();
  bricks.onAll('open', settings);
  bricks.onAll('before');
  return bricks;
}

function differences(bricks: CensusBricks, leaving?: number): Record<string, string[]> {
  bricks.onAll('after');
  bricks.onAll('changes');
  const { names: _, report: __, ...kinds } = bricks.compare(leaving);
  return Object.fromEntries(
    Object.entries(kinds).flatMap(([kind, { count, examples }]) =>
      count === 0 ? [] : [[kind, examples.sort()]],
    ),
  );
}

describe.skipIf(!canTakeCensus())('a census', { timeout: 120_000 }, () => {
  test('finds what no client has done', () => {
    const bricks = record(`mkdir {0,1}/{d,empty}; cd 0/d
      for name in moved lost first pair marked twice owner mode short tagged other; do echo text >$name; done
      ln first second; ln pair pair2; ln -s / link; mkfifo fifo; attribute tagged user.tag a`);
    bricks.sh(`mv 0/d/* 1/d; rmdir ?/empty; chmod 700 1/d; cd 1/d
      rm lost second; chmod 1000 marked; attribute marked trusted.glusterfs.dht.linkto x
      cp -a twice pair2 ../../0/d; rm pair2; touch ../../0/d/other; attribute ../../0/d/other trusted.gfid 0123456789abcdef
      chown 7 owner; chmod 600 mode; : >short; attribute tagged user.tag b`);
    bricks.log(1, ...chmod('d/lost'), ...chmod('d/short'), `D${gfidOf('d/owner')}`);
    expect(differences(bricks)).toEqual({
      lost: ['d/lost', 'd/marked', 'd/second', 'empty'],
      doubled: ['d/other', 'd/pair', 'd/pair2', 'd/twice'],
      changed: ['d', 'd/mode', 'd/owner', 'd/short', 'd/tagged'],
    });
    expect(bricks.sh('cat moves/report')).toContain('changed\td/owner\thad owner 0:0, mode 644, 5 bytes\n');
  });

  test('excuses what clients have done on any subvolume, but lists changed directories', () => {
    const bricks = record(`mkdir {0,1}/{d,private}; cd 0
      for name in d/inside gone old new victim mode short; do echo text >$name; done`);
    bricks.sh(`mv 0/d 0/e; mv 1/d 1/e; chmod 700 ?/private; cd 0
      rm gone victim; mv old fresh; mv new ../1/victim; chmod 600 mode; : >short`);
    bricks.log(0, ...renamed('d', 'e'), ...renamed('old', 'fresh'), ...chmod('mode'), ...chmod('private'));
    bricks.sh(`cp ${logs}/CHANGELOG ${logs}/2026/01/01/CHANGELOG.$(date +%s); : >${logs}/CHANGELOG`);
    bricks.log(1, ...deleted('gone'), '', '', ...renamed('new', 'victim'), `D${gfidOf('short')}`, 'E12');
    expect(differences(bricks)).toEqual({ directories: ['private'] });
  });

  test('doubts the deletion of a moved file on a server that has restarted', () => {
    const bricks = record('touch 0/moved 1/stayed');
    bricks.sh(`rm 0/moved 1/stayed; sed -i 's/"boot": "/&x/' 1/.glusterfs/mortar-census/start`);
    bricks.log(1, ...deleted('moved'), ...deleted('stayed'));
    expect(differences(bricks)).toEqual({ doubtful: ['moved'] });
  });

  test('leaves the files of a leaving brick to its search, but not its directories', () => {
    const bricks = record('touch 1/unmoved 1/old-copy; mkdir 1/only-here');
    bricks.sh('cp -a 1/old-copy 0');
    expect(differences(bricks, 1)).toEqual({ lost: ['only-here'] });
  });

  test('reports any name on one line, and all paths in a file', () => {
    const bricks = record(String.raw`touch 0/$'a "ü\n\xff\\' 0/f{1..9}`, 1);
    bricks.sh('rm 0/*');
    const odd = pathText(Buffer.concat([Buffer.from('a "ü\n'), Buffer.of(0xff, 0x5c)]));
    expect(differences(bricks)).toEqual({ lost: [odd, 'f1', 'f2', 'f3', 'f4'] });
    expect(bricks.sh('wc -l <moves/report')).toBe('10\n');
  });

  test('finds a directory that the walk has missed because it was being renamed', () => {
    // The walk skips .glusterfs, like a directory that it has finished.
    const bricks = record('mkdir 0/d; touch 0/d/file', 1);
    const handle = (path: string): string => gfidOf(path).replace(/(..)(..).*/, '$1/$2/$&');
    const link = (path: string, parent: string): string =>
      `mkdir -p ${dirname(handle(path))}; ln -s ../../${handle(parent)}/${path} ${handle(path)}`;
    bricks.sh(`cd 0/.glusterfs; mv ../d .; ${link('.glusterfs', '.')}; ${link('d', '.glusterfs')}`);
    bricks.log(0, ...renamed('d', '.glusterfs/d'));
    expect(differences(bricks)).toEqual({});
  });

  test('that version 0.2 has begun is finished', () => {
    const bricks = record(
      String.raw`cd 0; touch plain quotes long block lost; echo x >fragment; ln -s $'it\'s \xff\\' link; mknod device c 259 70000
      attribute quotes user.b 0x27220a09007f80; attribute quotes user.a 0x; attribute quotes user.ü 0x27
      attribute quotes security.selinux x; attribute fragment trusted.ec.size 0x0000000100000001
      attribute long user.long ${'ab'.repeat(700)}; attribute block user.b ${'a'.repeat(107)}`,
      1,
    );
    // The columns and digests are those that the released program writes for these files.
    const extras = {
      ...{
        '.': 'ac00623085bf099c',
        plain: 'ac00623085bf099c',
        fragment: 'ac00623085bf099c',
        lost: 'ac00623085bf099c',
      },
      ...{ block: '637add8a4762effd', device: 'a40f3f43b1b0ca1b', link: 'c414ff02e3c7a359' },
      ...{ long: 'dbbac691aa491e93', quotes: '44198ee8a851b7fb' },
    };
    const before = new DatabaseSync(bricks.sh('printf %s "$PWD/0/.glusterfs/mortar-census/before"'));
    before.exec('DROP TABLE list; CREATE TABLE list (parent, name, gfid, mode, uid, gid, size, extras)');
    for (const [name, digest] of Object.entries(extras)) {
      const [parent, gfid] = [name === '.' ? '' : gfidOf('.'), gfidOf(name)].map(asDigits);
      const [mode, size] = [bricks.sh(`stat --printf 0x%f 0/${name}`), name === 'fragment' ? 2 ** 32 + 1 : 0];
      before.exec(
        `INSERT INTO list VALUES (x'${parent}', CAST('${name}' AS BLOB), x'${gfid}', ${mode}, 0, 0, ${size}, x'${digest}')`,
      );
    }
    before.close();
    bricks.sh('rm 0/lost');
    expect(differences(bricks)).toEqual({ lost: ['lost'] });
    expect(gfidOfList('00112233445566778899aabbccddeeff', 'before')).toBe('e60ba0e2302058409187713988054dbc');
  });

  test('refuses a changelog with a gap, and the disk of another volume', () => {
    const bricks = record('', 1);
    bricks.sh(`touch ${logs}/htime/HTIME.2000`);
    expect(() => bricks.onAll('changes')).toThrow('its changelog was turned off during the move');
    expect(() => bricks.onAll('after', { volumeId: gfidOf('other') })).toThrow('is not mounted');
  });

  test.each([
    ['deletes its own changelog', true, `rm ${logs}/CHANGELOG`, 'CHANGELOG.999\n'],
    ['keeps one that was on before', false, `rm ${logs}/CHANGELOG`, 'CHANGELOG.1015\nCHANGELOG.999\n'],
    ['keeps one that was taken over', true, '', 'CHANGELOG.1015\nCHANGELOG.999\n'],
  ])('deletes its lists, and %s', (_, ownsChangelog, end, left) => {
    const bricks = record(`touch ${logs}/2026/01/01/CHANGELOG.{999,1015}`, 1, { ownsChangelog });
    bricks.sh(end);
    bricks.onAll('close');
    expect(bricks.sh(`ls ${logs}/2026/01/01; find 0 -name changelogs -prune -o -type f -print`)).toBe(left);
  });
});
