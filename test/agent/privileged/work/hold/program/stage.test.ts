// The directories of a new brick equal those of the old one, whatever clients have changed during the copy.
import { mkdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, onTestFinished, test } from 'vitest';
import { isDirectory, pathOf } from '../../../../../../agent/privileged/brick/entry.ts';
import { openTree } from '../../../../../../agent/privileged/brick/tree.ts';
import {
  directoryOf,
  wholeDirectory,
  withoutMark,
} from '../../../../../../agent/privileged/work/hold/program/directory.ts';
import { openStage } from '../../../../../../agent/privileged/work/hold/program/stage.ts';
import { trackDirectories } from '../../../../../../agent/privileged/work/hold/program/track-directories.ts';
import { canMakeBricks, makeBrick } from '../../../../../support/agent/made-brick.ts';
import { randomCases } from '../../../../../support/random/random-cases.ts';

const start = `mkdir -p a/b/c a/private d/e "$(printf 'odd\\377\\n name')"; touch a/file; ln -s /etc a/link
  setfacl -d -m u:1000:rwx a; mkdir a/open; chown 12:34 a/private; chmod 2750 a/private; chmod 700 a/b; setfattr -n user.x -v 1 . d`;

function open() {
  const old = makeBrick();
  old.asClient(start);
  const brick = `${dirname(old.path)}/new`;
  mkdirSync(brick);
  const stage = openStage(brick, true);
  stage.begin();
  const tracker = trackDirectories(old.path, old.volumeId, tmpdir());
  onTestFinished(() => tracker[Symbol.dispose]());
  const pass = (afterEach = (_path: string) => {}) =>
    tracker.pass(async (...messages) => {
      for (const message of messages) {
        if ('removed' in message) stage.remove(message.removed, message.gfid);
        if (!('path' in message)) continue;
        stage.put(message);
        afterEach(message.path);
      }
    });
  const attribute = (name: string, path: string) =>
    old
      .sh(
        `getfattr --absolute-names -e hex -n trusted.glusterfs.${name} ../new/${path} 2>&- | sed -n 's/.*=0x//p'`,
      )
      .trim();
  return { old, brick, stage, pass, attribute };
}

function directoriesOf(brick: string) {
  const tree = openTree(brick);
  const found = [];
  for (const entry of tree.walk(wholeDirectory)) {
    if (!isDirectory(entry)) continue;
    const { gfid, mtimeMs, attributes, ...rest } = directoryOf(pathOf(entry), entry);
    const identity = entry.parent !== null && { gfid, byHandle: tree.pathOfDirectory(gfid) };
    found.push({
      ...rest,
      ...identity,
      attributes: withoutMark(attributes),
      mtime: Math.round(mtimeMs / 100),
    });
  }
  return found.sort((a, b) => (a.path < b.path ? -1 : 1));
}

