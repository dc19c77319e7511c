// The zone and the slots that a declared server has from its own agent.toml. An export includes them, and declaring them changes nothing.
import { isSameJson } from '../../../shared/lib/same-json.ts';
import type { DeclaredCluster, DeclaredServer } from '../../../shared/model/declared/declared-cluster.ts';
import { type Cluster, serverNamed } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { hasTaken } from '../configuration/pending-bundles.ts';
import { slotsToDeclare } from './export-slots.ts';

type Seen = Pick<State, 'declaration' | 'configurations'>;

/** The declaration with these settings, and a sentence for each that is left out. With `within`, only those that it has too. */
export function withOwnSettings(
  { declaration, configurations }: Seen,
  cluster: Cluster,
  within?: DeclaredCluster,
): { declared: DeclaredCluster | null; omissions: string[] } {
  const omissions: string[] = [];
  const wanted = new Map(within?.servers.map((each) => [each.name, each]));
  function complete(machine: DeclaredServer): DeclaredServer {
    const { name } = machine;
    const server = serverNamed(cluster, name);
    if (server === undefined) return machine;
    const isKept = (key: 'zone' | 'slots' | 'disks' | 'root_slot', value: unknown): boolean =>
      within === undefined || [wanted.get(name)?.[key]].flat().some((each) => isSameJson(each, value));
    const { zone } = server;
    const placed = zone !== null && isKept('zone', zone) ? { ...machine, zone } : machine;
    const own = slotsToDeclare(placed, cluster, isKept);
    const configuration = configurations.get(name);
    // Its report may still have slots that the declaration has just withdrawn.
    if (configuration === undefined || hasTaken(server.state.report, configuration)) {
      omissions.push(...own.omissions);
      return own.server;
    }
    if (!isSameJson(own.server, placed))
      omissions.push(`the undeclared slots of ${name} are left out until it has applied its configuration`);
    return placed;
  }
  const declared = declaration?.cluster ?? null;
  return { declared: declared && { ...declared, servers: declared.servers.map(complete) }, omissions };
}
