// Has the bricks of a volume count their usage, and waits for them.
import { setTimeout as delay } from 'node:timers/promises';
import { MortarError } from '../../shared/lib/errors.ts';
import type { UsageView } from '../api/views/usage-view.ts';
import type { Client } from './client.ts';

const pollMs = 1_000;
/** A request that is lost, or is forgotten in a restart, is not repeated. */
const mostSilentPolls = 60;

/** `path` is that of the volume's usage. Throws MortarError if a brick fails, because old figures must not seem new. */
export async function awaitUsage(
  client: Client,
  path: `/v1/volumes/${string}/usage`,
  pauseMs = pollMs,
): Promise<UsageView> {
  const { askedAt, bricks } = await client.send('POST', path, {});
  for (let silentPolls = 0; ;) {
    await delay(pauseMs);
    const usage = await client.get(path);
    const answers = (usage.refreshes ?? []).filter(
      (each) => each.askedAt >= askedAt && bricks.includes(each.brick),
    );
    const failed = answers.find(({ problem }) => problem !== undefined);
    if (failed) throw new MortarError('command-failed', `cannot scan ${failed.brick}: ${failed.problem}`);
    const silent = bricks.find((name) => !answers.some(({ brick }) => brick === name));
    if (silent === undefined && !answers.some(({ isRunning }) => isRunning)) return usage;
    silentPolls = silent === undefined ? 0 : silentPolls + 1;
    if (silentPolls > mostSilentPolls)
      throw new MortarError(
        'command-timed-out',
        `${silent} does not report its scan; check its server, and try again`,
      );
  }
}
