// Tells all servers the new address of the coordinator before it moves. A server that does not know it has to join again.
import type { ServerName } from '../../shared/model/names.ts';
import type { CoordinatorAddress } from '../../shared/protocol/joining.ts';
import { type Clock, wait } from '../../shared/runtime/clock.ts';
import { viewCluster } from '../core/view/view-cluster.ts';
import type { Store } from '../store/open-store.ts';
import type { LiveState } from './live-state.ts';
import type { Authority } from './membership.ts';

/** Agents respond within a second, but may have a slow disk. */
const answerLimitMs = 10_000;
const lookEveryMs = 250;

export interface Moved {
  /** Whether `host` is this machine. The coordinator then stays, and an earlier announcement is withdrawn. */
  readonly isHere: boolean;
  /** The servers that do not know the new address, because they are offline. */
  readonly untold: ServerName[];
}

export type Moving = ReturnType<typeof createMoving>;

/** `ask` requests a report from all agents, which also tells them the place. */
export function createMoving(edges: {
  authority: Pick<Authority, 'place' | 'isMoved' | 'isHere'>;
  live: Pick<LiveState, 'view'>;
  store: Pick<Store, 'keepSecret'>;
  clock: Clock;
  ask: () => void;
}) {
  const { authority, live, store, clock, ask } = edges;
  let place = authority.isMoved ? authority.place : null;

  function untold({ host, joinPort }: CoordinatorAddress): ServerName[] {
    return viewCluster(live.view(), clock.now())
      .servers.filter(({ isFresh, state }) => !isFresh || state.report.coordinator !== `${host}:${joinPort}`)
      .map(({ name }) => name);
  }

  return {
    /** The place that agents receive with each request; null while the coordinator stays where it is. */
    place: (): CoordinatorAddress | null => place,
    /** Tells the agents that the coordinator will be at `host`. */
    async moveTo(host: string): Promise<Moved> {
      const next = { ...authority.place, host };
      // Saved first: if a restart lost the place, servers would look for the coordinator at an address that it never moves to.
      store.keepSecret('place', JSON.stringify({ ...next, isMoved: true }));
      place = next;
      ask();
      const endAt = clock.elapsed() + answerLimitMs;
      while (untold(next).length > 0 && clock.elapsed() < endAt) await wait(clock, lookEveryMs);
      return { isHere: authority.isHere(host), untold: untold(next) };
    },
  };
}
