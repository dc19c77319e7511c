// The lock that holds clients. A client's first act after a switch is a lookup of its root. If the layout there is faulty, it needs a write
// lock in DHT's domain, and all its requests wait. GlusterFS has no public call for that lock, so a trial checks the private ones first.
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import koffi from 'koffi';
import { describeError, MortarError } from '../../../../../shared/lib/errors.ts';
import { settlesWithin } from '../../../../../shared/runtime/delay.ts';
import { runCommand } from '../../../../../shared/runtime/run-command.ts';
import { attribute } from '../../../brick/attributes.ts';
import { bytesOf, textOf } from '../../../brick/entry.ts';
import { createTaskRunner } from '../../../brick/run-task.ts';
import { setAttribute } from '../../../brick/system-calls.ts';
import { openTree } from '../../../brick/tree.ts';
import { mountLog } from '../../../mount/scripts.ts';
import { poll } from './pool.ts';
import { faultyLayout } from './stage.ts';

/** F_SETLKW, F_RDLCK and F_UNLCK */
const [setAndWait, forReading, unlocked] = [7, 0, 2];
const warningLevel = 5;
/** The unit of the trial has a filesystem of its own here, so a full disk does not matter. */
const top = '/mnt';
const [trialMs, takeMs] = [30_000, 15_000];
/** A lookup that is not held takes a millisecond. */
const heldMs = 200;

interface LockInput {
  readonly volfile: string;
  readonly roots: readonly string[];
  /** The task creates this file when it has the lock, and keeps the lock until the file or the caller is gone. */
  readonly flag: string;
  readonly caller: number;
}

export interface Lock extends AsyncDisposable {
  isHeld(): boolean;
}

/** Takes the lock in a unit of its own, which systemd ends after `limitMs`, whatever else hangs. */
export async function takeLock(input: Omit<LockInput, 'caller'>, limitMs: number): Promise<Lock> {
  let problem: string | null = null;
  const stopping = new AbortController();
  rmSync(input.flag, { force: true });
  const unit = ['Description=Mortar: holds the clients of a volume', 'KillSignal=SIGKILL'];
  const ended = createTaskRunner(runCommand)(
    'lock-roots',
    { ...input, caller: process.pid },
    { timeoutMs: limitMs, unit, signal: stopping.signal },
  )
    .then(() => 'it has ended', describeError)
    .then((why) => (problem = why));
  await poll(takeMs, () => problem !== null || existsSync(input.flag));
  if (problem !== null || !existsSync(input.flag)) {
    stopping.abort();
    throw new MortarError('command-failed', problem ?? 'GlusterFS does not grant it');
  }
  return {
    isHeld: () => problem === null,
    async [Symbol.asyncDispose]() {
      rmSync(input.flag, { force: true });
      await settlesWithin(ended, 5_000);
    },
  };
}

/** Why the lock does not hold a client of the installed GlusterFS; null if it does. */
export function whyLockFails(): Promise<string | null> {
  return createTaskRunner(runCommand)('try-lock', null, {
    timeoutMs: trialMs,
    unit: [`TemporaryFileSystem=${top}`],
  }).then(() => null, describeError);
}

/** The locks end with this process. */
export async function lockRoots({ volfile, roots, flag, caller }: LockInput): Promise<void> {
  const client = connect(volfile);
  for (const root of roots) client.lock(root);
  writeFileSync(flag, '');
  await poll(Number.POSITIVE_INFINITY, () => !existsSync(flag) || !existsSync(`/proc/${caller}`));
}

