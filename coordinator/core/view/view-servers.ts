// Lists the servers of a state by name. Online servers without news are taken from the last list without being read.
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { memoizeLast } from '../../../shared/lib/memoize.ts';
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { ClusterServer } from '../cluster/cluster.ts';
import { changedPlaces, collectChanged } from '../cluster/collect-changed.ts';
import type { SeenView } from '../cluster/seen-view.ts';
import type { ServerState, State } from '../cluster/state.ts';
import { freshUntil, isFresh } from './server-online.ts';
import { viewServer } from './view-server.ts';

/** The indices of one server: in the result, in `states` and in `views`. */
interface Places {
  readonly sorted: number;
  readonly state: number;
  readonly view: number | undefined;
}

interface Input {
  readonly states: readonly ServerState[];
  readonly views: readonly SeenView[];
  readonly order: ReturnType<typeof orderOf>;
  readonly declared: DeclaredCluster | null;
  readonly now: number;
}

interface Listed extends Input {
  readonly servers: readonly ClusterServer[];
  /** These are always viewed again: after the clock was set back, time alone can make their messages count. */
  readonly offline: ReadonlySet<Places>;
}

let last: Listed | null = null;

export function viewServers(state: State, now: number): readonly ClusterServer[] {
  const states = [...state.servers.values()];
  const views = [...state.views.values()];
  const order = orderOf(namesOf(states), observersOf(views));
  const input = { states, views, order, declared: state.declaration?.cluster ?? null, now };
  const before = last !== null && isStillValid(last, input) ? last : null;
  const servers = [...(before?.servers ?? [])];
  const offline = new Set<Places>();
  for (const places of before === null ? order.sorted : withNews(before, input)) {
    const server = states[places.state] as ServerState;
    const view = places.view === undefined ? null : (views[places.view] as SeenView);
    const isOnline = isFresh(server, now);
    servers[places.sorted] = viewServer(server, input.declared, view, isOnline);
    if (!isOnline) offline.add(places);
  }
  last = { ...input, servers, offline };
  return servers;
}

function isStillValid(before: Listed, { order, declared, now }: Input): boolean {
  const isInTime = before.now <= now && now <= freshUntil(before.servers);
  return before.order === order && before.declared === declared && isInTime;
}

function withNews(before: Listed, { states, views, order }: Input): Places[] {
  return [
    ...changedPlaces(states, before.states).map((at) => order.byState[at]),
    ...changedPlaces(views, before.views).map((at) => order.byView.get(at)),
    ...before.offline,
  ].filter((places) => places !== undefined);
}

const namesOf = collectChanged(({ name }: ServerState) => name);
const observersOf = collectChanged(({ server }: SeenView) => server);

/** Cached until a server or its first view is added or removed. */
const orderOf = memoizeLast((names: readonly ServerName[], observers: readonly ServerName[]) => {
  const views = new Map(observers.map((name, at) => [name, at]));
  const sorted = sortedByText(names.entries(), ([, name]) => name).map(
    ([state, name], at): Places => ({ sorted: at, state, view: views.get(name) }),
  );
  return {
    sorted,
    byState: sorted.toSorted((a, b) => a.state - b.state),
    byView: new Map(sorted.map((places) => [places.view, places])),
  };
});
