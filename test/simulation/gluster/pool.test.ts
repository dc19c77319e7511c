// Tests behaviour of the simulated pool that the contract cannot cover: power failures, network failures, failed disks, and reproducible
// runs.
import { describe, expect, test } from 'vitest';
import { readBrickShares } from '../../../agent/privileged/brick/read-brick-attributes.ts';
import { parseOutcome } from '../../../agent/privileged/gluster/parse-outcome.ts';
import { readTextFile, writeFileDurably } from '../../../shared/runtime/files.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';
import { isBrickUp } from './bricks.ts';
import { createRandom } from './create-random.ts';
import { createSimulatedPool } from './pool.ts';

const MiB = 1024 ** 2;
const names = ['one', 'two', 'three'];

function createPool(seed = 1) {
  const clock = createManualClock();
  const filesystems = ['/b/b', '/b/c'].map((mountPoint, index) => ({
    mountPoint,
    sizeBytes: 1_000 * MiB,
    device: `/dev/vd${'bc'[index]}`,
  }));
  const pool = createSimulatedPool({
    clock,
    random: createRandom(seed),
    servers: names.map((name) => ({ name, filesystems })),
  });
  const gluster = (server: string, args: string, timeoutMs = 150_000) =>
    pool.server(server).runCommand({
      file: 'gluster',
      args: ['--mode=script', '--xml', ...args.split(' ')],
      timeoutMs,
      maxOutputBytes: MiB,
    });

  /** Advances the clock until `work` has ended. */
  async function passingTime<T>(work: Promise<T>): Promise<T> {
    let isOver = false;
    const over = () => {
      isOver = true;
    };
    work.then(over, over);
    while (!isOver) await clock.advance(100);
    return work;
  }

  async function must(server: string, args: string): Promise<void> {
    const { stdout, stderr } = await passingTime(gluster(server, args));
    expect(parseOutcome(stdout, stderr), args).toMatchObject({ ok: true });
  }

  async function outcomeOf(server: string, args: string) {
    const { stdout, stderr } = await passingTime(gluster(server, args));
    return parseOutcome(stdout, stderr);
  }

  /** Forms a pool of three servers with a started replica 3 volume `rep`. */
  async function form(): Promise<void> {
    for (const name of names.slice(1)) await must('one', `peer probe ${name}`);
    await must('one', `volume create rep replica 3 ${names.map((name) => `${name}:/b/b/rep`).join(' ')}`);
    await must('one', 'volume start rep');
  }

  const versionsOf = (volume: string) =>
    names.map((name) => pool.server(name).daemon.volumes.get(volume)?.version);
  return { pool, clock, gluster, passingTime, must, outcomeOf, form, versionsOf };
}

test('the bricks of a volume with a quota report its shares, and so do bricks that are added later', async () => {
  const { pool, must, form, passingTime } = createPool();
  await form();
  for (const name of names) pool.server(name).makeDirectory('/b/b/rep/shares/photos');
  await must('one', 'volume quota rep enable');
  await must('one', `volume quota rep limit-usage /shares/photos ${MiB}`);
  await must('one', `volume add-brick rep ${names.map((name) => `${name}:/b/c/rep`).join(' ')}`);
  const { filesystem, runCommand } = pool.server('two');
  for (const path of ['/b/b/rep', '/b/c/rep']) {
    const shares = await passingTime(readBrickShares(path, filesystem, runCommand));
    expect(shares, path).toEqual([{ name: 'photos', limitBytes: MiB, usedBytes: 0 }]);
  }
});

