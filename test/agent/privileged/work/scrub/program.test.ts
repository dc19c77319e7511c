// Scrubs directories that look like bricks. Changes between the looks of the bricks stand for busy clients.
import { spawn } from 'node:child_process';
import { hash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { asUuid, rootGfid } from '../../../../../agent/privileged/brick/handles.ts';
import { tasks } from '../../../../../agent/privileged/reader/tasks.ts';
import { Compile } from '../../../../../shared/model/compile.ts';
import type { ScrubScope } from '../../../../../shared/model/plan/scrub-steps.ts';
import { ScrubResult } from '../../../../../shared/model/report/scrub.ts';
import { gfidOf, makeScrubBricks, type ScrubBricks } from '../../../../support/agent/scrub-bricks.ts';

const validator = Compile(ScrubResult);
const main = join(import.meta.dirname, '../../../../../agent/privileged/reader/main.ts');
const fragments = readFileSync(
  join(import.meta.dirname, '../../../../fixtures/gluster/fragments-4+2.base64'),
  'utf8',
)
  .trim()
  .split('\n')
  .map((line) => Buffer.from(line, 'base64'));
const overwrite = (path: string, at = 0, text = 'X') =>
  `printf ${text} | dd of=${path} bs=1 seek=${at} conv=notrunc status=none`;

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'mortar-scrub-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

function bricksWith(script: string, scope: Partial<ScrubScope> = {}, count = 3): ScrubBricks {
  const bricks = makeScrubBricks(directory, count, scope);
  bricks.sh(`for brick in {0..${count - 1}}; do (cd $brick; ${script}); done`);
  bricks.stamp();
  return bricks;
}

/** One line for each difference, and for each kind of unjudged names. */
function linesOf(result: ScrubResult): string[] {
  expect(validator.Check(result)).toBe(true);
  return [
    ...result.differences.map(({ path, aspects, outliers }) => `${path} ${aspects} [${outliers}]`),
    ...(['busy', 'healing', 'unreadable'] as const).flatMap((kind) =>
      result[kind].examples.map((path) => `${path} ${kind}`),
    ),
  ];
}

describe.runIf(process.getuid?.() === 0)('a scrub', { timeout: 120_000 }, () => {
  const tree = `mkdir -p d/e; for name in a d/b d/e/c $'odd\\xff\\n'; do echo text >"$name"; done; ln -s a link; mkfifo pipe`;

  test('of equal copies takes one round, changes no time, and leaves nothing when it is closed', () => {
    const bricks = bricksWith(`${tree}; touch -ad 2020-01-01 a d`);
    const times = () => bricks.sh('stat -c "%x %y %z" ?/a ?/d');
    const before = times();
    expect(bricks.scrub()).toMatchObject({ round: 1, names: 9, bytes: 20, differing: 0 });
    expect(times()).toBe(before);
    for (const position of [0, 1, 2]) tasks['scrub-close'](bricks.taskOf(position, 1));
    expect(bricks.sh('find ?/.glusterfs -type f')).toBe('');
  });

  test.each([
    ['a changed byte', overwrite('1/d/b'), '/d/b content [1]'],
    ['a short copy', 'truncate -s 2 0/a', '/a size,content [0]'],
    ['a missing copy', 'rm 2/odd*', '/odd\\377\\012 name [2]'],
    ['an extra copy', 'echo text >1/extra', '/extra name [1]'],
    ['a copy without a gfid', 'rm 1/a; echo text >1/a', '/a gfid [1]'],
    ['an owner', 'chown 7 2/d', '/d metadata [2]'],
    ['the mode of the root', 'chmod 700 0', '/ metadata [0]'],
    ['three contents', `${overwrite('0/a')}; ${overwrite('1/a', 1)}`, '/a content []'],
  ])('finds %s', (_, fault, line) => {
    const bricks = bricksWith(tree);
    bricks.sh(fault);
    expect(linesOf(bricks.scrub())).toEqual([line]);
  });

  test('compares attributes and targets, and ignores labels and link files', () => {
    const bricks = bricksWith(tree);
    bricks.sh('ln -sfn b 1/link; touch 0/moved; chmod 1000 0/moved');
    bricks.stamp();
    bricks.setAttribute('0/moved', 'trusted.glusterfs.dht.linkto', '00');
    bricks.setAttribute('0/d', 'trusted.glusterfs.dht', '01');
    bricks.setAttribute('2/a', 'user.tag', '01');
    expect(linesOf(bricks.scrub())).toEqual(['/a metadata [2]', '/link metadata [1]']);
  });

  test('ignores the trash and lost+found, but only at the top', () => {
    const bricks = bricksWith(`${tree}; mkdir .trashcan d/.trashcan`);
    bricks.sh('touch {0,1}/.trashcan/a_2027-01-05-112820 2/.trashcan/a_2027-01-05-112821 2/d/.trashcan/x');
    bricks.stamp();
    bricks.sh('mkdir {0,1}/lost+found 0/d/lost+found; touch 1/lost+found/#12');
    expect(linesOf(bricks.scrub())).toEqual(['/d/.trashcan/x name [2]', '/d/lost+found name [0]']);
  });

  test('of metadata reads only differing files, and says what each brick has', () => {
    const bricks = bricksWith(tree, { readsContent: false });
    bricks.sh(`${overwrite('1/d/b')}; echo more >>1/a; rm -r 2/d/e`);
    const result = bricks.scrub();
    expect(linesOf(result)).toEqual(['/a size,content [1]', '/d/e name [2]']);
    expect(result.differences[0]?.copies[1]).toMatchObject({
      ...{ type: 'file', gfid: asUuid(gfidOf('a')), size: 10, mode: 0o644, uid: 0 },
      digest: hash('sha256', 'text\nmore\n'),
    });
    expect(result.differences[1]?.below).toEqual({ names: 1, bytes: 5 });
  });

  test('of a window reads a file that is recent on any brick', () => {
    const bricks = bricksWith(tree);
    bricks.sh(`${overwrite('1/d/b')}; sleep 0.1`);
    const window = makeScrubBricks(directory, 3, { since: Date.now() - 50 });
    bricks.sh(`${overwrite('2/a')}; touch 0/d/e/c`);
    expect(linesOf(window.scrub())).toEqual(['/a content [2]']);
  });

  test('lets an arbiter vote on names and owners, but not on content', () => {
    const bricks = bricksWith(`for name in a b c d e; do echo text >$name; done`, { hasArbiter: true });
    bricks.sh(`truncate -s 0 2/*; rm 0/a; chown 7 1/b 0/d; ${overwrite('1/c')}; ${overwrite('1/d')}`);
    expect(linesOf(bricks.scrub())).toEqual([
      '/a name [0]',
      '/b metadata [1]',
      '/c content []',
      '/d content,metadata []',
    ]);
  });

  test('names a changed fragment of GlusterFS, and detects two', () => {
    const bricks = bricksWith('touch good one two version', { redundancy: 2 }, 6);
    for (const [at, fragment] of fragments.entries())
      for (const name of ['good', 'one', 'two', 'version'])
        writeFileSync(join(directory, `${at}/${name}`), fragment);
    bricks.sh(`${overwrite('4/one', 700)}; ${overwrite('0/two', 3)}; ${overwrite('1/two', 900)}`);
    bricks.setAttribute('3/version', 'trusted.ec.version', '1'.padStart(32, '0'));
    expect(linesOf(bricks.scrub())).toEqual(['/one content [4]', '/version version [3]', '/two content []']);
  });

  test('names equal fragments that are too short for their file, and takes no side with them', () => {
    const bricks = bricksWith('truncate -s 512 fits longer short two', {
      redundancy: 1,
      readsContent: false,
    });
    bricks.sh('truncate -s 1024 2/two');
    for (const [name, size] of Object.entries({ fits: '400', longer: '0', short: '401', two: '800' }))
      for (const at of [0, 1, 2])
        bricks.setAttribute(`${at}/${name}`, 'trusted.ec.size', size.padStart(16, '0'));
    expect(linesOf(bricks.scrub())).toEqual(['/short size []', '/two size []']);
  });

  test('names a shard by its file', () => {
    const gfid = asUuid(gfidOf('image'));
    const handle = `.glusterfs/${gfid.slice(0, 2)}/${gfid.slice(2, 4)}`;
    const bricks = bricksWith(
      `mkdir -p .shard ${handle}; touch image; ln image ${handle}/${gfid}; echo text >.shard/${gfid}.1`,
    );
    const place = Buffer.from(`${asUuid(rootGfid)}/image`).toString('hex');
    bricks.setAttribute('0/image', 'trusted.gfid2path.1', place);
    bricks.sh(overwrite(`2/.shard/${gfid}.1`));
    expect(bricks.scrub().differences).toMatchObject([{ path: `/.shard/${gfid}.1`, shardOf: '/image' }]);
  });

  test('compares the size in a sharded volume only for files, because no heal gives it to a FIFO', () => {
    const bricks = bricksWith('touch image; mkfifo pipe');
    for (const path of ['0/image', '1/image', '0/pipe', '1/pipe'])
      bricks.setAttribute(path, 'trusted.glusterfs.shard.file-size', '00'.repeat(32));
    expect(linesOf(bricks.scrub())).toEqual(['/image metadata [2]']);
  });

  test('leaves marked names to the heal, unless no index has them', () => {
    const bricks = bricksWith(tree);
    bricks.sh(`${overwrite('1/a')}; ${overwrite('1/d/b')}; rm 1/d/e/c`);
    for (const path of ['a', 'd/b', 'd/e'])
      bricks.setAttribute(`0/${path}`, 'trusted.afr.v-client-1', '000001');
    for (const path of ['a', 'd/e']) bricks.sh(`touch 0/.glusterfs/indices/xattrop/${asUuid(gfidOf(path))}`);
    expect(linesOf(bricks.scrub())).toEqual(['/d/b content [1]', '/a healing', '/d/e/c healing']);
  });

  test.for([
    { mark: 'trusted.ec.dirty', redundancy: 1 },
    { mark: 'trusted.afr.dirty', redundancy: 0 },
  ])(
    'leaves a missing name with $mark to the heal only if its directory is marked',
    ({ mark, redundancy }) => {
      const bricks = bricksWith('mkdir -p d/lost e; touch d/missing d/remains e/waiting', { redundancy });
      bricks.sh('rm -d 1/d/{lost,missing} 1/e/waiting {0,1}/d/remains');
      for (const path of ['d/lost', 'd/missing', 'd/remains', 'e', 'e/waiting']) {
        bricks.setAttribute(`2/${path}`, mark, '0001');
        bricks.sh(`touch 2/.glusterfs/indices/xattrop/${asUuid(gfidOf(path))}`);
      }
      expect(linesOf(bricks.scrub())).toEqual([
        '/d/lost name [1]',
        '/d/missing name [1]',
        '/d/remains name [2]',
        '/e/waiting healing',
      ]);
    },
  );

  test('raises no alarm under writers, and still finds a bad block of a busy file', () => {
    const bricks = bricksWith('truncate -s 1M good bad; touch log');
    bricks.sh(overwrite('2/bad', 900_000));
    const result = bricks.scrub((position, round) => {
      const write = (name: string) =>
        overwrite(`$brick/${name}`, round * 131_072, randomBytes(4).toString('hex'));
      bricks.sh(`for brick in 0 1 2; do ${write('good')}; ${overwrite('$brick/bad', 0, `${round}${position}`)}
        echo line >>$brick/log; rm -f $brick/new*; touch $brick/new${round}${position}; done`);
      bricks.stamp();
    });
    expect(result.differences).toMatchObject([{ path: '/bad', aspects: ['content'], outliers: [2] }]);
    expect(result.busy.examples).toContain('/log');
    expect(result.round).toBe(6);
  });

  test('reports a batch, and the next one after a repair', () => {
    const bricks = bricksWith('touch {100..349}');
    bricks.sh('chown 7 1/*');
    const first = bricks.scrub();
    expect([first.differing, first.differences.length]).toEqual([250, 200]);
    expect(readFileSync(first.report, 'utf8').split('\n')).toHaveLength(251);
    bricks.sh('chown 0 1/{100..299}');
    const second = bricks.scrub();
    expect([second.differing, second.differences[0]?.path, second.names]).toEqual([50, '/300', 251]);
    bricks.sh('chown 0 1/*');
    expect(bricks.scrub().differing).toBe(0);
    expect(existsSync(first.report)).toBe(false);
  });

  test('keeps its rate, shows its progress, and goes on after a kill', async () => {
    const bricks = bricksWith('mkdir {10..69}; for name in ??; do touch $name/{1..9}; done');
    bricks.sh('chown 7 1/??/5');
    const task = bricks.taskOf(0, 1);
    const slow = { ...task, scope: { ...task.scope, bytesPerSecond: 20 * 32_768 } };
    const child = spawn(process.execPath, [main]);
    child.stdin.end(`${JSON.stringify({ task: 'scrub-list', input: slow })}\n`);
    const entries = () => JSON.parse(readFileSync(task.progressFile, 'utf8')).entries;
    const startMs = performance.now();
    await expect.poll(entries, { timeout: 90_000, interval: 200 }).toBeGreaterThan(250);
    child.kill('SIGKILL');
    await once(child, 'exit');
    expect(performance.now() - startMs).toBeGreaterThan(12_000);
    // It no longer reads what it has listed.
    bricks.sh('for name in 0/??; do touch $name/late; done');
    const late = (tasks['scrub-list'](task)?.entries ?? 0) - 601;
    expect(late).toBeGreaterThan(0);
    expect(late).toBeLessThan(60);
    bricks.sh('rm 0/??/late');
    expect(bricks.scrub().differing).toBe(60);
  });

  test('names the entries that lack a gfid, unless they do so by design', () => {
    const bricks = bricksWith('mkdir d; touch d/a');
    bricks.sh('touch 0/d/grüß; mkdir -p 0/lost+found 0/.trashcan; touch 0/lost+found/1 0/.trashcan/a');
    expect(tasks['scrub-list'](bricks.taskOf(0, 1))?.foreign).toEqual(['d/grüß']);
  });

  test('leaves very long paths without a gfid to the scan, because they could overflow its answer', () => {
    const bricks = bricksWith('true');
    bricks.sh(`cd 0; for _ in {1..20}; do mkdir ${'n'.repeat(250)}; cd n*; done`);
    const { foreign = [] } = tasks['scrub-list'](bricks.taskOf(0, 1)) ?? {};
    bricks.sh('rm -r 0/n*');
    expect(foreign.length).toBe(16);
  });

  test('refuses a brick whose disk is not mounted', () => {
    const task = bricksWith('true').taskOf(0, 1);
    expect(() => tasks['scrub-list']({ ...task, brick: directory })).toThrow('is not mounted');
  });
});
