// Asks git what has changed lately.
import { spawnSync } from 'node:child_process';

/** Older changes count as equally old. */
const mostCommits = 300;

/** Returns the paths of each change, the newest first: what is not committed, then each commit. Without git, there are none. */
export function readRecentChanges(root: string): string[][] {
  const git = (...words: string[]): string =>
    spawnSync('git', words, { cwd: root, encoding: 'utf8', maxBuffer: 64 * 1024 ** 2 }).stdout ?? '';
  const uncommitted = git('diff', '--name-only', 'HEAD') + git('ls-files', '--others', '--exclude-standard');
  const commits = git('log', '--name-only', '--format=%x00', `--max-count=${mostCommits}`).split('\0');
  return [uncommitted, ...commits].map((text) => text.split('\n').filter((path) => path !== ''));
}
