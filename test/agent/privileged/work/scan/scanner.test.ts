// The scan of real directories with real attributes. The lab scans the bricks of GlusterFS.

import { hash } from 'node:crypto';
import {
  globSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { RunTask } from '../../../../../agent/privileged/brick/run-task.ts';
import { openHoldFiles } from '../../../../../agent/privileged/work/hold/files.ts';
import { readKeptHandles } from '../../../../../agent/privileged/work/hold/holds.ts';
import { startScanner } from '../../../../../agent/privileged/work/scan/scanner.ts';
import { emptyTally } from '../../../../../agent/privileged/work/scan/tally-usage.ts';
import { createUsageRefresher } from '../../../../../agent/privileged/work/scan/usage-refresher.ts';
import type { Brick } from '../../../../../shared/model/report/brick.ts';
import type { UsageInquiry } from '../../../../../shared/model/report/brick-usage.ts';
import type { BrickWalkConfig } from '../../../../../shared/protocol/agent-config.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import { setAcl } from '../../../../lab/machinery/clients/set-acl.ts';
import { withRunner } from '../../../../support/agent/job-runner.ts';
import { canMakeBricks, type MadeBrick, makeBrick } from '../../../../support/agent/made-brick.ts';
import { runHangingTask, runTaskHere } from '../../../../support/agent/run-task.ts';
import { recordLog } from '../../../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';
import { makeGlusterdStore } from '../../glusterd-store.ts';

const quick: BrickWalkConfig = { entriesPerSecond: 1_000, busyShare: 1, restMs: 60_000, lookAgainMs: 5_000 };
const onePass = { restMs: 1e9, isRestFixed: true } as const;

function makeServer() {
  const brick = makeBrick();
  const [storeDirectory, clock] = [makeGlusterdStore(brick.path), createManualClock()];
  onTestFinished(() => rmSync(storeDirectory, { recursive: true }));
  const stateDirectory = dirname(brick.path);
  return {
    ...brick,
    clock,
    stateDirectory,
    storeDirectory,
    start(config: Partial<BrickWalkConfig> = {}, runTask: RunTask = runTaskHere) {
      const { log, records } = recordLog();
      const edges = withRunner({
        clock,
        log,
        runTask,
        filesystem: systemFilesystem,
        storeDirectory,
        stateDirectory,
      });
      const scanner = startScanner({
        ...edges,
        config: { ...quick, ...config },
        keptHandles: (id) => readKeptHandles(edges as never, id),
      });
      const told = (of: MadeBrick = brick) => scanner.told(of);
      const until = (check: () => void) =>
        vi.waitFor(() => clock.advance(1_000).then(check), { timeout: 100_000, interval: 2 });
      async function nextPass() {
        const before = told()?.passedFrom ?? 0;
        await until(() => expect(told()?.passedFrom).toBeGreaterThan(before));
        return told();
      }
      return { edges, scanner, records, told, until, nextPass, stop: edges.runner.stop };
    },
    addBrick(): MadeBrick {
      const [added, bricks] = [makeBrick(), join(storeDirectory, 'vols/rep/bricks')];
      const [own = ''] = readdirSync(bricks).filter(
        (name) => name === `fx1:${brick.path.replaceAll('/', '-')}`,
      );
      const text = readFileSync(join(bricks, own), 'utf8').replaceAll(brick.path, added.path);
      writeFileSync(join(bricks, `fx1:${added.path.replaceAll('/', '-')}`), text);
      return added;
    },
  };
}

const nest = (levels: number, name: string): string =>
  `for _ in {1..${levels}}; do mkdir -p ${name}; cd ${name}; done`;

describe.runIf(canMakeBricks)('the scan', { timeout: 120_000 }, () => {
  test('passes over what Gluster made, and reports the rest after a second look and until it is gone', async () => {
    const { asClient, sh, start } = makeServer();
    asClient(`mkdir films; touch films/a $'films/b\\nc' top; ln -s top link`);
    sh('mkdir .trashcan lost+found; touch {.trashcan,lost+found,.glusterfs/indices}/a');
    const { told, until, nextPass } = start();
    // Five names, their handles and that of the root.
    expect(await nextPass()).toMatchObject({
      entries: 11,
      tampered: [],
      hasMore: false,
      usage: { files: 4 },
    });

    sh('touch films/direct; rm top; cp -a films/a new; mv new films/a');
    await until(() =>
      expect(told()?.tampered).toMatchObject([
        { kind: 'foreign', examples: ['films/direct'] },
        { kind: 'replaced', examples: ['films/a'] },
        { kind: 'removed', count: 2 },
      ]),
    );
    sh('rm films/direct');
    await until(() => expect(told()?.tampered.map(({ kind }) => kind)).toEqual(['replaced', 'removed']));
  });

  test('passes over the handle that a hold keeps for an open file', async () => {
    const { path, volumeId, storeDirectory, asClient, sh, start } = makeServer();
    asClient('touch kept; mkdir films; touch films/gone');
    sh('rm kept');
    const [handle] = globSync('.glusterfs/??/??/*', { cwd: path, withFileTypes: true }).filter(
      (each) => each.isFile() && statSync(join(each.parentPath, each.name)).nlink === 1,
    );
    const files = openHoldFiles({ filesystem: systemFilesystem, storeDirectory }, volumeId);
    await files.kept.write([{ brick: path, gfid: handle?.name ?? '', inode: 0 }]);
    sh('rm films/gone');
    const { told, until, nextPass } = start();
    await until(() => expect(told()?.tampered).toHaveLength(1));
    expect((await nextPass())?.tampered).toMatchObject([{ kind: 'removed', count: 1 }]);
  });

  test.each([
    ['a path of more than 4 KiB', nest(18, 'n'.repeat(250)), `${'n'.repeat(250)}/`.repeat(18)],
    ['a depth of 300', nest(300, 'd'), 'd/'.repeat(300)],
    ['a name that is not UTF-8', nest(1, `$'\\xff\\\\'`), '\\377\\134/'],
  ])('ends its pass despite %s, and finds what is below', async (_, script, text) => {
    const { asClient, sh, start } = makeServer();
    asClient(`${script}; touch {1..20}; ln 1 second`);
    sh(`${script}; touch direct`);
    const { told, until, nextPass } = start();
    expect(await nextPass()).toMatchObject({ usage: { files: 22 } });
    await until(() => expect(told()?.damaged).toEqual([{ sign: 'foreign', path: `${text}direct` }]));
  });

  test('ends its pass although the paths of its suspects are too long for an answer', async () => {
    const { asClient, sh, start } = makeServer();
    const script = nest(60, `$'${'\\xff'.repeat(250)}'`);
    asClient(script);
    sh(`${script}; touch {1..260}`);
    const { told, until, records } = start(onePass);
    await until(() => expect(records.length + (told()?.tampered.length ?? 0)).toBeGreaterThan(0));
    expect(records).toEqual([]);
    expect(told()).toMatchObject({ passedFrom: expect.any(Number), hasMore: true });
  });

  test('finds the other suspects beside one whose path alone is too long', async () => {
    const { path, asClient, sh, start } = makeServer();
    const [deep, outer] = [join(path, 'deep'), join(path, 'outer')];
    mkdirSync(deep);
    for (let level = 0; level < 2_200; level += 1) {
      mkdirSync(outer);
      renameSync(deep, Buffer.from(`${outer}/${'\xff'.repeat(250)}`, 'latin1'));
      renameSync(outer, deep);
    }
    asClient('true');
    sh(`find deep -empty -execdir touch {}/direct ';' -quit
      touch before{1..9}; mv deep ../; mv ../deep .; touch after{1..9}`);
    const { told, until } = start(onePass);
    await until(() => expect(told()?.tampered.length).toBeGreaterThan(0));
    expect(told()).toMatchObject({ tampered: [{ kind: 'foreign', count: 18 }], hasMore: true });
  });

  test('takes an unreadable file for unknown, and a pass that has missed a directory for incomplete', async () => {
    const { asClient, sh, damage, start } = makeServer();
    asClient('mkdir d; touch file moved d/inner');
    sh('chmod 3644 moved; setfattr -n trusted.glusterfs.dht.linkto -v other moved');
    damage('file');
    const mend = damage('d');
    const { told, until, nextPass, records } = start();
    await until(() => expect(told()?.halfMoved?.examples).toEqual(['moved']));
    expect(told()).toMatchObject({ passedFrom: null, tampered: [] });
    expect(JSON.stringify(records)).toContain('cannot read d: operation not supported');
    mend();
    damage('moved');
    await nextPass();
    expect(await nextPass()).toMatchObject({ tampered: [], halfMoved: { count: 1 } });
  });

  test('reads a share of each brick in a turn, keeps its rate, and goes on after a restart', async () => {
    const { start, addBrick, clock, ...first } = makeServer();
    const bricks = [first, addBrick()];
    for (const { asClient } of bricks) asClient('mkdir {a,b}; touch {a,b}/{1..100}');
    const slow = { ...onePass, entriesPerSecond: 1 };
    const times: number[] = [];
    const before = start(slow, (...task) =>
      (times.push(clock.elapsed()) <= 2 ? runTaskHere : runHangingTask)(...task),
    );
    const entries = ({ told }: typeof before) => bricks.map((brick) => told(brick)?.entries);
    await before.until(() => expect(times).toHaveLength(3));
    // The root is read, but not counted.
    expect(entries(before)).toEqual([149, 149]);
    expect(Number(times[2]) - Number(times[0])).toBeGreaterThanOrEqual(300_000);
    await before.stop();
    const after = start(onePass);
    const restartedAt = clock.now();
    await after.until(() => expect(entries(after)).toEqual([405, 405]));
    expect(after.told()?.usage?.files).toBe(200);
    expect(after.told()?.passedFrom).toBeLessThan(restartedAt);
  });

  test('opens the state of release 0.4 with all its results, and repeats the pass in progress', async () => {
    const { asClient, sh, start, stateDirectory, volumeId, path } = makeServer();
    asClient('touch a');
    const inode = Number(sh(`touch $'ü\\n'; stat -c %i ü*`));
    const usage = { ...emptyTally, files: 7, filesystemBytes: 9 };
    const stored = {
      ...{
        passed: { from: 1, to: 2 },
        beganAt: 3,
        entries: 9,
        passedHoleBytes: 4,
        holeBytes: 1,
        linkedPass: 3,
      },
      ...{ usage, tally: { ...emptyTally, files: 5 }, hadMore: true, hasMore: false },
      cursor: [{ directory: '', from: 0, taken: 4, entered: 1 }],
      watched: [{ path: 'ü\n', kind: 'foreign', inode, modifiedAt: 5, lookedAt: 6, isBelieved: true }],
    };
    mkdirSync(join(stateDirectory, 'walk'));
    writeFileSync(
      join(stateDirectory, `walk/${hash('sha1', `${volumeId} ${path}`)}.json`),
      JSON.stringify(stored),
    );
    const found = {
      tampered: [{ kind: 'foreign', count: 1, examples: ['ü\n'] }],
      damaged: [{ path: 'ü\\012' }],
    };

    const hanging = start({}, runHangingTask);
    await hanging.until(() => expect(hanging.told()).not.toBeNull());
    expect(hanging.told()).toMatchObject({
      ...found,
      passedFrom: 1,
      usage,
      holeBytes: 4,
      hasMore: true,
    });
    await hanging.stop();
    const { told, until } = start(onePass);
    await until(() => expect(told()).toMatchObject({ ...found, passedFrom: 3, usage: { files: 2 } }));
  });

  test('does not look at what is not the brick of its volume', async () => {
    const { sh, start, path, volumeId, clock } = makeServer();
    const setId = (hex: string) => sh(`setfattr -n trusted.glusterfs.volume-id -v 0x${hex} .`);
    setId('1'.repeat(32));
    const { told, records, until, nextPass } = start();
    await until(() => expect(records).toMatchObject([{ message: `the scan of ${path} pauses` }]));
    expect(told()?.passedFrom).toBeNull();
    setId(volumeId.replaceAll('-', ''));
    await clock.advance(600_000);
    await nextPass();
  });

  test('does nothing at a rate of 0', async () => {
    const { start, clock } = makeServer();
    const { told } = start({ entriesPerSecond: 0 });
    expect([clock.pending(), told()]).toEqual([0, null]);
  });

  test('reports a default ACL until a whole pass finds none', async () => {
    const { asClient, sh, start } = makeServer();
    asClient(`mkdir -p a/b; ${setAcl('u::7,g::5,o::0', 'default')} a/b`);
    const { nextPass } = start();
    expect(await nextPass()).toMatchObject({ hasDefaultAcls: true });
    sh('setfattr -x system.posix_acl_default a/b');
    await nextPass();
    expect(await nextPass()).not.toHaveProperty('hasDefaultAcls');
  });

  test('reports holes once for each file, and them and hard links until a whole pass finds none', async () => {
    const { asClient, sh, start } = makeServer();
    asClient('truncate -s 100M image; ln image second; mkdir -p d/{1..3}');
    const { nextPass } = start();
    expect(await nextPass()).toMatchObject({
      holeBytes: expect.closeTo(100 * 1024 ** 2, -5),
    });
    sh('rm second; truncate -s 0 image');
    await nextPass();
    expect(Object.keys((await nextPass()) ?? {})).toEqual([
      'passedFrom',
      'entries',
      'tampered',
      'hasMore',
      'usage',
    ]);
  });

  test('confirms a suspected path while it rests', async () => {
    const { asClient, sh, start, ...brick } = makeServer();
    asClient('touch good');
    const { scanner, told, until, nextPass } = start(onePass);
    await nextPass();
    sh('touch stray');
    scanner.suspect(brick, ['stray', 'good', 'gone']);
    await until(() => expect(told()?.damaged).toEqual([{ sign: 'foreign', path: 'stray' }]));
  });

  test('says that there are more suspects than it watches', async () => {
    const { sh, start } = makeServer();
    sh('touch {1..257}');
    const { told, until } = start();
    await until(() => expect(told()).toMatchObject({ hasMore: true, tampered: [{ count: 256 }] }));
  });

  test('counts the same usage as a refresh, which names a path that is no brick', async () => {
    const { asClient, start, volumeId, path } = makeServer();
    asClient('mkdir -p a/b c; seq 9999 | tee a/b/1 c/2 >3; ln 3 a/4');
    const { edges, nextPass } = start(onePass);
    const { filesystemBytes, ...usage } = (await nextPass())?.usage ?? {};
    const refresher = createUsageRefresher(edges);
    const paths = [path, '/other'];
    refresher.refresh({ askedAt: 5, volumeId, paths } as UsageInquiry);
    const refreshes = () =>
      refresher
        .withRefreshes(paths.map((each) => ({ volumeId, path: each }) as Brick))
        .map((each) => each.usageRefresh);
    expect(refreshes()).toEqual(paths.map(() => ({ askedAt: 5, isRunning: true })));
    await vi.waitFor(() =>
      expect(refreshes()).toMatchObject([
        { isRunning: false, last: { usage: { ...usage, files: 4 } } },
        { isRunning: false, problem: 'it is no brick of this server' },
      ]),
    );
  });
});