/** Holds a lookup in a volume of two temporary directories, whose brick process listens on a socket there and ends with the unit. */
export async function tryLock(_: null): Promise<void> {
  const names = ['old', 'new'];
  const unix = ['option transport-type socket', 'option transport.address-family unix'];
  const write = (file: string, translators: readonly (readonly string[])[]): string => {
    const text = translators.map(([name, ...lines]) => `volume ${name}\n${lines.join('\n')}\nend-volume\n`);
    writeFileSync(join(top, file), text.join(''));
    return join(top, file);
  };
  for (const name of names) mkdirSync(join(top, name));
  const ofBricks = write('bricks', [
    ...names.flatMap((name) => [
      [`${name}-disk`, 'type storage/posix', `option directory ${top}/${name}`, 'option reserve 0'],
      [name, 'type features/locks', `subvolumes ${name}-disk`],
    ]),
    ['server', 'type protocol/server', ...unix, `option transport.socket.listen-path ${top}/socket`].concat(
      names.map((name) => `option auth.addr.${name}.allow *`),
      `subvolumes ${names.join(' ')}`,
    ),
  ]);
  const args = ['-f', ofBricks, '-l', mountLog, '-L', 'ERROR'];
  await runCommand({
    file: 'glusterfsd',
    args,
    timeoutMs: trialMs,
    maxOutputBytes: 65_536,
    leavesChildren: true,
  });
  const toSocket = [
    ...unix,
    'option remote-host localhost',
    `option transport.socket.connect-path ${top}/socket`,
  ];
  const client = connect(
    write('client', [
      ...names.map((name) => [name, 'type protocol/client', ...toSocket, `option remote-subvolume ${name}`]),
      ['trial', 'type cluster/distribute', `subvolumes ${names.join(' ')}`],
    ]),
  );
  const unlock = client.lock('.');
  openTree(join(top, 'new')).at('.', {}, (_entry, file) =>
    setAttribute(file, attribute.layout, faultyLayout),
  );
  const lookup = client.lookUpRoot();
  if (await settlesWithin(lookup, heldMs)) throw new MortarError('conflict', 'a lookup does not wait for it');
  unlock();
  await lookup;
}

interface Client {
  lookUpRoot(): Promise<true>;
  /** Takes a read lock, and returns the function that unlocks. A directory that no longer exists needs no lock. */
  lock(root: string): () => void;
}

function connect(volfile: string): Client {
  const [api, core] = [koffi.load('libgfapi.so.0', { global: true }), koffi.load('libglusterfs.so.0')];
  // A regular exit would race with the threads of GlusterFS.
  process.once('exit', koffi.load('libc.so.6').func('void _exit(int)'));
  const lookUp = api.func('void *glfs_h_lookupat(void *, void *, void *, void *, int)');
  const inodelk = core.func('int syncop_inodelk(void *, const char *, void *, int, void *, void *, void *)');
  const volume: unknown = api.func('void *glfs_new(const char *)')('mortar');
  api.func('int glfs_set_volfile(void *, const char *)')(volume, volfile);
  api.func('int glfs_set_logging(void *, const char *, int)')(volume, mountLog, warningLevel);
  if (api.func('int glfs_init(void *)')(volume) !== 0)
    throw new MortarError('command-failed', `libgfapi cannot use ${volfile}; see ${mountLog}`);
  const graph: unknown = api.func('void *glfs_active_subvol(void *)')(volume);
  // A lock owner is its length and its bytes.
  core.func('int syncopctx_setfslkowner(void *)')(
    Buffer.concat([Buffer.from(Int32Array.of(6).buffer), Buffer.from('mortar')], 2_048),
  );
  const textAt = (root: string): Buffer => bytesOf(root === '.' ? '/\0' : `/${root}\0`);

  return {
    lookUpRoot: () =>
      new Promise<true>((done) => lookUp.async(volume, null, textAt('.'), null, 0, () => done(true))),

    lock(root) {
      const path = textAt(root);
      const object: unknown = lookUp(volume, null, path, null, 0);
      if (object === null && root !== '.') return () => {};
      // A loc_t has pointers to the path, the name, the inode and the parent, and then the gfid. An object begins with its inode.
      const location = Buffer.alloc(64);
      if (object !== null) location.writeBigUInt64LE(BigInt(koffi.decode(object, 'uint64_t')), 16);
      const call = (kind: number): number => {
        // All other fields of a gf_flock are zero, which means the whole range.
        const range = Buffer.alloc(2_048);
        range.writeInt16LE(kind);
        location.writeBigUInt64LE(koffi.address(path), 0);
        return inodelk(graph, 'dht.layout.heal', location, setAndWait, range, null, null);
      };
      if (object !== null)
        api.func('int glfs_h_extract_handle(void *, void *, int)')(object, location.subarray(32), 16);
      if (object === null || call(forReading) !== 0)
        throw new MortarError('command-failed', `GlusterFS refuses the lock on ${textOf(root)}`);
      return () => call(unlocked);
    },
  };
}