describe('a power cut', () => {
  const seeds = Array.from({ length: 40 }, (_, index) => index);

  test('leaves what was written durably, and of what was not synced some or nothing', async () => {
    const found = new Set<string>();
    for (const seed of seeds) {
      const { pool } = createPool(seed);
      const { filesystem } = pool.server('one');
      await writeFileDurably(filesystem, '/srv/durable', 'new', { mode: 0o600 });
      const file = await filesystem.open('/srv/plain', 'wx', 0o600);
      await file.writeFile('text');
      pool.faults.powerOff('one');
      pool.faults.powerOn('one');
      expect(await readTextFile(filesystem, '/srv/durable', { maxBytes: 100 })).toBe('new');
      const names = await filesystem.readdir('/srv');
      found.add(
        names.includes('plain') ? await readTextFile(filesystem, '/srv/plain', { maxBytes: 100 }) : 'none',
      );
    }
    expect([...found].sort()).toEqual(['', 'none', 't', 'te', 'tex', 'text']);
  });

  test('leaves the old or the new file of a rename whose directory was not synced', async () => {
    const found = new Set<string>();
    for (const seed of seeds) {
      const { pool } = createPool(seed);
      const { filesystem } = pool.server('one');
      await writeFileDurably(filesystem, '/srv/file', 'old', { mode: 0o600 });
      const file = await filesystem.open('/srv/next', 'wx', 0o600);
      await file.writeFile('new');
      await file.sync();
      await filesystem.rename('/srv/next', '/srv/file');
      pool.faults.powerOff('one');
      pool.faults.powerOn('one');
      const text = await readTextFile(filesystem, '/srv/file', { maxBytes: 100 });
      found.add(`${text} ${(await filesystem.readdir('/srv')).includes('next')}`);
    }
    expect([...found].sort()).toEqual(['new false', 'old true']);
  });

  test('ends bricks and glusterd, which come back with the power and heal what they have missed', async () => {
    const { pool, clock, form } = createPool();
    await form();
    pool.faults.powerOff('three');
    for (let file = 0; file < 5; file += 1)
      expect(pool.clients.write('rep', MiB)).toMatchObject({ kind: 'written' });
    expect(pool.clients.judge('rep').map(({ copies }) => copies)).toEqual([2, 2, 2, 2, 2]);
    pool.faults.powerOn('three');
    await clock.advance(10_000);
    expect(pool.clients.judge('rep').map(({ copies }) => copies)).toEqual([3, 3, 3, 3, 3]);
  });
});

describe('a network that is cut', () => {
  test('holds a change up until the silent server counts as gone; meanwhile the volume is locked', async () => {
    const { pool, clock, gluster, passingTime, outcomeOf, form, versionsOf } = createPool();
    await form();
    pool.faults.setNetwork((one, other) => one === 'three' || other === 'three');
    const startedAt = clock.now();
    const change = gluster('one', 'volume set rep cluster.min-free-disk 15%');
    await clock.advance(5_000);
    expect(await outcomeOf('two', 'volume set rep cluster.min-free-disk 16%')).toMatchObject({
      ok: false,
      kind: 'busy',
    });
    const { stdout } = await passingTime(change);
    expect(clock.now() - startedAt).toBeGreaterThan(15_000);
    expect(parseOutcome(stdout)).toMatchObject({ ok: false });
    expect(versionsOf('rep')).toEqual([2, 2, 2]);
    expect(await outcomeOf('one', 'volume set rep cluster.min-free-disk 15%')).toMatchObject({ ok: true });
    expect(versionsOf('rep')).toEqual([3, 3, 2]);
    pool.faults.setNetwork(() => false);
    await clock.advance(5_000);
    expect(versionsOf('rep')).toEqual([3, 3, 3]);
  });

  test('leaves servers that have each gone on alone rejecting each other', async () => {
    const { pool, clock, must, form } = createPool();
    await form();
    pool.faults.setNetwork((one, other) => one === 'three' || other === 'three');
    await clock.advance(30_000);
    await must('one', 'volume set rep cluster.min-free-disk 15%');
    await must('three', 'volume set rep cluster.min-free-disk 20%');
    pool.faults.setNetwork(() => false);
    await clock.advance(10_000);
    const states = pool.server('three').daemon.peers.map(({ state }) => state);
    expect(states).toEqual(['Peer Rejected', 'Peer Rejected']);
  });
});

describe('a glusterd', () => {
  test('that is frozen lets the CLI give up after 120 s, and the change come through later', async () => {
    const { pool, clock, gluster, passingTime, form, versionsOf } = createPool();
    await form();
    pool.faults.freezeGlusterd('two');
    const { stdout, code } = await passingTime(gluster('one', 'volume set rep cluster.min-free-disk 15%'));
    expect([parseOutcome(stdout), code]).toMatchObject([{ ok: false, kind: 'uncertain' }, 1]);
    expect(versionsOf('rep')).toEqual([2, 2, 2]);
    pool.faults.thawGlusterd('two');
    await clock.advance(10_000);
    expect(versionsOf('rep')).toEqual([3, 3, 3]);
  });

  test('whose commit fails leaves the pool diverged, and nothing is taken back', async () => {
    const { pool, must, outcomeOf, form, versionsOf } = createPool();
    await form();
    await must('one', 'volume create dist one:/b/b/dist two:/b/b/dist');
    await must('one', 'volume start dist');
    pool.faults.failCommits('one', 1);
    expect(await outcomeOf('one', 'volume add-brick dist one:/b/c/dist')).toMatchObject({
      ok: false,
      kind: 'uncertain',
      text: 'Commit failed on localhost. Please check log file for details.',
    });
    expect(versionsOf('dist')).toEqual([3, 2, 2]);
  });

  test('cannot change anything while the disk under its store is full', async () => {
    const { pool, outcomeOf, form, versionsOf } = createPool();
    await form();
    pool.faults.fillDisk('two', '/', 20 * 1024 * MiB);
    expect(await outcomeOf('one', 'volume set rep cluster.min-free-disk 15%')).toMatchObject({
      kind: 'uncertain',
    });
    expect(versionsOf('rep')).toEqual([3, 2, 3]);
  });
});

