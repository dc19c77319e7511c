// The servers, disks and Gluster of a scenario, as seen by Mortar's programs and changed by faults.
import { present } from '../../shared/lib/assert.ts';
import { isWithin } from '../../shared/lib/mount-table.ts';
import { addByHand } from './add-by-hand.ts';
import { deviceNumberOf, diskAt } from './gluster/block-devices.ts';
import { isBrickUp, startBricks } from './gluster/bricks.ts';
import { newestConfig } from './gluster/clients.ts';
import { onDisk } from './gluster/copies.ts';
import type { Daemon } from './gluster/daemon.ts';
import { isConnected } from './gluster/links.ts';
import { mountOf } from './gluster/machine.ts';
import { createSimulatedPool, type SimulatedPool } from './gluster/pool.ts';
import { storePeers } from './gluster/store-files.ts';
import { setSizeOf, type VolumeConfig } from './gluster/volume-config.ts';
import type { Random } from './random.ts';
import type { Scenario, ScenarioVolume } from './scenario.ts';
import type { Time } from './scheduler.ts';
import { connectFrom, createResolvers, otherNamesOf } from './simulated-network.ts';
import { deviceOf, diskNamed, takeDisks } from './taken-disks.ts';
import { useVolumes } from './use-volumes.ts';
import { volumeByHand } from './volume-by-hand.ts';
import type { Troubles, World, WorldServer } from './world.ts';

