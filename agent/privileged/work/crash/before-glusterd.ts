// The program that systemd runs before each start of glusterd (glusterd.service.d/mortar.conf). mortar-privileged may start too late to hold
// the heals of a crashed brick.
import { existsSync } from 'node:fs';
import { describeError } from '../../../../shared/lib/errors.ts';
import { systemFilesystem as filesystem } from '../../../../shared/runtime/filesystem.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';
import { readPrivilegedConfig } from '../../host/config.ts';
import { createSystemctl } from '../../host/systemctl.ts';
import { listCrashedBricks } from './crash-watch.ts';
import { holdHeals } from './hold-heals.ts';

/** The first argument of the program. */
export const holdWord = 'hold-heals';

/** Returns its exit code, which does not keep glusterd from starting. */
export async function holdProgram(configPath: string): Promise<number> {
  let code = 0;
  const fail = (error: unknown): string[] => {
    process.stderr.write(`cannot hold the heals of crashed bricks: ${describeError(error)}\n`);
    code = 1;
    return [];
  };
  const paths = await listWatchedCrashes(configPath).catch(fail);
  await Promise.all(paths.map((path) => holdHeals(path, filesystem).catch(fail)));
  return code;
}

/** None if the agent will not start, because nothing would resume their heals. */
async function listWatchedCrashes(configPath: string): Promise<string[]> {
  const { stateDirectory, publicKeyPath } = await readPrivilegedConfig(configPath);
  if (!existsSync(publicKeyPath)) return [];
  const paths = await listCrashedBricks({ filesystem, stateDirectory, procDirectory: '/proc' });
  if (paths.length === 0) return [];
  const refusal = await createSystemctl(runCommand).run('is-enabled', 'mortar-privileged.service');
  return refusal === null ? paths : [];
}
