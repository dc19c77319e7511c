// Lists the servers of a state by name, each with its view. The order is only worked out again when a server or its first view comes or goes.
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { memoizeLast } from '../../../shared/lib/memoize.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { collectChanged } from '../cluster/collect-changed.ts';
import type { SeenView } from '../cluster/seen-view.ts';
import type { ServerState, State } from '../cluster/state.ts';

/** Returns what `make` returns for each server, sorted by name. `at` is its place in that order. */
export function mapInNameOrder<V>(
  state: Pick<State, 'servers' | 'views'>,
  make: (server: ServerState, view: SeenView | null, at: number) => V,
): V[] {
  const servers = [...state.servers.values()];
  const views = [...state.views.values()];
  return placesOf(namesOf(servers), observersOf(views)).map(({ server, view }, at) =>
    make(servers[server] as ServerState, view === undefined ? null : (views[view] as SeenView), at),
  );
}

const namesOf = collectChanged(({ name }: ServerState) => name);
const observersOf = collectChanged(({ server }: SeenView) => server);

/** For each name in sorted order, its places in both lists. */
const placesOf = memoizeLast((names: readonly ServerName[], observers: readonly ServerName[]) => {
  const views = new Map(observers.map((name, at) => [name, at]));
  return sortedByText(names.entries(), ([, name]) => name).map(([server, name]) => ({
    server,
    view: views.get(name),
  }));
});
