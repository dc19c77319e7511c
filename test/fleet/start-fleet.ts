// A simulated fleet on the real clock: the coordinator's own program with its nats-server, and in this process the agent and the
// privileged process of each server, over simulated machines, disks and Gluster. It needs no root.
import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { smartctlPath } from '../../agent/privileged/observers/smart-health.ts';
import { openStore } from '../../coordinator/store/open-store.ts';
import { present } from '../../shared/lib/assert.ts';
import { MortarError } from '../../shared/lib/errors.ts';
import { connectNatsBus } from '../../shared/runtime/nats-bus.ts';
import { ReleaseStack } from '../../shared/runtime/release-stack.ts';
import { createWorld } from '../simulation/create-world.ts';
import { createHistory } from '../simulation/history.ts';
import { createRandom } from '../simulation/random.ts';
import type { Time } from '../simulation/scheduler.ts';
import { createSimulatedServers, publicKeyPath } from '../simulation/simulated-servers.ts';
import { freePort } from '../support/bus/nats-server-process.ts';
import { type Api, createCoordinatorProcess } from '../support/runtime/coordinator-process.ts';
import { type Cable, createCable } from './cable.ts';
import { type FleetSpec, scenarioOf } from './fleet-scenario.ts';
import { inventHistory } from './invent-history.ts';
import { joinFleet } from './join-fleet.ts';

export interface Fleet extends Api {
  /** `http://127.0.0.1:PORT`: the page, and the API, open for reading. */
  readonly url: string;
  /** The address of the coordinator's unix socket, where everything is allowed. */
  readonly socketUrl: string;
  readonly servers: readonly string[];
  readonly volumes: readonly string[];
  /** Clients write: each subvolume gets `share` (0 to 1) of its smallest disk, or what is left. */
  write(volume: string, share: number): void;
  /** Restarts the coordinator with four weeks of history, which end at the fill that it shows now. */
  inventHistory(): Promise<void>;
  /** Data outside of the bricks takes `share` (0 to 1) of what `disk` (`d1`) of `server` has free; 0 takes it away. */
  fillDisk(server: string, disk: string, share: number): void;
  /** Pulls the plug of a server. */
  killServer(server: string): void;
  /** Pulls the cable by which a server reaches the others, or the one by which it reaches the coordinator. */
  cutCable(server: string, cable: 'storage' | 'bus'): void;
  /** Gives a server its power and its cables back. */
  heal(server: string): void;
  stop(): Promise<void>;
}

export interface FleetOptions extends Partial<FleetSpec> {
  /** Where the page and the API are, if that port is free; any free one unless given. */
  httpPort?: number;
  /** The path of the coordinator's socket; one in a directory that goes with the fleet unless given. */
  socket?: string;
}

/** Volumes are half full at first: so many files, each so much (0 to 1) of a disk. */
const firstFiles = 25;
const fileShare = 0.02;

const time: Time = {
  now: () => Date.now(),
  after(delayMs, work) {
    const timeout = setTimeout(work, delayMs);
    return () => clearTimeout(timeout);
  },
};

/**
 * Starts a fleet; resolves when the coordinator hears all of its servers and knows its volumes. What it starts goes onto `stack`,
 * which may be released before that.
 */
export async function startFleet(options: FleetOptions = {}, stack = new ReleaseStack()): Promise<Fleet> {
  try {
    return await start(options, stack);
  } catch (error) {
    await stack.release();
    throw error;
  }
}

