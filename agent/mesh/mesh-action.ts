// What the logic of the mesh (mesh.ts) wants done.
import type { ProbeResult, View } from '../../shared/model/mesh/view.ts';
import type { ServerName } from '../../shared/model/names.ts';

export type MeshAction =
  /** Connect to a port of a server and pass the result to `probed`. */
  | { kind: 'probe'; id: number; target: ServerName; port: number; timeoutMs: number }
  /** Ask another agent to probe the target too. */
  | { kind: 'ask'; helper: ServerName; target: ServerName }
  | { kind: 'answer'; asker: ServerName; target: ServerName; result: ProbeResult }
  /** Tell the other agents that watch the target. */
  | { kind: 'rumour'; target: ServerName }
  | { kind: 'view'; view: Pick<View, 'isFull' | 'roster' | 'slowness' | 'readings'> };
