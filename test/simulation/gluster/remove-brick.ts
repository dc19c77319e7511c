// `volume remove-brick`: start, status, stop, commit and force of the simulated Gluster. The last two drop all remaining files on the bricks; the
// caller must check that they are empty.
import { type Answer, type Failure, leaf, reply, usage, xml } from './answer.ts';
import { wake } from './background.ts';
import { isBrickUp, stopBrick } from './bricks.ts';
import { withVolume } from './change-volume.ts';
import { type Daemon, nullUuid } from './daemon.ts';
import { isConnected } from './links.ts';
import { forgetTask, rowsXml, startTask } from './rebalance.ts';
import { storeVolume } from './store-files.ts';
import { type NodeRow, rowsOf } from './task-rows.ts';
import { isTaskRunning, makeTask } from './tasks.ts';
import { runTransaction } from './transaction.ts';
import {
  type BrickConfig,
  brickName,
  nextGeneration,
  setSizeOf,
  subvolumesOf,
  type VolumeConfig,
} from './volume-config.ts';
import { daemonOf, type World } from './world.ts';

const form = 'volume remove-brick <VOLNAME> [replica <COUNT>] <BRICK> ... <start|stop|status|commit|force>';

export async function removeBrick(world: World, origin: Daemon, words: readonly string[]): Promise<Answer> {
  const [name = '', ...rest] = words;
  const verb = rest.pop() ?? '';
  if (!['start', 'status', 'stop', 'commit', 'force'].includes(verb)) return usage(form);
  const config = origin.volumes.get(name);
  if (!config) return refuse(`Volume ${name} does not exist`, 0);
  const unknown = rest.find((brick) => !config.bricks.some((known) => brickName(known) === brick));
  if (unknown !== undefined) return refuse(`Incorrect brick ${unknown} for volume ${name}`, 0);
  switch (verb) {
    case 'start':
      return start(world, origin, config, rest);
    case 'commit':
    case 'force':
      return commit(world, origin, config, rest, verb === 'force');
    default:
      return look(world, origin, config, verb as 'status' | 'stop');
  }
}

async function start(
  world: World,
  origin: Daemon,
  config: VolumeConfig,
  bricks: readonly string[],
): Promise<Answer> {
  const { name } = config;
  const shape = whyNotWholeSets(config, bricks);
  if (shape) return refuse(shape, 0);
  const away = config.bricks.find(
    (brick) => bricks.includes(brickName(brick)) && !isThere(world, origin, brick),
  );
  if (away) return refuse(`Host node of the brick ${brickName(away)} is down`);
  const id = world.newUuid();
  const failure = await runTransaction(world, origin, {
    volume: name,
    style: 'Pre Validation failed on',
    validate: (daemon) => withVolume(daemon, name, (own) => whyNotStart(daemon, own, bricks)),
    async commit(daemon) {
      const own = daemon.volumes.get(name);
      if (!own) return `Volume ${name} does not exist`;
      const marked = own.bricks.map((brick) =>
        bricks.includes(brickName(brick)) ? { ...brick, isDecommissioned: true } : brick,
      );
      storeVolume(daemon, nextGeneration(own, { bricks: marked }));
      return startTask(daemon, makeTask(daemon, own, 'remove-brick', id, bricks), name);
    },
  });
  if (failure) return refuse(failure.text, failure.errno);
  wake(world);
  return success('Remove Brick start successful', id);
}

function whyNotWholeSets(config: VolumeConfig, bricks: readonly string[]): string | null {
  const size = setSizeOf(config);
  if (config.replicaCount > 1 && config.bricks.length === size) {
    return 'Removing bricks from replicate configuration is not allowed without reducing replica count explicitly.';
  }
  if (bricks.length % size !== 0) {
    return `Remove brick incorrect brick count of ${bricks.length} for ${config.disperseCount > 0 ? 'disperse' : 'replica'} ${size}`;
  }
  const isWhole = subvolumesOf(config).every((set) => {
    const count = set.filter((brick) => bricks.includes(brickName(brick))).length;
    return count === 0 || count === size;
  });
  if (!isWhole) return `Bricks not from same subvol for ${config.disperseCount > 0 ? 'disperse' : 'replica'}`;
  return bricks.length === config.bricks.length
    ? 'Deleting all the bricks of the volume is not allowed'
    : null;
}

