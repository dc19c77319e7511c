// Walks real directories, also while they change.
import { execFileSync, spawn } from 'node:child_process';
import { hash } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { noAttributes, pathOf, textOf } from '../../../../agent/privileged/brick/entry.ts';
import { limitRate } from '../../../../agent/privileged/brick/limit-rate.ts';
import { openTree } from '../../../../agent/privileged/brick/tree.ts';
import type { Position, WalkOptions } from '../../../../agent/privileged/brick/walk-tree.ts';
import { readBlocks, readWhole } from '../../../../agent/privileged/work/scrub/program/read-digests.ts';

function makeBrick(script: string): { brick: string; sh: (script: string) => string } {
  const brick = join(mkdtempSync(join(tmpdir(), 'mortar-reader-')), 'brick');
  mkdirSync(brick);
  onTestFinished(() => void execFileSync('rm', ['-rf', join(brick, '..')]));
  const sh = (text: string): string => execFileSync('bash', ['-ec', text], { cwd: brick, encoding: 'utf8' });
  sh(`mkdir ../outside; echo secret >../outside/secret; ${script}`);
  return { brick, sh };
}

function pathsIn(brick: string, options?: WalkOptions): string[] {
  return Array.from(openTree(brick).walk(options), (entry) => textOf(pathOf(entry))).sort();
}

describe.each([
  ['has just changed', 0],
  ['has long been unchanged', 60_000],
])('a brick that %s', { timeout: 60_000 }, (_, ageMs) => {
  function aged(script: string): ReturnType<typeof makeBrick> {
    const now = Date.now;
    const clock = vi.spyOn(Date, 'now').mockImplementation(() => now() + ageMs);
    onTestFinished(() => clock.mockRestore());
    return makeBrick(script);
  }

  test('is listed with any name and with shards, but without bookkeeping or what links point to', () => {
    const { brick } =
      aged(String.raw`mkdir -p .glusterfs/00 .glusterfs-anonymous-inode-1 .shard d/.glusterfs $'\xfe'
      touch .shard/a.1 $'\xfe/\xff\n'; ln -s ../outside link; mkfifo fifo`);
    const open = readdirSync('/proc/self/fd').length;
    const [directory, odd] = ['\\376', '\\376/\\377\\012'];
    expect(pathsIn(brick)).toEqual([
      '.',
      '.shard',
      '.shard/a.1',
      directory,
      odd,
      'd',
      'd/.glusterfs',
      'fifo',
      'link',
    ]);
    expect(pathsIn(brick, { top: '\xfe' })).toEqual([directory, odd]);
    expect(pathsIn(brick, { skips: ({ name }) => name.length > 1 || name > 'd' })).toEqual(['.', 'd']);
    expect(pathsIn(brick, { top: 'link/secret' })).toEqual([]);
    expect(() => pathsIn(brick, { top: '../outside' })).toThrow('is not a relative path');
    expect(readdirSync('/proc/self/fd').length).toBeLessThanOrEqual(open);
  });

  test('has the status of stat, and the selected attributes', () => {
    const { brick, sh } =
      aged(`echo text >file; chmod 640 file; ln file second; touch -d @-1.5 file; ln -s file link
      setfattr -n user.short -v 0x01 file; setfattr -n user.long -v ${'a'.repeat(900)} file; setfattr -n user.other file`);
    const entries = [...openTree(brick).walk({ attributes: /^user\.(short|long)/ })];
    const [file, link] = ['file', 'link'].map((name) => entries.find((entry) => entry.name === name));
    const [uid, inode, ctime = 0] = sh("stat -c '%u %i %.6Z' file").split(' ').map(Number);
    expect(file?.status).toMatchObject({ mode: 0o100640, uid, inode, links: 2, size: 5, mtimeMs: -1500 });
    expect(file?.status.ctimeMs).toBeCloseTo(ctime * 1000, 1);
    expect(file?.attributes).toEqual({
      'user.short': '01',
      'user.long': hash('sha256', 'a'.repeat(900)),
    });
    expect([link?.target, link?.attributes]).toEqual(['file', {}]);
  });

  test('is continued from any position, with each entry once', () => {
    const { brick } = aged('mkdir -p {a,b}/{c,d}; touch {a,b}/c/{1..3} a/long-name-{1..400} z');
    const seen: string[] = [];
    let after: Position | undefined;
    for (let count = -1; count < seen.length;) {
      count = seen.length;
      const walk = openTree(brick).walk(after === undefined ? {} : { after });
      for (const entry of walk) {
        seen.push(pathOf(entry));
        after = JSON.parse(JSON.stringify(walk.position()));
        break;
      }
    }
    expect(seen.sort()).toEqual(pathsIn(brick));
  });

  test('is continued after the directory of the position has become a link', () => {
    const { brick, sh } = aged('mkdir d; touch d/{1..5} f{1..20}');
    const walk = openTree(brick).walk();
    const seen: string[] = [];
    let after: Position = [];
    for (const entry of walk) {
      after = walk.position();
      if (entry.parent?.name === 'd') break;
      seen.push(entry.name);
    }
    sh('rm -r d; ln -s ../outside d');
    expect([...new Set([...seen, ...pathsIn(brick, { after })])].sort()).toEqual(pathsIn(brick));
  });

  test('never shows another directory, or one file with the attributes of another, while names are swapped', async () => {
    const { brick } = aged(`mkdir d; touch d/inner; ln -s ../outside link; printf 1 >one; printf 22 >two
      setfattr -n user.size -v 0x01 one; setfattr -n user.size -v 0x02 two`);
    const swap =
      'for (["d", "link"], ["one", "two"]) { rename $$_[0], "t"; rename $$_[1], $$_[0]; rename "t", $$_[1] }';
    const swapper = spawn('perl', ['-e', `$| = 1; print 1; while (1) { ${swap} }`], { cwd: brick });
    await once(swapper.stdout, 'data');
    const seen = new Set<string>();
    try {
      for (let round = 0; round < 3_000; round += 1)
        for (const { name, status, attributes } of openTree(brick).walk({ attributes: /^user/ }))
          seen.add(attributes === noAttributes ? name : `${status.size}:${attributes['user.size']}`);
    } finally {
      swapper.kill();
      await once(swapper, 'exit');
    }
    expect([...seen].filter((each) => each !== 't').sort()).toEqual([
      '.',
      '1:01',
      '2:02',
      'd',
      'inner',
      'link',
    ]);
  });
});