describe('a disk', () => {
  test('that fails ends its brick, and every call on it', async () => {
    const { pool, clock, form } = createPool();
    await form();
    pool.faults.setDisk('one', '/dev/vdb', 'failed');
    await clock.advance(2_000);
    expect(isBrickUp(pool.server('one').daemon, '/b/b/rep')).toBe(false);
    await expect(pool.server('one').filesystem.readdir('/b/b')).rejects.toMatchObject({ code: 'EIO' });
    expect(pool.clients.write('rep', MiB)).toMatchObject({ kind: 'written' });
  });

  test('that hangs lets a program be stopped at its limit, and a call never end', async () => {
    const { pool, clock, passingTime } = createPool();
    const { runCommand, filesystem } = pool.server('one');
    pool.faults.setDisk('one', '/dev/vdb', 'hanging');
    const args = ['--absolute-names', '-n', 'trusted.glusterfs.volume-id', '--', '/b/b/x'];
    const { isTimedOut } = await passingTime(
      runCommand({ file: 'getfattr', args, timeoutMs: 5_000, maxOutputBytes: 1_000 }),
    );
    expect(isTimedOut).toBe(true);
    let hasEnded = false;
    void filesystem.lstat('/b/b').then(() => {
      hasEnded = true;
    });
    await clock.advance(60_000);
    expect(hasEnded).toBe(false);
  });

  test('that is read-only takes nothing', async () => {
    const { pool } = createPool();
    pool.faults.setDisk('one', '/dev/vdb', 'read-only');
    const { filesystem } = pool.server('one');
    await expect(filesystem.mkdir('/b/b/new', { mode: 0o755 })).rejects.toMatchObject({ code: 'EROFS' });
    expect(await filesystem.readdir('/b/b')).toEqual([]);
  });
});

describe('clients', () => {
  test('fill the bricks that directories know, so new ones only after a fix-layout', async () => {
    const { pool, clock, must, form } = createPool();
    await form();
    await must('one', 'volume create dist one:/b/c/dist two:/b/c/dist');
    await must('one', 'volume start dist');
    await must('one', 'volume add-brick dist three:/b/c/dist');
    const results = Array.from({ length: 30 }, () => pool.clients.write('dist', 100 * MiB).kind);
    expect(results.filter((kind) => kind === 'written')).toHaveLength(18);
    await must('one', 'volume rebalance dist fix-layout start');
    await clock.advance(30_000);
    expect(pool.clients.write('dist', 100 * MiB)).toMatchObject({ kind: 'written' });
  });

  test('lose a file whose last copy is replaced, which Gluster does not prevent', async () => {
    const { pool, must, form } = createPool();
    await form();
    for (const name of ['two', 'three']) pool.faults.killBrick(name, '/b/b/rep');
    expect(pool.clients.write('rep', MiB)).toEqual({ kind: 'failed', code: 'ENOTCONN' });
    await must('one', 'volume start rep force');
    pool.faults.killBrick('three', '/b/b/rep');
    pool.clients.write('rep', MiB);
    pool.faults.killBrick('two', '/b/b/rep');
    await must('one', 'volume replace-brick rep one:/b/b/rep one:/b/c/rep commit force');
    expect(pool.clients.judge('rep')).toMatchObject([{ copies: 1, needed: 1 }]);
    await must('one', 'volume replace-brick rep two:/b/b/rep two:/b/c/rep commit force');
    expect(pool.clients.judge('rep')).toMatchObject([{ copies: 0 }]);
  });
});

test('the same numbers give the same run', async () => {
  const transcript = async (seed: number) => {
    const { pool, gluster, passingTime, form } = createPool(seed);
    await form();
    const { stdout } = await passingTime(gluster('two', 'volume info'));
    pool.faults.powerOff('one');
    const { stdout: list } = await passingTime(gluster('two', 'pool list'));
    return stdout + list;
  };
  expect(await transcript(5)).toBe(await transcript(5));
  expect(await transcript(5)).not.toBe(await transcript(6));
});
