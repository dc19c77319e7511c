// Finds declared mount points that would cover a brick or a slot. This depends on the reports of the machines, so it is checked when a
// declaration is submitted, not from the file alone.

import type { PlacedProblem } from '../../../shared/lib/json-pointer.ts';
import { isWithin } from '../../../shared/lib/mount-table.ts';
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import { slotsOf } from '../../../shared/model/declared/declared-disks.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { type Cluster, serverNamed } from '../cluster/cluster.ts';

export function mountObstacles(declared: DeclaredCluster, cluster: Cluster): PlacedProblem[] {
  return (declared.mounts ?? []).flatMap(({ on, at }, index) =>
    on.flatMap((machine) => {
      const server = serverNamed(cluster, machine);
      const slots = seen(server?.state.report.sections.slots) ?? [];
      const offered = declared.servers.find(({ name }) => name === machine);
      const places = [
        ...slotsOf(offered ?? {}).map(({ path }) => ({ path, what: 'a declared slot' })),
        ...(server?.bricks ?? []).map(({ path, volume }) => ({ path, what: `a brick of ${volume}` })),
        ...slots.flatMap(({ path, mountPoint }) => [
          { path, what: 'a slot' },
          ...(mountPoint === '/' ? [] : [{ path: mountPoint, what: 'the disk of a slot' }]),
        ]),
      ];
      const inTheWay = places.find(({ path }) => isWithin(at, path) || isWithin(path, at));
      if (inTheWay === undefined) return [];
      const { path, what } = inTheWay;
      const where = path === at ? `${path} is ${what}` : `${path}, ${what}, and ${at} are nested`;
      return [{ pointer: `/mounts/${index}/at`, sentence: `on ${machine}, ${where}` }];
    }),
  );
}