function whyNotStart(daemon: Daemon, config: VolumeConfig, bricks: readonly string[]): string | null {
  const { name } = config;
  if (config.bricks.some(({ isDecommissioned }) => isDecommissioned)) {
    return `An earlier remove-brick task exists for volume ${name}. Either commit it or stop it before starting a new task.`;
  }
  if (isTaskRunning(daemon, name)) return `Rebalance is in progress. Please retry after completion`;
  if (config.status !== 'started')
    return `Volume ${name} needs to be started before remove-brick (you can use 'force' or 'commit' to override this behavior)`;
  const down = config.bricks.find(
    (brick) =>
      brick.uuid === daemon.uuid && bricks.includes(brickName(brick)) && !isBrickUp(daemon, brick.path),
  );
  return down ? `Found stopped brick ${brickName(down)}. Use force option to remove the offline brick` : null;
}

async function commit(
  world: World,
  origin: Daemon,
  config: VolumeConfig,
  bricks: readonly string[],
  isForced: boolean,
): Promise<Answer> {
  const { name } = config;
  const shape = whyNotWholeSets(config, bricks);
  if (shape) return refuse(shape, 0);
  const id = origin.tasks.get(name)?.id ?? nullUuid;
  const failure = await runTransaction(world, origin, {
    volume: name,
    style: 'Pre Validation failed on',
    validate: (daemon) =>
      withVolume(daemon, name, (own) => {
        if (isForced) return null;
        const task = daemon.tasks.get(name);
        if (task?.status === 'started') return "use 'force' option as migration is in progress";
        if (task?.status === 'failed') return "use 'force' option as migration has failed";
        const kept = own.bricks.find((brick) => bricks.includes(brickName(brick)) && !brick.isDecommissioned);
        return kept ? `Brick ${brickName(kept)} is not decommissioned. Use start or force option` : null;
      }),
    commit: (daemon) =>
      withVolume(daemon, name, (own) => {
        const [gone, kept] = partition(own.bricks, (brick) => bricks.includes(brickName(brick)));
        if (!isForced) forgetTask(daemon, name);
        storeVolume(daemon, nextGeneration(own, { bricks: kept }));
        for (const brick of gone) if (brick.uuid === daemon.uuid) stopBrick(daemon, name, brick);
        return null;
      }),
  });
  if (failure) return refuse(failure.text, failure.errno);
  return success(`Remove Brick commit${isForced ? ' force' : ''} successful`, id);
}

async function look(
  world: World,
  origin: Daemon,
  config: VolumeConfig,
  verb: 'status' | 'stop',
): Promise<Answer> {
  const { name } = config;
  const task = origin.tasks.get(name);
  const none = `remove-brick not started for volume ${name}.`;
  let rows: NodeRow[] = [];
  const failure = await runTransaction(world, origin, {
    volume: name,
    style: 'Pre Validation failed on',
    validate: (daemon) => {
      const own = daemon.tasks.get(name);
      return own?.kind === 'remove-brick' && own.id !== nullUuid ? null : none;
    },
    commit(daemon) {
      if (daemon === origin) rows = rowsOf(world, origin, config, verb);
      if (verb === 'status') return null;
      forgetTask(daemon, name);
      return withVolume(daemon, name, (own) => {
        storeVolume(
          daemon,
          nextGeneration(own, { bricks: own.bricks.map((brick) => ({ ...brick, isDecommissioned: false })) }),
        );
        return null;
      });
    },
  });
  if (failure) return refuse(failure.text, failure.errno);
  return reply(null, [
    xml('volRemoveBrick', leaf('task-id', task?.id ?? nullUuid), ...rowsXml(origin, rows)),
  ]);
}

function isThere(world: World, origin: Daemon, { uuid }: BrickConfig): boolean {
  const owner = daemonOf(world, uuid);
  return owner !== null && (owner === origin || isConnected(world, origin, owner));
}

function refuse(text: string, errno = 30_800): Answer {
  return reply({ text, errno } satisfies Failure, [xml('volRemoveBrick')]);
}

/** Success messages are in opErrstr too. */
function success(said: string, id: string): Answer {
  const answer = reply(null, [xml('volRemoveBrick', leaf('task-id', id))]);
  return { ...answer, stdout: answer.stdout.replace('<opErrstr/>', leaf('opErrstr', said)) };
}

function partition<T>(items: readonly T[], isFirst: (item: T) => boolean): [T[], T[]] {
  return [items.filter(isFirst), items.filter((item) => !isFirst(item))];
}