/** Creates the world of `scenario`. `setUp` forms the pool and creates its volumes; `files` are created on each server. */
export function createWorld(
  scenario: Scenario,
  time: Time,
  random: Random,
  files: Readonly<Record<string, string>>,
): World & { setUp(): Promise<void> } {
  const pool = createSimulatedPool({
    clock: {
      now: time.now,
      elapsed: time.now,
      after(delayMs, callback) {
        return { cancel: time.after(delayMs, callback) };
      },
    },
    random: () => random.next(),
    servers: scenario.servers.map(({ name, disks, isNew = false }) => ({
      name,
      isBare: scenario.isBare === true || isNew,
      filesystems: disks.map((disk, index) => ({
        mountPoint: `/bricks/${disk.name}`,
        sizeBytes: disk.sizeBytes,
        device: deviceOf(index),
        type: disk.declared === undefined && !disk.isSpare ? 'xfs' : null,
      })),
    })),
  });
  for (const { name } of scenario.servers)
    pool.server(name).daemon.machine.hasBootId = scenario.hasBootIds === true;
  // On real servers, half of the replacements right after the start of a volume were affected.
  pool.world.forgetfulness = 0.5;
  const names = scenario.servers.map(({ name }) => name);
  const servers = new Map<string, WorldServer>();
  const { resolverOf, slowNames, knowsNames } = createResolvers(names, time);
  for (const server of pool.servers) {
    for (const [path, text] of Object.entries(files)) server.putFile(path, text);
    const disks = scenario.servers.find(({ name }) => name === server.name)?.disks ?? [];
    for (const [index, { serial }] of disks.entries()) {
      const disk = diskAt(server.daemon.machine, deviceOf(index));
      if (disk && serial)
        server.putFile(`/run/udev/data/b${deviceNumberOf(disk.deviceId)}`, `E:ID_SERIAL=${serial}\n`);
    }
    server.daemon.version = scenario.glusterVersion;
    if (scenario.thinPoolBytes !== undefined) server.makeThinPool(scenario.thinPoolBytes);
    server.makeDirectory('/etc/systemd/system');
    const { runCommand, runTask, filesystem, lookAtPorts, devices } = server;
    const resolver = resolverOf(server.name);
    servers.set(server.name, {
      ...{ runCommand, runTask, filesystem, files: server.files, lookAtPorts, devices, resolver },
      newUuid: pool.world.newUuid,
      connectTcp: connectFrom(server.name, names, pool, time),
    });
  }
  const baseBytes = new Map<string, number>();
  const taken = takeDisks(scenario, pool);
  const { write, roomOf } = useVolumes(scenario, pool);

  return {
    server: (name) => present(servers.get(name), `the server ${name}`),
    truth: {
      members: () => membersOf(pool),
      knowsNames: (name) => !hasOtherNames(scenario) || knowsNames(name),
      isAlone(name) {
        const { daemon } = pool.server(name);
        return !pool.servers.some(
          (other) => other.name !== name && isConnected(pool.world, daemon, other.daemon),
        );
      },
      volumesOf: (name) =>
        [...pool.server(name).daemon.volumes.values()].map((config) =>
          trueVolume(pool.server(name).daemon, config),
        ),
      deviceOf(name, path) {
        const { mountedAtBoot } = pool.server(name).daemon.machine;
        const under = mountedAtBoot.filter(
          ({ mountPoint }) => mountPoint !== '/' && isWithin(path, mountPoint),
        );
        return under[0]?.disk.device ?? null;
      },
      isOnRoot: (name, path) => mountOf(pool.server(name).daemon.machine, path).mountPoint === '/',
      filesIn({ host, path }) {
        const { uuid } = pool.server(host).daemon;
        const node = onDisk(pool.world, { host, path, uuid, isArbiter: false, isDecommissioned: false });
        return node === null ? null : [...node.data.keys()];
      },
      roomOf,
      takenDisks: taken.takenDisks,
      spaceOf(volume) {
        const space = pool.clients.space(volume);
        // A world with thin pools has all its bricks in them.
        const inPools = pool.servers.map((server) => server.thinFreeBytes());
        return space && { ...space, freeBytes: Math.min(space.freeBytes, ...inPools) };
      },
      filesOf: (volume) => pool.clients.judge(volume),
    },
    troubles: {
      ...createTroubles(scenario, pool, baseBytes),
      ...taken,
      ...volumeByHand(scenario, pool),
      slowNames,
    },
    write,
    mendByHand() {
      const members = membersOf(pool);
      const isBehind = ({ volumes }: Daemon): boolean =>
        scenario.volumes.some(({ name }) => newestConfig(pool.world, name) !== null && !volumes.has(name)) ||
        [...volumes.values()].some(
          ({ name, version }) => newestConfig(pool.world, name)?.version !== version,
        );
      const behind = pool.servers.filter(({ name, daemon }) => members.includes(name) && isBehind(daemon));
      return behind.map(({ name }) => {
        pool.faults.killGlusterd(name);
        pool.faults.startGlusterd(name);
        return `an operator restarts glusterd of ${name}, which has missed a change`;
      });
    },
    async setUp() {
      if (scenario.isBare === true) return;
      const [first, ...others] = scenario.servers.flatMap(({ name, isNew }) => (isNew ? [] : name));
      const gluster = async (args: readonly string[]) => {
        const answer = await pool.server(first ?? '').runCommand({
          file: 'gluster',
          args: ['--mode=script', '--xml', ...args],
          timeoutMs: 300_000,
          maxOutputBytes: 1_000_000,
        });
        if (!answer.stdout.includes('<opRet>0</opRet>'))
          throw new Error(`gluster ${args.join(' ')}: ${answer.stdout}`);
      };
      for (const name of others) await gluster(['peer', 'probe', name]);
      if (hasOtherNames(scenario)) nameAgain(pool);
      for (const volume of scenario.volumes) {
        await gluster(['volume', 'create', volume.name, ...createWords(volume)]);
        await gluster(['volume', 'set', volume.name, 'user.mortar-hosts', '*']);
        await gluster(['volume', 'start', volume.name]);
        if (volume.reserve !== undefined)
          await gluster(['volume', 'set', volume.name, 'storage.reserve', `${volume.reserve}`]);
        for (const { server, disk } of volume.bricks) {
          const filled = diskNamed(scenario, pool, server, disk);
          filled.otherBytes = Math.floor(volume.fill * filled.sizeBytes);
          baseBytes.set(`${server} ${disk}`, filled.otherBytes);
        }
        for (let file = 0; file < (volume.files ?? 0); file += 1) write(volume.name, 0.01);
      }
      for (const line of scenario.byHand ?? []) await gluster(['volume', ...line.split(' ')]);
    },
  };
}

/** Whether an operator has probed the servers by other names too. */
function hasOtherNames({ faults, servers }: Scenario): boolean {
  return faults.includes('slow-names') && servers.length > 1;
}

