// Faults of disks and power failures of servers.
import type { Begin, Begun, FaultEdges } from './fault.ts';
import type { FaultKind } from './fault-kinds.ts';

export const diskFaults = {
  'fill-disk'({ world, random, scenario }) {
    const { name, disks } = random.pick(scenario.servers);
    const disk = random.pick(disks).name;
    world.troubles.fillDisk(name, disk, random.pick([0.3, 0.6, 1]));
    return { text: `${disk} of ${name} fills`, end: () => world.troubles.fillDisk(name, disk, 0) };
  },
  'read-only-disk': (edges) => breakDisk(edges, 'read-only'),
  'fail-disk': (edges) => breakDisk(edges, edges.random.pick(['failed', 'hanging'])),
  'unmount-disk'({ world, random, scenario }) {
    const { name, disks } = random.pick(scenario.servers);
    const disk = random.pick(disks).name;
    world.troubles.unmount(name, disk);
    return { text: `${disk} of ${name} is unmounted`, end: () => world.troubles.mount(name, disk) };
  },
  'grow-device'({ world, random, scenario }) {
    const { name, disks } = random.pick(scenario.servers);
    const disk = random.pick(disks).name;
    world.troubles.growDevice(name, disk, random.pick([0.1, 1]));
    return { text: `the device of ${disk} of ${name} has grown`, end: null };
  },
  'use-blank-disk'({ world, random, scenario }, aim) {
    const all = scenario.servers
      .filter(({ name }) => aim === null || name === aim)
      .flatMap(({ name, disks }) => disks.map((disk) => [name, disk.name] as const));
    const found = random.shuffled(all).find(([name, disk]) => world.troubles.useDisk(name, disk));
    if (found === undefined) return null;
    const [name, disk] = found;
    return {
      text: `another program takes the blank disk ${disk} of ${name}`,
      end: () => world.troubles.clearDisk(name, disk),
    };
  },
} as const satisfies { readonly [K in FaultKind]?: Begin };

/** Cuts the power of a server; the returned function restores it. */
export function cutPower(
  { world, cluster }: Pick<FaultEdges, 'world' | 'cluster'>,
  name: string,
): () => void {
  const programs = [cluster.privileged.get(name)!, cluster.agents.get(name)!];
  for (const program of programs) program.stop('by a power cut');
  world.troubles.powerOff(name);
  return () => {
    world.troubles.powerOn(name);
    for (const program of programs) program.start();
  };
}

function breakDisk(edges: FaultEdges, state: 'read-only' | 'failed' | 'hanging'): Begun {
  const { world, random, scenario } = edges;
  const { name, disks } = random.pick(scenario.servers);
  const disk = random.pick(disks).name;
  world.troubles.setDisk(name, disk, state);
  return {
    text: `${disk} of ${name} is ${state}`,
    end() {
      world.troubles.setDisk(name, disk, 'healthy');
      // Processes that wait for a hanging disk never continue, so the server needs a power cycle.
      if (state === 'hanging') cutPower(edges, name)();
    },
  };
}
