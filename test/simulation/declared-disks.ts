// The blank disks of a scenario, as an operator declares them for the whole cluster, which of them other programs use, and their final
// state.
import type { DeclaredCluster } from '../../shared/model/declared/declared-cluster.ts';
import type { DeclaredDisk } from '../../shared/model/declared/declared-disks.ts';
import type { AbsolutePath } from '../../shared/model/names.ts';
import type { Random } from './random.ts';
import type { Scenario } from './scenario.ts';
import { deviceOf } from './taken-disks.ts';
import type { World } from './world.ts';

/** Returns `cluster` with the blank disks of the scenario, which no agent.toml declares. Other disks would be refused. */
export function withDisks(cluster: DeclaredCluster, { servers }: Scenario): DeclaredCluster {
  const disksOf = (name: string): DeclaredDisk[] =>
    (servers.find((server) => server.name === name)?.disks ?? []).flatMap((disk, index) =>
      disk.declared !== 'blank'
        ? []
        : [
            {
              device: deviceOf(index) as AbsolutePath,
              size: disk.sizeBytes,
              mount: `/bricks/${disk.name}` as AbsolutePath,
            },
          ],
    );
  return {
    ...cluster,
    servers: cluster.servers.map((server) => ({ ...server, disks: disksOf(server.name) })),
  };
}

/** An operator writes to a disk that is still blank, if there is one. */
export function takeDisk({ servers }: Scenario, { troubles }: World, random: Random): void {
  const all = servers.flatMap(({ name, disks }) => disks.map((disk) => [name, disk.name] as const));
  random.shuffled(all).find(([name, disk]) => troubles.useDisk(name, disk));
}

/** Returns the declared disks that are mounted, those that were taken, and the others. */
export function disksAtTheEnd({ servers }: Scenario, { truth }: World) {
  const taken = new Set(truth.takenDisks().map(({ server, disk }) => `${server} ${disk}`));
  const found = { mounted: 0, taken: 0, neither: [] as string[] };
  for (const { name, disks } of servers) {
    for (const [index, disk] of disks.entries()) {
      if (disk.declared !== 'blank') continue;
      if (taken.has(`${name} ${disk.name}`)) found.taken += 1;
      else if (truth.deviceOf(name, `/bricks/${disk.name}/x`) === deviceOf(index)) found.mounted += 1;
      else found.neither.push(`${name} ${disk.name}`);
    }
  }
  return found;
}
