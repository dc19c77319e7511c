// The servers of a simulated world, each with an agent and a privileged process that are restarted as systemd would. They also work with
// real time and a real bus.
import type { Resolver } from '../../agent/observe/names.ts';
import type { AbsolutePath, ServerName, Zone } from '../../shared/model/names.ts';
import type { AgentConfig } from '../../shared/protocol/agent-config.ts';
import type { Bus } from '../../shared/runtime/bus.ts';
import type { Log } from '../../shared/runtime/log.ts';
import { noWalk } from '../support/agent/agent-config.ts';
import { runAgent } from './agent-program.ts';
import type { History } from './history.ts';
import { runPrivileged } from './privileged-program.ts';
import { createPrivilegedSocket, type PrivilegedSocket } from './privileged-socket.ts';
import type { Machine, SimulatedProcess } from './process.ts';
import type { Random } from './random.ts';
import type { Scenario, ScenarioServer } from './scenario.ts';
import type { Time } from './scheduler.ts';
import { createSupervisor, type Supervisor } from './supervisor.ts';
import { deviceOf } from './taken-disks.ts';
import { watchLoad } from './watch-load.ts';
import type { World, WorldServer } from './world.ts';

export interface SimulatedServers {
  readonly machines: ReadonlyMap<string, Machine>;
  readonly sockets: ReadonlyMap<string, PrivilegedSocket>;
  readonly agents: ReadonlyMap<string, Supervisor>;
  readonly privileged: ReadonlyMap<string, Supervisor>;
}

export interface ServersEdges {
  scenario: Pick<Scenario, 'servers'>;
  world: World;
  time: Time;
  history: History;
  random: Random;
  log: (process: string) => Log;
  /** Returns the bus for a process on `machine`. */
  connectBus: (machine: string, process: SimulatedProcess) => Bus;
  /** Whether an operator declares the whole disks for the cluster, so that the agents' own files do not. */
  isDeclaring?: boolean;
}

const stateDirectory = '/var/lib/mortar';
export const publicKeyPath = '/etc/mortar/coordinator.pub';

/** Creates all programs of the servers of `scenario`; each runs once its supervisor starts it. */
export function createSimulatedServers(edges: ServersEdges): SimulatedServers {
  const { scenario, world, time, history, random } = edges;
  const machines = new Map<string, Machine>();
  const agents = new Map<string, Supervisor>();
  const privileged = new Map<string, Supervisor>();
  const sockets = new Map<string, PrivilegedSocket>();
  const watchResolver = (server: string): Resolver => {
    const { resolver } = world.server(server);
    const watched = watchLoad(time, (forMs) =>
      history.tell({ kind: 'busy', what: 'the resolver', server, forMs }),
    );
    return { ...resolver, lookup: (name) => watched(() => resolver.lookup(name)) };
  };
  for (const server of scenario.servers) {
    const { name } = server;
    const machine = { name, offsetMs: 0 };
    const socket = createPrivilegedSocket(time);
    const config = configOf(server, edges.isDeclaring === true);
    const chance = random.stream(name);
    const common = { time, history, machine };
    machines.set(name, machine);
    sockets.set(name, socket);
    privileged.set(
      name,
      createSupervisor(`privileged ${name}`, {
        ...common,
        random: chance.stream('privileged'),
        run: (process) =>
          runPrivileged(process, {
            ...world.server(name),
            config,
            history,
            whole: wholeDisksOf(config, world.server(name)),
            socket,
            log: edges.log(process.name),
          }),
      }),
    );
    agents.set(
      name,
      createSupervisor(`agent ${name}`, {
        ...common,
        random: chance.stream('agent'),
        run: (process) =>
          runAgent(process, {
            ...world.server(name),
            resolver: watchResolver(name),
            config,
            socket,
            log: edges.log(process.name),
            random: chance.stream(process.name),
            connectBus: (own) => edges.connectBus(name, own),
          }),
      }),
    );
  }
  return { machines, sockets, agents, privileged };
}

/** The disks as the privileged process reads them from the same file as the agent. */
function wholeDisksOf({ slots }: AgentConfig, { devices, newUuid }: WorldServer) {
  const declared = slots.flatMap(({ mountPoint, disk }) =>
    disk === undefined ? [] : [{ ...disk, mountPoint }],
  );
  return { declared, devices, newUuid };
}

function configOf({ name, zone, disks }: ScenarioServer, isDeclaring: boolean): AgentConfig {
  return {
    name: name as ServerName,
    zone: zone as Zone | null,
    tags: [],
    natsServers: [],
    slots: disks.flatMap(({ name: disk, declared, isSpare }, index) => {
      if (isSpare || (declared !== undefined && isDeclaring)) return [];
      const path = `/bricks/${disk}` as AbsolutePath;
      const slot = { path, mountPoint: path, tags: [] };
      if (declared === undefined) return slot;
      const device = deviceOf(index) as AbsolutePath;
      return { ...slot, disk: { device, serial: null, sizeBytes: null, hasPartition: false } };
    }),
    coordinatorPublicKey: publicKeyPath as AbsolutePath,
    stateDirectory: stateDirectory as AbsolutePath,
    socket: '/run/mortar/privileged.sock' as AbsolutePath,
    brickWalk: noWalk,
    logLevel: 'info',
  };
}
