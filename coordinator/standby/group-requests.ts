// What the API may request of the group of coordinators. All throw MortarError with the reason of a refusal.
import type { Coordinator } from '../store/group.ts';

export interface GroupRequests {
  /** Empty for a single coordinator. */
  list(): readonly Coordinator[];
  /** The text of the token is returned only once. */
  createToken(ttlMs: number, who: string): Promise<{ text: string; expiresAt: number }>;
  /** Gives this host the state of the cluster that `token` is from, and restarts it. It is `joining` until the leader has reached it. */
  join(token: string): Promise<Coordinator>;
  /** Begins the removal, which the leader or its successor completes. */
  remove(name: string, who: string): Promise<Coordinator>;
}
