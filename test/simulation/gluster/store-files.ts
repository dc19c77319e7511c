// glusterd's store as files under /var/lib/glusterd, updated at each change. Mortar reads them and watches the timestamps of their
// directories. If the root disk is full or read-only, the change fails, as in the real glusterd.
import { type Daemon, nullUuid, type Task } from './daemon.ts';
import { makeDirectories, removeWhole, writeWhole } from './machine.ts';
import { brickName, checksumOf, setSizeOf, statusWords, type VolumeConfig } from './volume-config.ts';

export const storeDirectory = '/var/lib/glusterd';

/** Stores a volume. Throws the system's error if the write fails; the old generation remains then. */
export function storeVolume(daemon: Daemon, config: VolumeConfig): void {
  const directory = `${storeDirectory}/vols/${config.name}`;
  const before = daemon.volumes.get(config.name);
  const write = (name: string, text: string) => writeWhole(daemon.machine, `${directory}/${name}`, text);
  write('info', infoOf(config));
  for (const [index, brick] of config.bricks.entries())
    write(`bricks/${fileOf(brick)}`, brickText(config, index));
  for (const brick of before?.bricks ?? []) {
    if (!config.bricks.some((kept) => brickName(kept) === brickName(brick)))
      removeWhole(daemon.machine, `${directory}/bricks/${fileOf(brick)}`);
  }
  write(`trusted-${config.name}.tcp-fuse.vol`, graphOf(config));
  write('cksum', `info=${checksumOf(config)}\n`);
  daemon.volumes.set(config.name, config);
  storeTask(daemon, config.name, daemon.tasks.get(config.name) ?? null);
}

export function forgetVolume(daemon: Daemon, name: string): void {
  daemon.volumes.delete(name);
  daemon.tasks.delete(name);
  removeWhole(daemon.machine, `${storeDirectory}/vols/${name}`);
}

export function storeTask(daemon: Daemon, volume: string, task: Task | null): void {
  if (task === null) daemon.tasks.delete(volume);
  else daemon.tasks.set(volume, task);
  writeWhole(daemon.machine, `${storeDirectory}/vols/${volume}/node_state.info`, nodeStateOf(task));
}

export function storePeers(daemon: Daemon): void {
  const directory = `${storeDirectory}/peers`;
  makeDirectories(daemon.machine, directory);
  makeDirectories(daemon.machine, `${storeDirectory}/vols`);
  makeDirectories(daemon.machine, `${storeDirectory}/snaps`);
  const peers = new Set(daemon.peers.map(({ uuid }) => uuid));
  for (const uuid of namesAlready(daemon, directory)) {
    if (!peers.has(uuid)) removeWhole(daemon.machine, `${directory}/${uuid}`);
  }
  for (const { uuid, names, state } of daemon.peers) {
    const lines = [`uuid=${uuid}`, `state=${state === 'Peer in Cluster' ? 3 : 6}`];
    for (const [index, name] of names.entries()) lines.push(`hostname${index + 1}=${name}`);
    writeWhole(daemon.machine, `${directory}/${uuid}`, `${lines.join('\n')}\n`);
  }
  const info = `UUID=${daemon.uuid}\noperating-version=${daemon.opVersion}\n`;
  writeWhole(daemon.machine, `${storeDirectory}/glusterd.info`, info);
}

function namesAlready(daemon: Daemon, directory: string): string[] {
  return [...makeDirectories(daemon.machine, directory).entries.keys()];
}

function fileOf({ host, path }: { host: string; path: string }): string {
  return `${host}:${path.replaceAll('/', '-')}`;
}

function infoOf(config: VolumeConfig): string {
  const size = setSizeOf(config);
  return [
    // Unlike `volume info`, it does not show whether there is more than one subvolume.
    `type=${config.disperseCount > 0 ? 4 : config.replicaCount > 1 ? 2 : 0}`,
    `count=${config.bricks.length}`,
    `status=${statusWords[config.status].number}`,
    `sub_count=${size === 1 ? 0 : size}`,
    `replica_count=${config.replicaCount}`,
    ...(config.arbiterCount > 0 ? [`arbiter_count=${config.arbiterCount}`] : []),
    `disperse_count=${config.disperseCount}`,
    `redundancy_count=${config.redundancyCount}`,
    `version=${config.version}`,
    'transport-type=0',
    `volume-id=${config.id}`,
    `username=${nullUuid}`,
    `password=${nullUuid}`,
    'op-version=40000',
    'client-op-version=30800',
    ...[...config.options].map(([name, value]) => `${name}=${value}`),
    ...config.bricks.map((brick, index) => `brick-${index}=${fileOf(brick)}`),
    '',
  ].join('\n');
}

function brickText(config: VolumeConfig, index: number): string {
  const { host, path, uuid, isDecommissioned } = config.bricks[index]!;
  return [
    `uuid=${uuid}`,
    `hostname=${host}`,
    `path=${path}`,
    `real_path=${path}`,
    'listen-port=0',
    `decommissioned=${isDecommissioned ? 1 : 0}`,
    `brick-id=${config.name}-client-${index}`,
    '',
  ].join('\n');
}

/** The bricks and sets in the volfile of a client. */
function graphOf(config: VolumeConfig): string {
  const size = setSizeOf(config);
  const clients = config.bricks.map((_, index) => `${config.name}-client-${index}`);
  const translator = (name: string, ...lines: string[]) =>
    `volume ${name}\n${lines.join('\n')}\nend-volume\n`;
  return config.bricks
    .map(({ host, path }, index) => {
      const client = translator(
        clients[index]!,
        'type protocol/client',
        `option remote-host ${host}`,
        `option remote-subvolume ${path}`,
      );
      if (size === 1 || (index + 1) % size !== 0) return client;
      const type = config.disperseCount > 0 ? 'disperse' : 'replicate';
      const members = clients.slice(index + 1 - size, index + 1).join(' ');
      return (
        client +
        translator(
          `${config.name}-${type}-${(index + 1) / size - 1}`,
          `type cluster/${type}`,
          `option arbiter-count ${config.arbiterCount}`,
          `subvolumes ${members}`,
        )
      );
    })
    .join('');
}

const statusNumbers = {
  ...{ 'not-started': 0, started: 1, stopped: 2, completed: 3, failed: 4 },
  ...{ 'replace-brick': 9, 'reset-brick': 10 },
} as const;

function nodeStateOf(task: Task | null): string {
  const { kind = null, status = 'not-started', id = nullUuid } = task ?? {};
  return [
    `rebalance_status=${kind === null ? 0 : kind === 'fix-layout' ? 4 : 1}`,
    `status=${statusNumbers[status]}`,
    `rebalance-id=${id}`,
    `rebalanced-files=${task?.files ?? 0}`,
    `size=${task?.bytes ?? 0}`,
    `scanned=${task?.lookups ?? 0}`,
    `failures=${task?.failures ?? 0}`,
    `skipped=${task?.skipped ?? 0}`,
    'run-time=0.000000',
    '',
  ].join('\n');
}
