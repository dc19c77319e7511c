// With performance.lazy-open, a client opens its files again only when they are next used, which may be long after their handles are gone.
// So the option is off from before the switch until no server keeps a file any more.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { MortarError } from '../../../../../shared/lib/errors.ts';
import { lazyOpenOption, ownLazyOpenValue } from '../../../../../shared/model/volume/lazy-open.ts';
import { isOptionOn } from '../../../../../shared/model/volume/volume.ts';
import { tryOrNull } from '../../../../../shared/runtime/failures.ts';
import { runCommand } from '../../../../../shared/runtime/run-command.ts';
import { requestChange } from '../../../gluster/gluster-cli.ts';
import { type Pool, poll } from './pool.ts';

/** For the lock of glusterd. */
const busyMs = 20_000;

export async function suspendLazyOpen(pool: Pool): Promise<void> {
  const options = optionsOf(pool);
  if ([lazyOpenOption, 'performance.open-behind'].every((option) => isOptionOn({ options }, option, true)))
    await change(['set', pool.request.volume, lazyOpenOption, ownLazyOpenValue]);
}

export async function resumeLazyOpen(pool: Pool): Promise<void> {
  if (optionsOf(pool)[lazyOpenOption] === ownLazyOpenValue)
    await change(['reset', pool.request.volume, lazyOpenOption]);
}

function optionsOf({ storeDirectory, request }: Pool): Record<string, string> {
  const info =
    tryOrNull(() => readFileSync(join(storeDirectory, 'vols', request.volume, 'info'), 'utf8')) ?? '';
  return Object.fromEntries(
    info.matchAll(/^(performance\.[^=]+)=(.*)$/gm).map(([, name, value]) => [name, value]),
  );
}

async function change(words: readonly string[]): Promise<void> {
  const attempt = () => requestChange(['volume', ...words], { runCommand, command: 'gluster' });
  const answer = await poll(busyMs, () => attempt().then((each) => each.kind !== 'busy' && each), 500);
  if (answer?.kind !== 'accepted')
    throw new MortarError(
      'command-failed',
      `cannot change ${lazyOpenOption}: ${answer?.message ?? 'GlusterFS is busy'}`,
    );
}