function nameAgain({ servers }: SimulatedPool): void {
  for (const { daemon } of servers) {
    for (const { names } of daemon.peers) names.push(...otherNamesOf(names[0] ?? '', servers.length));
    storePeers(daemon);
  }
}

/**
 * Returns the servers that another one has as a peer, and servers without peers that have a volume. Neither applies to a server that was
 * removed from the pool; if it was offline then, it still has peers.
 */
function membersOf({ servers }: SimulatedPool): string[] {
  const peers = new Set(servers.flatMap(({ daemon }) => daemon.peers.map(({ uuid }) => uuid)));
  return servers
    .filter(({ daemon }) => peers.has(daemon.uuid) || (daemon.volumes.size > 0 && daemon.peers.length === 0))
    .map(({ name }) => name);
}

function createTroubles(
  scenario: Scenario,
  pool: SimulatedPool,
  baseBytes: ReadonlyMap<string, number>,
): Omit<Troubles, 'useDisk' | 'clearDisk' | 'slowNames' | 'makeVolume' | 'deleteVolume'> {
  const { faults } = pool;
  const cut = new Set<string>();
  const applyCuts = () => faults.setNetwork((one, other) => cut.has(one) || cut.has(other));
  const startAll = (name: string) => {
    const { daemon } = pool.server(name);
    if (!daemon.isRunning) return;
    for (const config of daemon.volumes.values())
      if (config.status === 'started') startBricks(daemon, config);
  };
  const device = (server: string, disk: string) => diskNamed(scenario, pool, server, disk).device;
  return {
    stopGlusterd: faults.killGlusterd,
    startGlusterd: faults.startGlusterd,
    freezeGlusterd: faults.freezeGlusterd,
    thawGlusterd: faults.thawGlusterd,
    stopBrick(server, volume) {
      const { daemon } = pool.server(server);
      const brick = daemon.volumes
        .get(volume)
        ?.bricks.find(({ uuid, path }) => uuid === daemon.uuid && isBrickUp(daemon, path));
      if (brick === undefined) return false;
      faults.killBrick(server, brick.path);
      return true;
    },
    startBricks: startAll,
    powerOff: faults.powerOff,
    powerOn: faults.powerOn,
    cutOff(server) {
      cut.add(server);
      applyCuts();
    },
    rejoin(server) {
      cut.delete(server);
      applyCuts();
    },
    slowDown: faults.slowDown,
    failCommits: faults.failCommits,
    setDisk(server, disk, state) {
      faults.setDisk(server, device(server, disk), state);
      if (state === 'healthy') startAll(server);
    },
    addByHand: (volume) => addByHand(scenario, pool, volume),
    fillDisk(server, disk, share) {
      const filled = diskNamed(scenario, pool, server, disk);
      const base = baseBytes.get(`${server} ${disk}`) ?? 0;
      filled.otherBytes = Math.floor(base + share * Math.max(0, filled.sizeBytes - base));
    },
    unmount: (server, disk) => faults.unmount(server, `/bricks/${disk}`),
    mount(server, disk) {
      faults.mount(server, `/bricks/${disk}`);
      startAll(server);
    },
    slowTasks: faults.slowTasks,
    growDevice(server, disk, share) {
      const { sizeBytes } = diskNamed(scenario, pool, server, disk);
      faults.growDevice(server, device(server, disk), Math.floor(sizeBytes * (1 + share)));
    },
  };
}

function trueVolume(daemon: Daemon, config: VolumeConfig) {
  const task = daemon.tasks.get(config.name);
  return {
    name: config.name,
    id: config.id,
    size: setSizeOf(config),
    bricks: config.bricks,
    options: config.options,
    task: task === undefined ? null : { id: task.id, status: task.status },
  };
}

function createWords({ kind, members, redundancy, bricks, name }: ScenarioVolume): string[] {
  const specs = bricks.map(({ server, disk }) => `${server}:/bricks/${disk}/${name}`);
  switch (kind) {
    case 'distribute':
      return specs;
    case 'replicate':
      return ['replica', `${members}`, ...specs];
    case 'arbiter':
      return ['replica', `${members}`, 'arbiter', '1', ...specs];
    case 'disperse':
      return ['disperse', `${members}`, 'redundancy', `${redundancy}`, ...specs];
  }
}
