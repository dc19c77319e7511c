// Finds the clients of a brick and their requests, and notices when they have connected to it again. A client does that for each new volfile, and
// then switches before its next request.

import { dumpState, type RunningBrick } from '../../../gluster/state-dump.ts';
import { listFileLinks, socketAt } from '../../../host/open-files.ts';
import { poll } from './pool.ts';

/** For the other bricks that a client connects to. */
const settleMs = 1_000;
/** Some clients never switch, such as those with a volfile of their own. */
const stragglerMs = 4_000;
const longestWaitMs = 10_000;

export interface Clients {
  readonly count: number;
  /** The root, and the directories that clients have mounted. */
  readonly roots: readonly string[];
}

/** Only a state dump shows the mounted directories, also those of hosts without an agent. */
export async function findClients(brick: RunningBrick): Promise<Clients> {
  return clientsIn(await dumpState(brick, 'fd'), brick.path);
}

/** Whether a request that changes names, permissions or content is under way. With a quota, one can wait for seconds. */
export async function hasRequests(brick: RunningBrick): Promise<boolean> {
  return /^op=(MKDIR|RMDIR|RENAME|UNLINK|ENTRYLK|WRITE|F?SETATTR|F?SETXATTR|F?REMOVEXATTR)$/m.test(
    await dumpState(brick, 'callpool'),
  );
}

/** With multiplexing, the dump has the connections of other bricks too, once for each of them. PURE. */
export function clientsIn(dump: string, brick: string): Clients {
  const valuesOf = (key: string): Map<string | undefined, string> =>
    new Map(
      dump
        .matchAll(new RegExp(`^conn\\.(\\d+)\\.${key}=(.*)$`, 'gm'))
        .map(([, number, value = '']) => [number, value]),
    );
  const own = [...valuesOf('bound_xl')].filter(
    ([, name]) => Buffer.from(name, 'latin1').toString() === brick,
  );
  const mounted = valuesOf('subdir');
  const roots = own.map(([number]) =>
    (mounted.get(number) ?? '').split('/').filter((name) => !/^\.?$/.test(name)),
  );
  const usable = roots.filter((names) => !names.includes('..')).map((names) => names.join('/') || '.');
  return { count: own.length, roots: [...new Set(['.', ...usable])] };
}

/** Call it before the change. The result resolves when all clients have the new volfile, or have had enough time. */
export function watchClients({ pid }: RunningBrick, count: number): () => Promise<unknown> {
  const socketsNow = (): Set<number> =>
    new Set(listFileLinks('/proc', pid).flatMap((link) => [socketAt(link)].filter((each) => each !== null)));
  const before = socketsNow();
  return () => {
    let [seen, changedAt] = [new Set<number>(), performance.now()];
    const haveConnected = (): boolean => {
      const now = seen.union(socketsNow().difference(before));
      if (now.size > seen.size) [seen, changedAt] = [now, performance.now()];
      return performance.now() - changedAt > (seen.size >= count ? settleMs : stragglerMs);
    };
    return poll(longestWaitMs, haveConnected, 50);
  };
}
