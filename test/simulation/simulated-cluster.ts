// Connects all machines and programs of a simulated world: the coordinator on its own machine, the servers, and the bus.
import type { DiskSetup } from '../../coordinator/disks/create-disks.ts';
import type { Coordination } from '../../coordinator/loop/coordination.ts';
import type { Log } from '../../shared/runtime/log.ts';
import { runCoordinator } from './coordinator-program.ts';
import type { History } from './history.ts';
import { createKeptDatabase, type KeptDatabase } from './kept-database.ts';
import type { Machine, SimulatedProcess } from './process.ts';
import type { Random } from './random.ts';
import type { Scenario } from './scenario.ts';
import type { Scheduler } from './scheduler.ts';
import { createSimulatedAuthority, type SimulatedAuthority } from './simulated-authority.ts';
import { type BusEdges, createSimulatedBus, type SimulatedBus } from './simulated-bus.ts';
import { createSimulatedServers, type SimulatedServers } from './simulated-servers.ts';
import { createSupervisor, type Supervisor } from './supervisor.ts';
import type { World } from './world.ts';

export interface SimulatedCluster extends SimulatedServers {
  readonly bus: SimulatedBus;
  readonly authority: SimulatedAuthority;
  readonly database: KeptDatabase;
  readonly coordinator: Supervisor;
  /** Whether writes to the coordinator's disk fail. */
  isDiskFailing: boolean;
  start(): void;
  api(): { process: SimulatedProcess; coordination: Coordination } | null;
  close(): void;
}

/** The machine of the coordinator and the nats-server. */
export const coordinatorMachine = 'c1';

export function createSimulatedCluster(edges: {
  scenario: Scenario;
  world: World;
  scheduler: Scheduler;
  history: History;
  random: Random;
  log: (process: string) => Log;
  fateOf: BusEdges['fateOf'];
  /** Whether an operator declares the whole disks for the cluster, so that the agents' own files do not. */
  isDeclaring?: boolean;
}): SimulatedCluster {
  const { scheduler, history, random } = edges;
  const bus = createSimulatedBus({ scheduler, fateOf: edges.fateOf });
  const authority = createSimulatedAuthority(bus, coordinatorMachine);
  const database = createKeptDatabase(edges.log('store'));
  const machine: Machine = { name: coordinatorMachine, offsetMs: 0 };

  let running: { process: SimulatedProcess; coordination: Coordination } | null = null;
  const coordinator = createSupervisor('coordinator', {
    time: scheduler,
    history,
    machine,
    random: random.stream('coordinator'),
    run(process) {
      process.onEnd(() => {
        running = null;
      });
      const coordination = runCoordinator(process, {
        database,
        history,
        log: edges.log(process.name),
        connect: (own) => bus.connect(coordinatorMachine, own.deliver),
        authority,
        disks: diskSetupOf(edges.scenario),
        isDiskFailing: () => cluster.isDiskFailing,
      });
      if (process.isAlive()) running = { process, coordination };
    },
  });

  const servers = createSimulatedServers({
    ...edges,
    time: scheduler,
    connectBus: (name, process) => bus.connect(name, process.deliver),
  });
  const cluster: SimulatedCluster = {
    ...servers,
    machines: new Map([[coordinatorMachine, machine], ...servers.machines]),
    bus,
    authority,
    database,
    coordinator,
    isDiskFailing: false,
    start() {
      for (const supervisor of [...servers.privileged.values(), ...servers.agents.values(), coordinator])
        supervisor.start();
    },
    api: () => running,
    close: () => database.store().close(),
  };
  return cluster;
}

function diskSetupOf({ logicalVolumeBytes: sizeBytes }: Scenario): DiskSetup | undefined {
  if (sizeBytes === undefined) return undefined;
  const limits = { sizeBytes, maxSizeBytes: null, disksPerServer: 2, monthlyCost: null, volumeGroup: 'data' };
  return { limits, provider: null };
}
