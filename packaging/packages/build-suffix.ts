// The part of a version that names the commit of a build, so that apt takes the build of a later commit for an upgrade.
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Returns `+TIME.COUNT.gHASH` for the commit in `root`, or '' for sources without git. The time comes first, because a shallow clone cannot
 * count the commits. The count orders those of one second, as after a rebase.
 */
export function buildSuffixOf(root: string): string {
  if (!existsSync(join(root, '.git'))) return '';
  const git = (...args: string[]): string =>
    execFileSync('git', args, { cwd: root, env: { ...process.env, TZ: 'UTC' }, encoding: 'utf8' }).trim();
  const time = git('log', '-1', '--no-show-signature', '--format=%cd', '--date=format-local:%Y%m%d%H%M%S');
  return `+${time}.${git('rev-list', '--count', 'HEAD')}.g${git('rev-parse', 'HEAD').slice(0, 7)}`;
}
