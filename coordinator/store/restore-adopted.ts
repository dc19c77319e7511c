// A standby's settings from its join are in its state directory, so the restore of that directory brings them along.
import { cpSync, existsSync, lchownSync, lstatSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { syncNow } from './open-database.ts';

/** Copies adopted/ of the state directory `source` to `staged`, for the owner of its parent. False if there is none, or it is in place. */
export function stageAdopted(source: string, staged: string): boolean {
  const [adopted, directory] = [join(source, 'adopted'), dirname(staged)];
  if (!existsSync(adopted) || realpathSync(source) === realpathSync(directory)) return false;
  cpSync(adopted, staged, { recursive: true, verbatimSymlinks: true });
  const { uid, gid } = statSync(directory);
  for (const name of [...readdirSync(staged, { recursive: true, encoding: 'utf8' }), '']) {
    const path = join(staged, name);
    if (!lstatSync(path).isSymbolicLink()) syncNow(path);
    lchownSync(path, uid, gid);
  }
  return true;
}
