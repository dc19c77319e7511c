// Builds a copy of the system's directories that has links to the programs of unit tests, and nothing else.
import { chmodSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { findNatsServer } from '../../../packaging/nats-server.ts';
import { programs } from '../../programs.ts';
import { findPrograms } from './install-programs.ts';

/** Called by vitest before the unit tests. Returns the teardown. */
export async function setup(): Promise<() => void> {
  const root = mkdtempSync(join(tmpdir(), 'mortar-programs-'));
  // Some tests start programs as another user.
  chmodSync(root, 0o755);
  const link = (target: string, path: string): void => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    symlinkSync(target, join(root, path));
  };
  for (const path of new Set(findPrograms(Object.values(programs.unit).join(' ')))) link(path, path);
  const natsServer = await findNatsServer().then(
    (path) => [path],
    () => [],
  );
  for (const path of [process.execPath, ...natsServer]) link(path, join('/usr/local/bin', basename(path)));
  process.env.MORTAR_PROGRAMS = root;
  return () => rmSync(root, { recursive: true });
}
