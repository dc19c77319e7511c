// What the API may request of the group of coordinators. All throw MortarError with the reason of a refusal.
import type { Coordinator } from '../store/group.ts';

export interface Joined {
  readonly self: Coordinator;
  /** The names of the settings and files that it took over. */
  readonly adopted: string[];
  /** A sentence for each thing that it could not take over. */
  readonly problems: string[];
}

export interface NewGroupToken {
  readonly text: string;
  readonly expiresAt: number;
  /** Whether its use opens the API of this coordinator to other hosts. */
  readonly opensApi: boolean;
}

export interface GroupRequests {
  /** Empty for a single coordinator. */
  list(): readonly Coordinator[];
  /** The text of the token is returned only once. */
  createToken(ttlMs: number, who: string): Promise<NewGroupToken>;
  /** Gives this host the state of the cluster that `token` is from, and restarts it. It is `joining` until the leader has reached it. */
  join(token: string): Promise<Joined>;
  /** Begins the removal, which the leader or its successor completes. */
  remove(name: string, who: string): Promise<Coordinator>;
}
