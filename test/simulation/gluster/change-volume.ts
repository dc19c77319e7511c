// `volume create`, `start`, `stop`, `delete`, `set` and `add-brick` of the simulated Gluster.
import { type Answer, type Failure, leaf, operationReply, reply, xml } from './answer.ts';
import { judgeSets, prepareBricks, resolveBricks } from './brick-paths.ts';
import { startBricks, stopBrick } from './bricks.ts';
import type { Daemon } from './daemon.ts';
import { markNew } from './heal.ts';
import { judgeQuorum } from './quorum.ts';
import { copyShares } from './share-attributes.ts';
import { forgetVolume, storeVolume } from './store-files.ts';
import { isTaskRunning } from './tasks.ts';
import { type Operation, peersOf, runTransaction } from './transaction.ts';
import {
  type BrickConfig,
  brickName,
  nextGeneration,
  setSizeOf,
  subvolumesOf,
  type VolumeConfig,
} from './volume-config.ts';
import type { World } from './world.ts';

/** Parses numbers after keywords and returns the remaining words: `replica 3 arbiter 1 a:/b`. */
function shapeIn(words: readonly string[]) {
  const numbers: Record<string, number> = {};
  let at = 0;
  for (; ['replica', 'arbiter', 'disperse', 'redundancy'].includes(words[at] ?? ''); at += 2) {
    numbers[words[at] as string] = Number(words[at + 1]);
  }
  const disperseCount = numbers.disperse ?? 0;
  return {
    bricks: words.slice(at).filter((word) => word !== 'force'),
    replicaCount: numbers.replica ?? 1,
    arbiterCount: numbers.arbiter ?? 0,
    disperseCount,
    redundancyCount: disperseCount > 0 ? (numbers.redundancy ?? 1) : 0,
  };
}

export async function createVolume(world: World, origin: Daemon, words: readonly string[]): Promise<Answer> {
  const [name = '', ...rest] = words;
  const { bricks: names, ...shape } = shapeIn(rest);
  const isForced = words.at(-1) === 'force';
  const id = world.newUuid();
  if (origin.volumes.has(name)) return reply({ text: `Volume ${name} already exists`, errno: 0 });
  const resolved = resolveBricks(world, origin, names);
  if (!resolved.ok) return reply({ text: resolved.text, errno: 30_800 });
  const bricks = withArbiters(resolved.bricks, shape);
  const config: VolumeConfig = {
    name,
    id,
    status: 'created',
    ...shape,
    version: 1,
    bricks,
    options: firstOptions(shape),
  };
  const failure = await runTransaction(world, origin, {
    volume: name,
    style: 'Staging failed on',
    validate: (daemon) =>
      (daemon === origin && !isForced ? judgeSets(bricks, setSizeOf(config), kindWord(config)) : null) ??
      prepareBricks(world, daemon, bricks, id, isForced),
    commit(daemon) {
      storeVolume(daemon, config);
      return null;
    },
  });
  if (failure) return reply(failure);
  world.layouts.set(id, new Set(bricks.map(brickName)));
  world.files.set(id, new Map());
  return reply(null, [xml('volCreate', xml('volume', leaf('name', name), leaf('id', id)))]);
}

function firstOptions({ replicaCount }: Pick<VolumeConfig, 'replicaCount'>): Map<string, string> {
  const common: [string, string][] = [
    ['storage.fips-mode-rchecksum', 'on'],
    ['transport.address-family', 'inet'],
    ['nfs.disable', 'on'],
  ];
  if (replicaCount === 1) return new Map(common);
  return new Map([
    ['cluster.granular-entry-heal', 'on'],
    ...common,
    ['performance.client-io-threads', 'off'],
  ]);
}

/** The last brick of each subvolume is its arbiter. */
function withArbiters(
  bricks: readonly BrickConfig[],
  { replicaCount, arbiterCount }: Pick<VolumeConfig, 'replicaCount' | 'arbiterCount'>,
): BrickConfig[] {
  return bricks.map((brick, index) => ({
    ...brick,
    isArbiter: arbiterCount > 0 && index % replicaCount === replicaCount - 1,
  }));
}

function kindWord({ disperseCount }: VolumeConfig): string {
  return disperseCount > 0 ? 'disperse' : 'replicate';
}

export async function startVolume(world: World, origin: Daemon, words: readonly string[]): Promise<Answer> {
  const isForced = words[1] === 'force';
  return changeStatus(world, origin, words[0] ?? '', 'volStart', {
    refuse: (config) =>
      config.status === 'started' && !isForced ? `Volume ${config.name} already started` : null,
    commit(daemon, config) {
      if (config.status !== 'started' || !isForced)
        storeVolume(daemon, nextGeneration(config, { status: 'started' }));
      const failed = startBricks(daemon, config);
      return failed && !isForced ? `brick ${brickName(failed)} did not start` : null;
    },
  });
}

export async function stopVolume(world: World, origin: Daemon, words: readonly string[]): Promise<Answer> {
  return changeStatus(world, origin, words[0] ?? '', 'volStop', {
    refuse: (config) =>
      config.status === 'started' ? null : `Volume ${config.name} is not in the started state`,
    commit(daemon, config) {
      storeVolume(daemon, nextGeneration(config, { status: 'stopped' }));
      for (const brick of config.bricks)
        if (brick.uuid === daemon.uuid) stopBrick(daemon, config.name, brick);
      return null;
    },
  });
}

