// Which volumes are declared, and the messages for volumes and servers that do not exist.
import { didYouMean } from '../../../shared/lib/did-you-mean.ts';
import { atTime } from '../../../shared/lib/time.ts';
import { ownerOfAlias } from '../../../shared/model/declared/declared-cluster.ts';
import { describeAlias } from '../../../shared/model/names.ts';
import type { Cluster } from './cluster.ts';
import type { State } from './state.ts';
import { describeUnread, unreadOn } from './unread.ts';

/** Whether a volume called `name` is declared, even if it does not exist yet. */
export function isDeclaredVolume({ declaration }: State, name: string): boolean {
  return declaration?.cluster.volumes.some((volume) => volume.name === name) === true;
}

/** Why there is no volume called `name`, with the most similar name. */
export function noSuchVolume({ servers, volumes }: Cluster, name: string): string {
  const unread = unreadOn(servers, 'volume').find(({ entry }) => entry.name === name);
  if (unread !== undefined) return describeUnread(unread.server.name, unread.entry);
  const names = volumes.map(({ volume }) => volume.name);
  return `no server reports a volume called ${name}${didYouMean(name, names)}`;
}

/** Why there is no server called `name`, with the name to use instead. */
export function noSuchServer(
  { cluster, state }: { readonly cluster: Cluster; readonly state: Pick<State, 'declaration' | 'plans'> },
  name: string,
): string {
  const owner = ownerOfAlias(state.declaration?.cluster, name);
  if (owner !== undefined) return describeAlias(name, owner);
  const retiredAt = [...state.plans.values()].findLast(
    ({ plan: { goal }, status }) => status === 'done' && goal.kind === 'retire' && goal.server === name,
  )?.endedAt;
  if (retiredAt != null) return `${name} was retired at ${atTime(retiredAt)}`;
  const names = cluster.servers.map((server) => server.name);
  // The same host, with or without its domain.
  const host = name.split('.', 1)[0];
  const same = names.find((other) => other.split('.', 1)[0] === host);
  const hint = same === undefined ? didYouMean(name, names) : `; did you mean ${same}?`;
  return `no server called ${name} has reported${hint}`;
}
