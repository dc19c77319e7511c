// Connects all machines and programs of a simulated world: each coordinator on its own machine, the servers, and the bus.
import type { DiskSetup } from '../../coordinator/disks/create-disks.ts';
import type { Log } from '../../shared/runtime/log.ts';
import {
  type Coordinators,
  type CoordinatorsEdges,
  type RunningCoordinator,
  recordWrites,
  runCoordinator,
} from './coordinator-program.ts';
import { gateStore } from './gated-store.ts';
import type { History } from './history.ts';
import { createKeptDatabase, type KeptDatabase } from './kept-database.ts';
import type { Machine } from './process.ts';
import type { Random } from './random.ts';
import type { Scenario } from './scenario.ts';
import type { Scheduler } from './scheduler.ts';
import { createSimulatedAuthority, type SimulatedAuthority } from './simulated-authority.ts';
import { type BusEdges, createSimulatedBus, type SimulatedBus } from './simulated-bus.ts';
import { createSimulatedGroup, type SimulatedGroup } from './simulated-group.ts';
import { createSimulatedServers, type SimulatedServers } from './simulated-servers.ts';
import { createSupervisor, type Supervisor } from './supervisor.ts';
import type { World } from './world.ts';

export interface SimulatedCluster extends SimulatedServers, Pick<Coordinators, 'api' | 'stores'> {
  readonly bus: SimulatedBus;
  readonly authority: SimulatedAuthority;
  readonly database: KeptDatabase;
  /** Null with a single coordinator. */
  readonly group: SimulatedGroup | null;
  readonly coordinators: readonly Supervisor[];
  /** The one that leads, or has led last. */
  readonly coordinator: Supervisor;
  /** Whether writes to its disk fail. */
  isDiskFailing: boolean;
  start(): void;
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
  const { scheduler, scenario } = edges;
  const bus = createSimulatedBus({ scheduler, fateOf: edges.fateOf });
  const authority = createSimulatedAuthority(bus, coordinatorMachine);
  const database = createKeptDatabase(edges.log('store'));
  const common: CoordinatorsEdges = {
    ...edges,
    ...{ bus, authority, database, disks: diskSetupOf(scenario) },
    isDiskFailing: () => cluster.isDiskFailing,
  };
  const group =
    scenario.coordinators === undefined ? null : createSimulatedGroup(scenario.coordinators, common);
  const { members, leader, api, stores }: Coordinators = group ?? createSingleCoordinator(common);
  const coordinators = members.map(({ supervisor }) => supervisor);

  const servers = createSimulatedServers({
    ...edges,
    time: scheduler,
    connectBus: (name, process) => bus.connect(name, process.deliver),
  });
  const cluster: SimulatedCluster = {
    ...servers,
    machines: new Map([
      ...members.map(({ machine }) => [machine.name, machine] as const),
      ...servers.machines,
    ]),
    bus,
    authority,
    database,
    group,
    coordinators,
    get coordinator() {
      return leader().supervisor;
    },
    isDiskFailing: false,
    start() {
      for (const supervisor of [...servers.privileged.values(), ...servers.agents.values(), ...coordinators])
        supervisor.start();
    },
    api,
    stores,
    close() {
      for (const store of new Set([database.store(), ...stores()])) store.close();
    },
  };
  return cluster;
}

function createSingleCoordinator(edges: CoordinatorsEdges): Coordinators {
  const { database, history } = edges;
  const machine: Machine = { name: coordinatorMachine, offsetMs: 0 };
  let running: RunningCoordinator | null = null;
  const supervisor = createSupervisor('coordinator', {
    time: edges.scheduler,
    history,
    machine,
    random: edges.random.stream('coordinator'),
    run(process) {
      process.onEnd(() => {
        running = null;
      });
      const coordination = runCoordinator(process, {
        ...edges,
        log: edges.log(process.name),
        client: edges.bus.connect(coordinatorMachine, process.deliver),
        store: gateStore(database.store(), process, edges.isDiskFailing, recordWrites(database, history)),
      });
      if (process.isAlive()) running = { process, coordination };
    },
  });
  const only = { machine, supervisor };
  return { members: [only], leader: () => only, stores: () => [database.store()], api: () => running };
}

function diskSetupOf({ logicalVolumeBytes: sizeBytes }: Scenario): DiskSetup | undefined {
  if (sizeBytes === undefined) return undefined;
  const limits = { sizeBytes, maxSizeBytes: null, disksPerServer: 2, monthlyCost: null, volumeGroup: 'data' };
  return { limits, provider: null };
}
