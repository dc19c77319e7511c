// For `node --import`: lets unit tests find only the programs of test/programs.ts, as on a new machine. Setting PATH is not enough, because
// Mortar starts programs with a PATH of its own, or by their absolute path.
import childProcess from 'node:child_process';
import { syncBuiltinESMExports } from 'node:module';
import { promisify } from 'node:util';
import { confinePath } from './confine-path.ts';

const systemPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
/** What the C library searches without a PATH. */
const defaultPath = '/usr/bin:/bin';

process.env.PATH = confinePath(systemPath);

const { spawn, spawnSync, execFile, execFileSync } = childProcess;
Object.assign(childProcess, {
  spawn: confine(spawn),
  spawnSync: confine(spawnSync),
  execFile: Object.assign(confine(execFile), { [promisify.custom]: confine(promisify(execFile)) }),
  execFileSync: confine(execFileSync),
});
syncBuiltinESMExports();

function confine(start: (file: string, ...rest: never[]) => unknown) {
  return (file: string, ...rest: unknown[]) =>
    start(confinePath(file), ...(rest.map(confineOptions) as never[]));
}

function confineOptions(argument: unknown): unknown {
  const { env } = (argument ?? {}) as { env?: NodeJS.ProcessEnv };
  if (env === undefined) return argument;
  return { ...(argument as object), env: { ...env, PATH: confinePath(env.PATH ?? defaultPath) } };
}
