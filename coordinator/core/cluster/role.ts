// The role of a machine in the cluster: a server, or a client that only mounts volumes. Existing bricks and slots take precedence over the
// declaration, so no declaration can hide bricks.
import { memoize } from '../../../shared/lib/memoize.ts';
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { seen } from '../../../shared/model/report/section.ts';

export const roles = ['server', 'client'] as const;
export type Role = (typeof roles)[number];

/** The role of the machine that sent `report`. An undeclared machine is a client if it offers no slots and has no glusterd. */
export function roleOf({ server, sections }: Report, declared: DeclaredCluster | null): Role {
  const { gluster } = sections;
  const held = [seen(sections.slots), seen(sections.bricks), seen(gluster)?.peers];
  if (held.some((list) => (list?.length ?? 0) > 0)) return 'server';
  const lacksGlusterd = gluster.kind === 'failed' && gluster.code === 'not-installed';
  return (declared && declaredRoles(declared).get(server)) ?? (lacksGlusterd ? 'client' : 'server');
}

const declaredRoles = memoize(
  ({ servers, clients }: DeclaredCluster) =>
    new Map<string, Role>([
      ...servers.map(({ name }) => [name, 'server'] as const),
      ...clients.map(({ name }) => [name, 'client'] as const),
    ]),
);
