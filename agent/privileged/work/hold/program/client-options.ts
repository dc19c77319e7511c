// Sets the options that clients need for a change of bricks.
import { MortarError } from '../../../../../shared/lib/errors.ts';
import { lazyOpenOption, ownLazyOpenValue } from '../../../../../shared/model/volume/lazy-open.ts';
import { isOptionOn, lookupOption } from '../../../../../shared/model/volume/volume.ts';
import { systemFilesystem as filesystem } from '../../../../../shared/runtime/filesystem.ts';
import { runCommand } from '../../../../../shared/runtime/run-command.ts';
import { requestChange } from '../../../gluster/gluster-cli.ts';
import { readStoredOption } from '../../../gluster/read-store.ts';
import { type Pool, poll } from './pool.ts';

/** For the lock of glusterd. */
const busyMs = 20_000;

/**
 * With performance.lazy-open, a client opens its files again only when they are next used, which may be long after their handles are gone.
 * With cluster.lookup-optimize, an older file that is renamed into a newer directory can be hidden once its own directory has a new layout.
 */
export async function prepareClients(pool: Pool, fixesLayout: boolean): Promise<void> {
  const isOn = async (option: string): Promise<boolean> =>
    isOptionOn({ options: { [option]: (await settingOf(pool, option)) ?? 'on' } }, option, true);
  const isLazy = (await isOn(lazyOpenOption)) && (await isOn('performance.open-behind'));
  const words = [
    ...(isLazy ? [lazyOpenOption, ownLazyOpenValue] : []),
    ...(fixesLayout && (await isOn(lookupOption)) ? [lookupOption, 'off'] : []),
  ];
  if (words.length > 0) await change(['set', pool.request.volume, ...words]);
}

/** Call it when no server keeps a file any more. */
export async function resumeLazyOpen(pool: Pool): Promise<void> {
  if ((await settingOf(pool, lazyOpenOption)) === ownLazyOpenValue)
    await change(['reset', pool.request.volume, lazyOpenOption]);
}

function settingOf({ storeDirectory, request }: Pool, option: string): Promise<string | undefined> {
  return readStoredOption(request.volume, option, { filesystem, storeDirectory });
}

async function change(words: readonly string[]): Promise<void> {
  const attempt = () => requestChange(['volume', ...words], { runCommand, command: 'gluster' });
  const answer = await poll(busyMs, () => attempt().then((each) => each.kind !== 'busy' && each), 500);
  if (answer?.kind !== 'accepted')
    throw new MortarError(
      'command-failed',
      `cannot change ${words[2]}: ${answer?.message ?? 'GlusterFS is busy'}`,
    );
}
