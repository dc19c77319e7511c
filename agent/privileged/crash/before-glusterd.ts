// The program that systemd runs before each start of glusterd (glusterd.service.d/mortar.conf). mortar-privileged may start too late to hold the heals
// of a crashed brick.
import { describeError } from '../../../shared/lib/errors.ts';
import { systemFilesystem } from '../../../shared/runtime/filesystem.ts';
import { readPrivilegedConfig } from '../config.ts';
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
  const paths = await readPrivilegedConfig(configPath)
    .then(({ stateDirectory }) =>
      listCrashedBricks({ filesystem: systemFilesystem, stateDirectory, procDirectory: '/proc' }),
    )
    .catch(fail);
  await Promise.all(paths.map((path) => holdHeals(path, systemFilesystem).catch(fail)));
  return code;
}