test('a tree can be deeper than the longest path', () => {
  const { brick } = makeBrick(
    `perl -e 'for (1..900) { mkdir "directory"; chdir "directory" } mkdir "x" x 255'`,
  );
  const entries = [...openTree(brick).walk()];
  expect(entries).toHaveLength(902);
  expect(entries.slice(-1).map(pathOf)).toEqual([`${'directory/'.repeat(900)}${'x'.repeat(255)}`]);
});

const nest = (levels: number): string =>
  `perl -e 'for (1..${levels}) { for $name ("a", "z") { open $file, ">", $name } mkdir "d"; chdir "d" }'`;

test('a tree can be deeper than the descriptors that a process has', { timeout: 120_000 }, () => {
  const { brick } = makeBrick(nest(6_000));
  const before = readdirSync('/proc/self/fd').length;
  let [entries, left, mostOpen] = [0, 0, 0];
  for (const _ of openTree(brick).walk({ onLeft: () => (left += 1) }))
    if (++entries % 1_000 === 0) mostOpen = Math.max(mostOpen, readdirSync('/proc/self/fd').length);
  expect([entries, left]).toEqual([18_001, 6_000]);
  expect(mostOpen - before).toBeLessThan(100);
});

test('a deep directory that is moved away does not lead the walk out, or hide what was above it', () => {
  const { brick, sh } = makeBrick(nest(100));
  const expected = pathsIn(brick);
  const seen: string[] = [];
  for (const entry of openTree(brick).walk())
    if (seen.push(pathOf(entry)) && seen.at(-1) === 'd/'.repeat(100).slice(0, -1))
      sh(`mv ${'d/'.repeat(10)} ../outside`);
  expect(seen.sort()).toEqual(expected);
});

test('content is read in parts, and not from what has taken the place of a file', () => {
  const { brick, sh } = makeBrick('seq 100000 >file');
  const text = sh('cat file');
  openTree(brick).at('file', {}, (entry) => {
    let paced = 0;
    const reading = { isFragment: false, pace: (bytes: number) => (paced += bytes) };
    expect(readWhole(entry, reading)).toBe(hash('sha256', text));
    expect(paced).toBe(text.length);
    const { blocks } = readBlocks(entry, { blockBytes: 2, blocks: [1], reads: 1 }, reading);
    expect(blocks).toEqual([hash('sha256', '2\n').slice(0, 24)]);
    sh('rm file; ln -s ../outside/secret file');
    expect(readWhole(entry, reading)).toBeNull();
  });
  expect.assertions(4);
});

test('a rate limit slows the walk down', () => {
  const { brick } = makeBrick('touch {1..100}');
  const startMs = performance.now();
  expect(pathsIn(brick, { pace: limitRate(500) })).toHaveLength(101);
  expect(performance.now() - startMs).toBeGreaterThan(170);
});
