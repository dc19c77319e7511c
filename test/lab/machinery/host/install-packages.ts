// Installs Debian packages on this machine, which requires root.
import { mustRun, runCommand } from './run-command.ts';

/** Enough for an upgrade of the whole machine that holds the lock. */
const lockLimitSeconds = 300;

/** Throws `command-failed` with the output of apt. */
export async function installPackages(names: readonly string[]): Promise<void> {
  const env = { DEBIAN_FRONTEND: 'noninteractive' };
  // Another program may be installing packages at the same time.
  const patience = ['-o', `DPkg::Lock::Timeout=${lockLimitSeconds}`];
  const install = ['apt-get', ...patience, 'install', '--yes', '--no-install-recommends', ...names];
  // The first try fails if the package lists are missing or outdated.
  if ((await runCommand(install, { env })).code === 0) return;
  await mustRun(['apt-get', 'update'], { env });
  await mustRun(install, { env });
}
