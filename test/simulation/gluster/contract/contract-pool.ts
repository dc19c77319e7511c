// The pool interface of the contract, implemented by the simulated and the real Gluster. It has three servers that run glusterd, do not
// know each other yet, and have filesystems on /b/b and /b/c.
import { expect } from 'vitest';
import { type GetState, parseGetState } from '../../../../agent/privileged/gluster/parse-get-state.ts';
import { type GlusterOutcome, parseOutcome } from '../../../../agent/privileged/gluster/parse-outcome.ts';
import { parseCksum, parseVolumeStore } from '../../../../agent/privileged/gluster/parse-store.ts';
import { parseVolumeInfo, type VolumeInfo } from '../../../../agent/privileged/gluster/parse-volume-info.ts';
import { present } from '../../../../shared/lib/assert.ts';
import type { CommandResult } from '../../../../shared/runtime/run-command.ts';

/** Servers have the numbers 1, 2 and 3. */
export interface ContractPool {
  readonly hosts: readonly [string, string, string];
  run(
    server: number,
    file: string,
    args: readonly string[],
  ): Promise<Pick<CommandResult, 'stdout' | 'stderr' | 'code'>>;
  readFile(server: number, path: string): Promise<string>;
  /** Returns the names in a directory, sorted. */
  list(server: number, path: string): Promise<string[]>;
  pause(ms: number): Promise<void>;
  stopGlusterd(server: number): Promise<void>;
  startGlusterd(server: number): Promise<void>;
  /** Sends SIGKILL to glusterd only. */
  killGlusterd(server: number): Promise<void>;
  killBrick(server: number, volume: string, path: string): Promise<void>;
  unmount(server: number, mountPoint: string): Promise<void>;
  mount(server: number, mountPoint: string): Promise<void>;
  /** Writes new files through a mount. */
  writeFiles(volume: string, count: number): Promise<void>;
}

export interface ContractCase {
  name: string;
  run(pool: ContractPool): Promise<void>;
}

/** Runs `gluster ARGS` and returns the outcome as Mortar parses it. */
export async function change(pool: ContractPool, server: number, args: string): Promise<GlusterOutcome> {
  const { stdout, stderr } = await pool.run(server, 'gluster', [
    '--mode=script',
    '--xml',
    ...args.split(' '),
  ]);
  return parseOutcome(stdout, stderr);
}

/** Runs a command that must succeed. */
export async function must(
  pool: ContractPool,
  server: number,
  args: string,
): Promise<GlusterOutcome & { ok: true }> {
  const outcome = await change(pool, server, args);
  expect(outcome, args).toMatchObject({ ok: true });
  return outcome as GlusterOutcome & { ok: true };
}

/** Runs a command that must be refused, with the given kind and text. */
export async function refused(
  pool: ContractPool,
  server: number,
  args: string,
  kind: string,
  words: RegExp,
): Promise<void> {
  const outcome = await change(pool, server, args);
  expect(outcome, args).toMatchObject({ ok: false, kind, text: expect.stringMatching(words) });
}

export async function volumeInfo(pool: ContractPool, server: number, name: string): Promise<VolumeInfo> {
  const { stdout } = await pool.run(server, 'gluster', ['--mode=script', '--xml', 'volume', 'info', name]);
  return present(parseVolumeInfo(stdout).read[0], `the volume ${name}`);
}

export async function readState(pool: ContractPool, server: number): Promise<GetState> {
  const { problem, text } = await dumpState(pool, server);
  expect(problem).toBeNull();
  return parseGetState(text);
}

/** Returns the output file of get-state and its error message, which is null on success. */
export async function dumpState(
  pool: ContractPool,
  server: number,
): Promise<{ text: string; problem: string | null }> {
  const words = ['--mode=script', 'get-state', 'odir', '/run', 'file', 'contract'];
  const { code, stdout, stderr } = await pool.run(server, 'gluster', words);
  return { text: await pool.readFile(server, '/run/contract'), problem: code === 0 ? null : stdout + stderr };
}

export async function stateOfVolume(
  pool: ContractPool,
  server: number,
  name: string,
): Promise<GetState['volumes'][number]> {
  const { volumes } = await readState(pool, server);
  return present(
    volumes.find((volume) => volume.name === name),
    `the state of ${name}`,
  );
}

export async function generation(
  pool: ContractPool,
  server: number,
  name: string,
): Promise<{ version: number; checksum: number }> {
  const directory = `/var/lib/glusterd/vols/${name}`;
  let info = await pool.readFile(server, `${directory}/info`);
  // While a server imports a volume from another one, the real file is empty for a moment.
  for (let turn = 0; turn < 20 && !/^version=[0-9]+\n/m.test(info); turn += 1) {
    await pool.pause(200);
    info = await pool.readFile(server, `${directory}/info`);
  }
  const { version } = parseVolumeStore(info);
  return { version, checksum: parseCksum(await pool.readFile(server, `${directory}/cksum`)) };
}

/** Does the same on all servers in parallel. */
export async function onAll(work: (server: number) => Promise<void>): Promise<void> {
  await Promise.all([1, 2, 3].map(work));
}

export async function isRunning(pool: ContractPool, server: number, pid: string): Promise<boolean> {
  try {
    return (await pool.readFile(server, `/proc/${pid}/cmdline`)) !== '';
  } catch {
    // The file does not exist, which is a valid result here.
    return false;
  }
}

/** Polls until `check` returns true; fails with `what` after 40 s. */
export async function until(pool: ContractPool, what: string, check: () => Promise<boolean>): Promise<void> {
  for (let turn = 0; turn < 80; turn += 1) {
    if (await check()) return;
    await pool.pause(500);
  }
  expect.fail(`waited in vain until ${what}`);
}

/** Returns `host:/b/b/NAME` for the servers with these numbers, in this order. */
export function bricks(pool: ContractPool, servers: readonly number[], path: string): string {
  return servers.map((server) => `${pool.hosts[server - 1]}:${path}`).join(' ');
}