export async function deleteVolume(world: World, origin: Daemon, words: readonly string[]): Promise<Answer> {
  const isWhole = peersOf(world, origin).length === origin.peers.length;
  return changeStatus(world, origin, words[0] ?? '', 'volDelete', {
    refuse({ name, status }) {
      if (status === 'started')
        return `Volume ${name} has been started.Volume needs to be stopped before deletion.`;
      return isWhole ? null : 'Some of the peers are down';
    },
    commit(daemon, { name }) {
      forgetVolume(daemon, name);
      return null;
    },
  });
}

async function changeStatus(
  world: World,
  origin: Daemon,
  name: string,
  tag: string,
  change: {
    refuse(config: VolumeConfig): string | null;
    commit(daemon: Daemon, config: VolumeConfig): string | null;
  },
): Promise<Answer> {
  const config = origin.volumes.get(name);
  if (!config) return reply({ text: `Volume ${name} does not exist`, errno: 30_806 });
  const failure = await runTransaction(world, origin, {
    volume: name,
    style: 'Staging failed on',
    validate: (daemon) => withVolume(daemon, name, change.refuse),
    commit: (daemon) => withVolume(daemon, name, (own) => change.commit(daemon, own)),
  });
  if (failure) return reply(failure);
  return reply(null, [xml(tag, xml('volume', leaf('name', name), leaf('id', config.id)))]);
}

/** Without a value, this is `volume reset`. */
export async function setOption(world: World, origin: Daemon, words: readonly string[]): Promise<Answer> {
  const [name = '', key = '', value] = words;
  const answer = (failure: Failure | null) =>
    operationReply(failure, 'volSet', 'Set volume successful', 'Set volume unsuccessful');
  if (!origin.volumes.has(name)) return answer({ text: `Volume ${name} does not exist`, errno: 0 });
  return answer(
    await runTransaction(world, origin, {
      volume: name,
      style: 'Staging failed on',
      validate: (daemon) =>
        withVolume(daemon, name, () =>
          key.includes('.') && !key.startsWith('no.') ? null : `option : ${key} does not exist`,
        ),
      commit: (daemon) =>
        withVolume(daemon, name, (config) => {
          const others = [...config.options].filter(([other]) => other !== key);
          const options = new Map(value === undefined ? others : [[key, value], ...others]);
          storeVolume(daemon, nextGeneration(config, { options }));
          return null;
        }),
    }),
  );
}

export async function addBrick(world: World, origin: Daemon, words: readonly string[]): Promise<Answer> {
  const isForced = words.at(-1) === 'force';
  const [name = '', ...rest] = words;
  const { bricks: names, replicaCount, arbiterCount } = shapeIn(rest);
  const answer = (failure: Failure | null) => operationReply(failure, 'volAddBrick', 'Add Brick successful');
  const refuse = (text: string, errno = 30_800) => answer({ text, errno });
  const config = origin.volumes.get(name);
  if (!config) return refuse(`Unable to get volinfo for volume name ${name}`, 0);
  const addsCopies = replicaCount > config.replicaCount;
  const size = addsCopies ? subvolumesOf(config).length : setSizeOf(config);
  if (names.length % size !== 0)
    return refuse(`Incorrect number of bricks supplied ${names.length} with count ${size}`, 0);
  const noQuorum = judgeQuorum(world, origin, config);
  if (noQuorum) return refuse(noQuorum);
  const resolved = resolveBricks(world, origin, names);
  if (!resolved.ok) return refuse(resolved.text);
  const added = addsCopies
    ? resolved.bricks.map((brick) => ({ ...brick, isArbiter: arbiterCount > 0 }))
    : withArbiters(resolved.bricks, config);
  const operation: Operation = {
    volume: name,
    style: 'Pre Validation failed on',
    validate: (daemon) =>
      withVolume(daemon, name, (own) => {
        if (isTaskRunning(daemon, name))
          return `Volume name ${name} rebalance is in progress. Please retry after completion`;
        const sets = daemon === origin && !isForced ? judgeSets(added, size, kindWord(own)) : null;
        return sets ?? prepareBricks(world, daemon, added, own.id, isForced);
      }),
    commit: (daemon) =>
      withVolume(daemon, name, (own) => {
        const grown = nextGeneration(
          own,
          addsCopies
            ? {
                replicaCount,
                arbiterCount,
                bricks: subvolumesOf(own).flatMap((set, at) => [...set, ...added.slice(at, at + 1)]),
              }
            : { bricks: [...own.bricks, ...added] },
        );
        storeVolume(daemon, grown);
        copyShares(world, daemon, own, added);
        if (addsCopies && daemon === origin)
          for (const brick of added) markNew(world, grown, brick, 'with the others');
        const failed = own.status === 'started' ? startBricks(daemon, grown, added) : null;
        return failed ? `brick ${brickName(failed)} did not start` : null;
      }),
  };
  return answer(await runTransaction(world, origin, operation));
}

/** Returns the result of `work` for a volume of this server, or the error that it does not exist. */
export function withVolume(
  daemon: Daemon,
  name: string,
  work: (config: VolumeConfig) => string | null,
): string | null {
  const config = daemon.volumes.get(name);
  return config ? work(config) : `Volume ${name} does not exist`;
}