async function start(options: FleetOptions, stack: ReleaseStack): Promise<Fleet> {
  const { servers = 6, disks = 8, blankDisks = 0, diskSizeBytes = 1024 ** 4 } = options;
  // Before anything is waited for, so that a release finds it.
  const directory = mkdtempSync(join(tmpdir(), 'mortar-fleet-'));
  stack.defer('the directory', () => rm(directory, { recursive: true, force: true }));
  let isOver = false;
  stack.defer('the start', () => {
    isOver = true;
  });
  const scenario = scenarioOf({ servers, disks, blankDisks, diskSizeBytes });
  const names = scenario.servers.map(({ name }) => name);

  const httpPort = await freePort(options.httpPort);
  const coordinator = createCoordinatorProcess({
    directory,
    nats: { host: '127.0.0.1', port: await freePort() },
    joinPort: await freePort(),
    httpPort,
    ...(options.socket === undefined ? {} : { socket: options.socket }),
  });
  stack.defer('the coordinator', () => coordinator.stop(), 15_000);
  if (isOver) throw new MortarError('conflict', 'the fleet was stopped while it started');
  await coordinator.start();

  const { accesses, orderKey } = await joinFleet(coordinator, names);
  const cables = new Map<string, Cable>();
  for (const [name, access] of accesses) {
    const bus = await connectNatsBus({ access, name: `mortar-agent ${name}`, log: quiet });
    stack.defer(`the bus of ${name}`, () => bus.close());
    cables.set(name, createCable(bus));
  }

  const random = createRandom(Date.now());
  const world = createWorld(scenario, time, random.stream('world'), {
    [publicKeyPath]: orderKey,
    [smartctlPath]: '',
  });
  const { agents, privileged } = createSimulatedServers({
    ...{ scenario, world, time, random },
    history: createHistory({
      ...{ startMs: time.now(), now: time.now, onLine: null },
      onTell(happening) {
        if (happening.kind === 'bug') throw happening.error;
      },
    }),
    log: () => quiet,
    connectBus: (name, process) => cableOf(name).connect(process.deliver),
  });
  const cableOf = (name: string) => present(cables.get(name), `the cable of ${name}`);
  const programsOf = (name: string) => [privileged, agents].map((each) => present(each.get(name), name));
  stack.defer('the programs', () => {
    for (const name of names) for (const program of programsOf(name)) program.stop('with the fleet');
  });
  await world.setUp();
  const volumes = scenario.volumes.map(({ name }) => name);
  for (const volume of volumes)
    for (let file = 0; file < firstFiles; file += 1) world.write(volume, fileShare);
  for (const name of names) for (const program of programsOf(name)) program.start();

  await coordinator.until('every server to be heard', async () => {
    const { items } = await coordinator.get('/v1/servers?limit=500');
    return items.length === names.length && items.every((server: { isFresh: boolean }) => server.isFresh);
  });
  for (const { name, policy } of scenario.volumes) {
    await coordinator.until(`${name} to be known`, () => coordinator.has(`/v1/volumes/${name}`));
    const { status, body } = await coordinator.send('PUT', `/v1/volumes/${name}/policy`, policy);
    if (status !== 200) throw new MortarError('internal', `the policy of ${name}: ${JSON.stringify(body)}`);
  }

  return {
    ...coordinator,
    url: `http://127.0.0.1:${httpPort}`,
    socketUrl: coordinator.url,
    servers: names,
    volumes,
    write: world.write,
    async inventHistory() {
      const views = await Promise.all(volumes.map((name) => coordinator.get(`/v1/volumes/${name}`)));
      await coordinator.stop();
      if (isOver) return;
      const store = openStore({ directory: join(directory, 'state'), log: quiet });
      for (const view of views) inventHistory(store, view, time.now());
      store.close();
      await coordinator.start();
    },
    fillDisk: world.troubles.fillDisk,
    killServer(server) {
      for (const program of programsOf(server)) program.stop('by a power cut');
      world.troubles.powerOff(server);
    },
    cutCable(server, cable) {
      if (cable === 'bus') cableOf(server).pull();
      else world.troubles.cutOff(server);
    },
    heal(server) {
      world.troubles.powerOn(server);
      world.troubles.rejoin(server);
      cableOf(server).plugIn();
      for (const program of programsOf(server)) program.start();
    },
    async stop() {
      const [error] = await stack.release();
      if (error !== undefined) throw error;
    },
  };
}

/** What the programs have to say is what the coordinator shows. */
const quiet = { debug() {}, info() {}, warn() {}, error() {} };
