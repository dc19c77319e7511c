// Finds and installs the programs of test/programs.ts.
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { withFileLock } from '../../lab/machinery/host/file-lock.ts';
import { labRoot } from '../../lab/machinery/host/lab-record.ts';
import { mustRun, runCommand, toolPath } from '../../lab/machinery/host/run-command.ts';
import { programs, type Use } from '../../programs.ts';

/** Enough for an upgrade of the whole machine that holds the lock. */
const lockLimitSeconds = 300;

/** Returns the paths under which this machine has `names`, which are separated by white space. */
export function findPrograms(names: string): string[] {
  const candidates = names
    .split(/\s+/)
    .flatMap((name) => toolPath.split(':').map((directory) => resolve(directory, name)));
  return candidates.filter((path) => existsSync(path));
}

export function missingPackages(uses: readonly Use[]): string[] {
  const rows = uses.flatMap((use) => Object.entries(programs[use]));
  const missing = rows.filter(([, names]) =>
    names.split(/\s+/).some((name) => findPrograms(name).length === 0),
  );
  return [...new Set(missing.map(([name]) => name))];
}

/** Returns null if packages can be installed. */
export function whyNoInstallation(): string | null {
  if (findPrograms('apt-get').length === 0) return 'there is no apt-get';
  return process.getuid?.() === 0 ? null : 'only root can install packages';
}

/** Installs what is missing, only once for parallel runs. Throws `command-failed` with the output of apt. */
export async function installPrograms(uses: readonly Use[], say: (line: string) => void): Promise<void> {
  if (missingPackages(uses).length === 0) return;
  await withFileLock(join(labRoot(), 'tools.lock'), async () => {
    const missing = missingPackages(uses);
    if (missing.length === 0) return;
    say(`installing ${missing.join(', ')}`);
    await installPackages(missing);
  });
}

async function installPackages(names: readonly string[]): Promise<void> {
  const env = { DEBIAN_FRONTEND: 'noninteractive' };
  // Another program may be installing packages at the same time.
  const patience = ['-o', `DPkg::Lock::Timeout=${lockLimitSeconds}`];
  const install = ['apt-get', ...patience, 'install', '--yes', '--no-install-recommends', ...names];
  // The first try fails if the package lists are missing or outdated.
  if ((await runCommand(install, { env })).code === 0) return;
  await mustRun(['apt-get', 'update'], { env });
  await mustRun(install, { env });
}