describe.skipIf(!canMakeBricks)('a stage', () => {
  /** GlusterFS renews the handle of a directory that it renames. */
  const expectEqual = (copy: string, original: string) =>
    expect(directoriesOf(copy)).toEqual(
      directoriesOf(original).map((each) => ('gfid' in each ? { ...each, byHandle: each.path } : each)),
    );

  test.each([
    ['nothing', ':'],
    [
      'permissions',
      'chmod 755 a/b; chown 5:6 a/b/c; setfacl -k a; setfacl -m u:7:r d/e; setfattr -x user.x d',
    ],
    ['new and deleted directories', 'mkdir -p a/b/c/new/deep; rm -r d'],
    ['a directory that is created again', 'rm -r a/b; mkdir -p a/b/other'],
    ['a file in place of a directory', 'rm -r d; touch d'],
    ['a link in place of a directory', 'mv a z; ln -s z a'],
    ['a rename to an earlier name', 'mv d a/b/0'],
    ['two directories that change places', 'mv a x; mv d a; mv x d'],
    ['a parent below its child', 'mv a/b b; mv a b/c/a'],
  ])('follows %s', async (_, change) => {
    const { old, brick, stage, pass } = open();
    await pass();
    stage.arm(['.', 'a/b'], true);
    old.asClient(change);
    await pass();
    stage.publish();
    expectEqual(brick, old.path);
    expect(old.sh('find ../new/.glusterfs -type l | wc -l')).toBe(`${directoriesOf(brick).length - 1}\n`);
  });

  test('catches up in one quiet pass with random changes during the others', async () => {
    const path = fc
      .array(fc.constantFrom('a', 'b', 'd'), { minLength: 1, maxLength: 3 })
      .map((names) => names.join('/'));
    const change = fc.oneof(
      fc.tuple(path, path).map(([from, to]) => `mv -T ${from} ${to}`),
      fc.tuple(path, path).map(([one, other]) => `mv -T ${one} x; mv -T ${other} ${one}; mv -T x ${other}`),
      path.map((each) => `mkdir -p ${each}`),
      path.map((each) => `rm -r ${each}`),
    );
    const script = fc
      .array(change, { maxLength: 4 })
      .map((changes) => `set +e; exec 2>&-; ${changes.join(';')}\ntrue`);
    const moments = fc.array(fc.tuple(fc.nat(15), script), { minLength: 1, maxLength: 3 });
    await fc.assert(
      fc.asyncProperty(moments, script, async (during, between) => {
        const { old, brick, stage, pass } = open();
        const [changes, seen] = [new Map(during), [] as string[]];
        for (const _ of [1, 2])
          await pass((each) => {
            const due = changes.get(seen.push(each));
            if (due !== undefined) old.asClient(due);
          });
        old.asClient(between);
        await pass();
        stage.arm(['.'], true);
        stage.publish();
        expectEqual(brick, old.path);
      }),
      { numRuns: randomCases(40) },
    );
  });

  test('shows only the mounted directories before the hold, each with a fault until the release', async () => {
    const { old, brick, stage, pass, attribute } = open();
    await pass();
    expect(old.sh('ls -A ../new')).toBe('');
    stage.arm(['.', 'a/b', 'gone/too'], true);
    expect(directoriesOf(brick).map(({ path }) => path)).toEqual(['.', 'a', 'a/b']);
    const lastHashes = () => ['.', 'a', 'a/b'].map((path) => attribute('dht', path).slice(-1));
    expect([lastHashes(), attribute('dht.mds', 'a/b')]).toEqual([['2', '0', '2'], '']);
    old.asClient('chmod 711 a/b; mkdir a/b/late');
    await pass();
    stage.publish();
    stage.release();
    expect([lastHashes(), attribute('dht.mds', 'a/b'), attribute('dht.mds', '.')]).toEqual([
      ['0', '0', '0'],
      '00000000',
      '',
    ]);
    expectEqual(brick, old.path);
  });

  test('leaves an empty directory of root if the bricks are not added', async () => {
    const { old, stage, pass } = open();
    old.sh('chown 1:2 .; chmod 1777 .');
    await pass();
    stage.arm(['.', 'a/b'], true);
    stage.disarm(false);
    stage.discard();
    expect(old.sh('ls -A .. ../new; stat -c "%u:%g %a" ../new; getfattr -d -m - ../new')).toBe(
      '..:\nbrick\nnew\n\n../new:\n0:0 755\n',
    );
  });

  test('leaves only the handles of existing directories on a brick that has started without them', async () => {
    const { old, stage, pass } = open();
    await pass();
    stage.arm(['.', 'd'], true);
    old.sh(
      'mkdir -p ../new/.glusterfs/00/00; cp -d .glusterfs/00/00/*01 ../new/.glusterfs/00/00; touch ../new/d/file',
    );
    stage.disarm(false);
    expect(
      old.sh('cd ../new; find . -type f; find .glusterfs -type l -printf "%l\\n" | sed "s#.*/##" | sort'),
    ).toBe('./d/file\n..\nd\n');
  });

  test('is not armed in a directory that has entries', async () => {
    const { old, stage, pass } = open();
    await pass();
    old.sh('mkdir ../new/other');
    expect(() => stage.arm(['.'], true)).toThrow(/is not empty/);
    stage.disarm(false);
    expect(old.sh('ls ../new')).toBe('other\n');
  });
});
