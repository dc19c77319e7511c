// The programs around the fence that need no running agent. One proves the stopped bricks of this server before glusterd starts them: systemd
// runs it before glusterd (glusterd.service.d/mortar.conf), and glusterd before a `volume start`. The other is `mortar-agent unfence`.

import { existsSync } from 'node:fs';
import { describeError, MortarError } from '../../../../shared/lib/errors.ts';
import { type Fenced, listFences } from '../../../../shared/model/report/fence.ts';
import { glusterdStore } from '../../../../shared/model/report/gluster.ts';
import { systemClock } from '../../../../shared/runtime/clock.ts';
import { systemFilesystem as filesystem } from '../../../../shared/runtime/filesystem.ts';
import { mapAtMost } from '../../../../shared/runtime/map-at-most.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';
import { handleOf, rootGfid } from '../../brick/handles.ts';
import { findBrickProcess } from '../../gluster/gluster-processes.ts';
import { hasMultiplexing, readStore, type StoredBrick, type StoredVolume } from '../../gluster/read-store.ts';
import { readPrivilegedConfig } from '../../host/config.ts';
import { readMounts } from '../../host/read-mounts.ts';
import { createSystemctl } from '../../host/systemctl.ts';
import { type Memory, readMemory } from './crash-watch.ts';
import { fenceOf, isLifting, liftFence, putFence } from './fence.ts';
import { keyOf, lostSince } from './follow-crashes.ts';
import { holdHeals } from './hold-heals.ts';
import { judgeStamp } from './judge-return.ts';
import { canBeSpared } from './spare-brick.ts';
import { readOwnStamp, setField, stampFileOf } from './stamp.ts';
import { findPlace, rememberedBy, visitPeers } from './visit-peers.ts';

interface OwnBrick extends StoredBrick {
  readonly volume: StoredVolume;
  readonly fenced: Fenced | undefined;
}

const edges = {
  ...{ filesystem, runCommand, clock: systemClock },
  ...{ storeDirectory: glusterdStore, runDirectory: '/run/gluster', procDirectory: '/proc' },
};
/** For the peers of one brick, and for those of all clean bricks together. The callers end the program after 45 seconds. */
const [peersMs, allPeersMs] = [10_000, 15_000];
const bricksAtOnce = 8;

/** By their first argument. Each returns its exit code. */
export const fencePrograms = new Map<unknown, (args: string[], config: string) => Promise<number>>([
  ['prove-bricks', (args, config) => proveBricks(args, config).catch(fail)],
  ['unfence', (args) => unfence(args).catch(fail)],
]);

function fail(error: unknown): number {
  process.stderr.write(`mortar-agent: ${describeError(error)}\n`);
  return 1;
}

async function listOwnBricks(): Promise<OwnBrick[]> {
  if (!existsSync(`${glusterdStore}/vols`)) return [];
  const { uuid, volumes } = await readStore(edges, glusterdStore).catch(() => ({ uuid: '', volumes: [] }));
  const all = listFences(await readMounts(filesystem, '/proc/self/mountinfo'));
  const own = volumes.flatMap((volume) =>
    volume.bricks.flatMap((brick) => (brick.peer === uuid ? { ...brick, volume } : [])),
  );
  return Promise.all(
    own.map(async (each) => ({ ...each, fenced: await fenceOf(each.path, all, filesystem) })),
  );
}

/** glusterd passes `--volname=NAME`. */
async function proveBricks(args: string[], configPath: string): Promise<number> {
  const { stateDirectory, publicKeyPath } = await readPrivilegedConfig(configPath);
  const memory = existsSync(publicKeyPath) ? await readMemory({ ...edges, stateDirectory }) : null;
  // Without the agent, nothing would lift a fence or resume a heal.
  if (memory === null || (await createSystemctl(runCommand).run('is-enabled', 'mortar-privileged.service')))
    return 0;
  const isStarting = ({ volume }: OwnBrick): boolean =>
    args.length === 0 ? volume.isStarted : args.includes(`--volname=${volume.name}`);
  const bricks = (await listOwnBricks()).filter(isStarting);
  const codes = await mapAtMost(bricksAtOnce, bricks, (brick) => prove(brick, memory).then(() => 0, fail));
  return Math.max(0, ...codes);
}

async function prove(brick: OwnBrick, { bricks, marginMs, hasBooted }: Memory): Promise<void> {
  const { volume, path, fenced } = brick;
  const own = { volume: volume.name, volumeId: volume.id, path };
  // All other bricks are down too, and one that does not start would fail the command.
  if (fenced?.fence === 'unproved' && !volume.isStarted) await liftFence(path, null, runCommand);
  if (fenced || (await findBrickProcess({ ...brick, ...own }, await hasMultiplexing(edges), edges))) return;
  if (await isLifting(path, runCommand)) return;
  const noted = bricks.find((each) => keyOf(each) === keyOf(own));
  const [stamp, placed] = await Promise.all([readOwnStamp(own, runCommand), findPlace(own, edges)]);
  const judge = (remembered: number[]) =>
    judgeStamp({
      stamp,
      place: placed.own.client,
      remembered: [noted?.generation ?? 0, ...remembered],
      marginMs,
    });
  if (judge([])?.cause === 'misplaced') return putFence(path, 'misplaced', runCommand);
  // A backup from before its first stamp.
  const isUnstamped =
    noted?.generation !== undefined && !existsSync(stampFileOf(path)) && existsSync(handleOf(path, rootGfid));
  const crashedSince = isUnstamped ? 0 : lostSince(noted, marginMs);
  const isKnown = crashedSince !== null || judge([]) !== null;
  if (isKnown) await holdHeals(path, filesystem).catch(fail);
  // Only peers know that the whole server was put back to an earlier state.
  const mayBeBehind = hasBooted && stamp !== null && performance.now() < allPeersMs;
  const asks = volume.isStarted && (isKnown || mayBeBehind);
  const witnesses = asks ? await visitPeers(placed, { limitMs: peersMs }, edges) : [];
  const since = Math.min(crashedSince ?? Infinity, judge(rememberedBy(witnesses, placed))?.since ?? Infinity);
  if (since === Infinity) return;
  if (stamp !== null) await setField([stampFileOf(path)], 'unproved', since, runCommand).catch(fail);
  if (!isKnown) await holdHeals(path, filesystem).catch(fail);
  if (await canBeSpared(own, placed, witnesses, edges)) await putFence(path, 'unproved', runCommand);
}

/** Without paths, it lifts all fences. */
async function unfence(paths: string[]): Promise<number> {
  if (process.getuid?.() !== 0) throw new MortarError('bad-input', 'only root can lift a fence');
  const fenced = (await listOwnBricks()).filter((brick) => brick.fenced !== undefined);
  const wanted = paths.map((path) => path.replace(/^[^/]*:|\/+$/g, ''));
  const unknown = wanted.find((path) => !fenced.some((brick) => brick.path === path));
  if (unknown !== undefined)
    throw new MortarError('bad-input', `${unknown} is no fenced brick of this server`);
  if (fenced.length === 0) process.stdout.write('no brick is fenced\n');
  let code = 0;
  for (const { path, volume } of fenced.filter((brick) => wanted.length === 0 || wanted.includes(brick.path)))
    await liftFence(path, volume.isStarted ? volume.name : null, runCommand).then(
      () => process.stdout.write(`lifted the fence of ${path}\n`),
      (error: unknown) => (code = fail(error)),
    );
  return code;
}
