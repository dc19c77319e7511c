// An installed site, and the questions that `mortar` answers about it.
import type { ListedPlan } from '../../../../coordinator/api/views/plan-view.ts';
import type { Server } from '../servers/server.ts';
import type { Site } from './site.ts';

export interface Cluster {
  readonly site: Site;
  readonly servers: readonly Server[];
  readonly clients: readonly Server[];
  /** A host that no volume admits. */
  readonly stranger: Server;
  /** Runs `mortar` on a client, with a token. The code is -1 if it hangs. */
  mortar(
    words: readonly string[],
    timeoutMs?: number,
  ): Promise<{ code: number; stdout: string; stderr: string }>;
}

/** Returns the JSON output of a command, or null if it ends with an error. */
export async function ask<Answer>({ mortar }: Cluster, words: readonly string[]): Promise<Answer | null> {
  const { code, stdout } = await mortar([...words, '--json']);
  return code === 0 || code === 2 ? JSON.parse(stdout) : null;
}

export async function listPlans(cluster: Cluster): Promise<ListedPlan[]> {
  return (await ask<{ items: ListedPlan[] }>(cluster, ['plans']))?.items ?? [];
}
