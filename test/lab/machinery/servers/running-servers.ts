// Finds and kills running servers. A server is identified by its directory, which is an argument of its nspawn process, so servers of a
// killed run are found without a record.
import { MortarError } from '../../../../shared/lib/errors.ts';
import {
  childrenOf,
  findProcesses,
  identifyProcess,
  isAlive,
  isInit,
  killProcess,
  type ProcessIdentity,
} from '../host/process-identity.ts';
import { waitUntilSync } from '../wait.ts';

/** The environment variable that marks a process of this machine as part of a lab. */
export const labVariable = 'MORTAR_LAB';

/** Returns the init process of the server with this directory; null if it is not running. */
export function findInit(directory: string): ProcessIdentity | null {
  const init = initsOf(findNspawns(directory))[0];
  return init ?? null;
}

/** Returns the nspawn processes of the servers whose directory is `directory` or below it. */
export function findNspawns(directory: string): ProcessIdentity[] {
  const start = `--directory=${directory}/`;
  return findProcesses('cmdline', (word) => word.startsWith(start) && word.endsWith('/root'));
}

/** Returns the processes started with the lab's environment (`lab.environment`) and their children, but never this process. */
export function findHelpers(directory: string): ProcessIdentity[] {
  const mark = `${labVariable}=${directory}`;
  return findProcesses('environ', (word) => word === mark).filter(({ pid }) => pid !== process.pid);
}

/** Kills all servers whose directory is `directory` or below it, and waits until they are gone. */
export function killServers(directory: string): void {
  // The kernel kills all processes of a server together with its init.
  killAll(`servers of ${directory}`, () => {
    const nspawns = findNspawns(directory);
    return [...initsOf(nspawns), ...nspawns];
  });
}

/** Kills the processes of this lab outside of its servers. */
export function killHelpers(directory: string): void {
  killAll(`processes that work for ${directory}`, () => findHelpers(directory));
}

/** Repeats the search until nothing is found, because a process may start another one just before it is killed. */
function killAll(what: string, find: () => ProcessIdentity[]): void {
  let known: ProcessIdentity[] = [];
  const areGone = () => {
    known = [...known.filter(isAlive), ...find()];
    known.forEach(killProcess);
    return known.length === 0;
  };
  // Far longer than the kernel takes to end processes and their mounts. A process that hangs in a system call never ends.
  if (!waitUntilSync(areGone, 15_000)) {
    throw new MortarError('conflict', `${what} do not end: ${known.map(({ pid }) => pid).join(' ')}`);
  }
}

function initsOf(nspawns: readonly ProcessIdentity[]): ProcessIdentity[] {
  return nspawns
    .flatMap(({ pid }) => childrenOf(pid))
    .filter(isInit)
    .map(identifyProcess)
    .filter((identity) => identity !== null);
}
