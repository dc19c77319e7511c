// The coordinator's part of a support bundle. It only asks for what the role viewer may read, which includes no secret.
import { minuteMs } from '../../../shared/lib/time.ts';
import { type Client, type Page, pageLimit } from '../client.ts';
import type { Collection } from './collect.ts';

/** Paths below /v1. */
const views = [
  ...['cluster', 'cluster/declared', 'cluster/diff', 'capacity', 'maintenance', 'mesh'],
  ...['mutes', 'notifications', 'heals', 'risks', 'iostat', 'coordinators'],
];
const lists = ['findings', 'journal', 'disks', 'slots', 'bricks', 'mounts', 'shares', 'snapshots'];
/** Further lists, with the paths below each of their first items. */
const detailed = { servers: ['', '/config'], volumes: [''], plans: [''] };
const mostDetailed = 32;

export async function collectCluster(collection: Collection, coordinator: Client): Promise<void> {
  const client = coordinator.within(minuteMs);
  const add = <T>(path: string, limit?: number): Promise<T | null> =>
    collection.add(`cluster/${path.replaceAll('/', '-').slice(0, 200)}.json`, () =>
      client.get<T>(`/v1/${path}`, { limit }),
    );

  if ((await add('health')) === null) return;
  for (const path of views) await add(path);
  for (const path of lists) await add(path, pageLimit);
  for (const [path, endings] of Object.entries(detailed)) {
    const { items = [] } = (await add<Page<{ id: string; name?: string }>>(path, pageLimit)) ?? {};
    if (items.length > mostDetailed) collection.note(path, `only the first ${mostDetailed} have details`);
    for (const { id, name = id } of items.slice(0, mostDetailed))
      for (const ending of endings) await add(`${path}/${encodeURIComponent(name)}${ending}`);
  }
}
