// The coordinator's part of a support bundle. It only asks for what the role viewer may read, which includes no secret.

import { minuteMs } from '../../../shared/lib/time.ts';
import type { PathOf } from '../../api/contract.ts';
import { type Client, pageLimit } from '../client.ts';
import type { Collection } from './collect.ts';

/** Paths below /v1. */
const views = [
  ...(['cluster', 'cluster/declared', 'cluster/diff', 'capacity', 'maintenance', 'mesh'] as const),
  ...(['mutes', 'notifications', 'heals', 'risks', 'iostat', 'coordinators'] as const),
];
const lists = ['findings', 'journal', 'disks', 'slots', 'bricks', 'mounts', 'shares', 'snapshots'] as const;
/** Further lists, with the paths below each of their first items. */
const detailed = [
  ['servers', ['', '/config']],
  ['volumes', ['']],
  ['plans', ['']],
] as const;
const mostDetailed = 32;

export async function collectCluster(collection: Collection, coordinator: Client): Promise<void> {
  const client = coordinator.within(minuteMs);
  const add = <Path extends PathOf<'GET'>>(path: Path, limit?: number) =>
    collection.add(`cluster/${path.slice('/v1/'.length).replaceAll('/', '-').slice(0, 200)}.json`, () =>
      client.get(path, { limit }),
    );

  if ((await add('/v1/health')) === null) return;
  for (const path of views) await add(`/v1/${path}`);
  for (const path of lists) await add(`/v1/${path}`, pageLimit);
  for (const [path, endings] of detailed) {
    const items: readonly { id?: string; name?: string }[] =
      (await add(`/v1/${path}`, pageLimit))?.items ?? [];
    if (items.length > mostDetailed) collection.note(path, `only the first ${mostDetailed} have details`);
    for (const { id = '', name = id } of items.slice(0, mostDetailed))
      for (const ending of endings) await add(`/v1/${path}/${encodeURIComponent(name)}${ending}`);
  }
}
