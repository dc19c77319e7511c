// Lets Mortar change a volume while a program writes to it, and returns the problems: a wrong refusal, a failed plan, an error for the
// writer, or missing files.
import { setTimeout as sleep } from 'node:timers/promises';
import type { PreviewView } from '../../../../coordinator/api/views/plan-view.ts';
import { describeError } from '../../../../shared/lib/errors.ts';
import type { Random } from '../../../simulation/random.ts';
import { carryOut, type MortarLab, writerProgram } from '../../mortar.ts';
import { expectVerified } from '../clients/expect-intact.ts';
import type { Server } from '../servers/server.ts';
import { unmount } from '../servers/unmount.ts';
import { mountFrom, mountPointOf } from './client.ts';
import {
  type Brick,
  bricksOf,
  type Cluster,
  hasCopies,
  soundMemberOf,
  type Volume,
} from './cluster-model.ts';
import { findUntrue, type Goal, goals } from './judge-refusal.ts';

export interface Change {
  readonly volume: Volume;
  readonly wanted: { readonly goal: Goal; readonly brick?: { readonly host: string; readonly path: string } };
}

/** Written at the start, so that there are files to move or heal. */
const bytesBefore = 10 * 1024 ** 2;
/** Slow for a disk of a lab. `mostBytes` is more than can be written during a change. */
const bytesPerSecond = 1024 ** 2;
const mostBytes = 200 * 1024 ** 2;
/** Gates may close briefly, for example before a server has reported, or until heal marks are old enough to judge. */
const gateMs = 120_000;

/** Draws a random change. If a disk was replaced, a brick of the old disk is replaced. */
export function drawChange(cluster: Cluster, random: Random): Change {
  const [lost] = lostBricks(cluster);
  if (lost !== undefined) return replacing(lost.volume, lost.brick);
  const volume = random.pick(cluster.volumes);
  const goal = random.pick(goals.filter((each) => each !== 'replace-brick' || hasCopies(volume)));
  return goal === 'replace-brick'
    ? replacing(volume, random.pick(bricksOf(volume)))
    : { volume, wanted: { goal } };
}

function lostBricks({ volumes, wound }: Cluster): { volume: Volume; brick: Brick }[] {
  return volumes.flatMap((volume) =>
    bricksOf(volume)
      .filter(({ server, disk }) => server === wound?.server && disk === wound.disk)
      .map((brick) => ({ volume, brick })),
  );
}

function replacing(volume: Volume, { host, path }: { host: string; path: string }): Change {
  return { volume, wanted: { goal: 'replace-brick', brick: { host: host.toLowerCase(), path } } };
}

export interface Changed {
  /** The result in a few words. */
  readonly outcome: string;
  /** One sentence per problem; empty if there was none. */
  readonly faults: readonly string[];
  /** The cluster after the change, without its damage if Mortar repaired it. */
  readonly after: Cluster;
}

export async function changeByMortar(
  mortar: MortarLab,
  client: Server,
  cluster: Cluster,
  change: Change,
): Promise<Changed> {
  const { volume, wanted } = change;
  const path = `/v1/volumes/${volume.name}/plans`;
  const writer = await startWriter(client, cluster, volume.name);
  const what = `${wanted.goal} ${volume.name}`;
  const refusal = await findRefusal(mortar, path, wanted, async (reasons) => {
    const speaksOfHeals = reasons.some((reason) => reason.includes('pending heals'));
    return findUntrue(reasons, volume, cluster, speaksOfHeals && (await isHealing(mortar, cluster, volume)));
  });
  if (refusal !== null) {
    const faults = refusal.untrue.map(
      (reason) => `Mortar refuses to ${what}, and this is not true: ${reason}`,
    );
    return {
      outcome: `refused: ${refusal.sentence}`,
      faults: [...faults, ...(await writer.end())],
      after: cluster,
    };
  }
  const failure = await carryOut(mortar, path, wanted).then(() => null, describeError);
  const isDone = failure === null;
  return {
    outcome: isDone ? 'done' : 'not done',
    faults: [...(isDone ? [] : [`${what}: ${failure}`]), ...(await writer.end())],
    after: isDone && lostBricks(cluster).length === 1 ? { ...cluster, wound: null } : cluster,
  };
}

/** Returns null as soon as Mortar would make the change. Otherwise returns its reasons once they are true, or have persisted. */
async function findRefusal(
  mortar: MortarLab,
  path: string,
  wanted: Change['wanted'],
  findFalse: (reasons: readonly string[]) => Promise<string[]>,
): Promise<{ sentence: string; untrue: string[] } | null> {
  const deadline = performance.now() + gateMs;
  for (;;) {
    const { status, body } = await mortar.send<PreviewView>('POST', path, wanted);
    if (status !== 200) return { sentence: `${status}`, untrue: [JSON.stringify(body)] };
    const { kind, sentence, reasons } = body.decision;
    if (kind === 'proposed') return null;
    const untrue = await findFalse(reasons);
    if (untrue.length === 0 || performance.now() > deadline) return { sentence, untrue };
    await sleep(500);
  }
}

/** Whether Gluster lists files to heal. It may find the last ones only after ten minutes. */
async function isHealing({ lab }: MortarLab, cluster: Cluster, { name }: Volume): Promise<boolean> {
  const { stdout } = await lab
    .server(soundMemberOf(cluster))
    .run(['gluster', 'volume', 'heal', name, 'info', 'summary']);
  return /^Total Number of entries: [1-9]/m.test(stdout);
}

/** Writes to the volume until `end` is called, which returns the problems: an error, or files that are missing in a new mount. */
async function startWriter(
  client: Server,
  cluster: Cluster,
  volume: string,
): Promise<{ end: () => Promise<string[]> }> {
  const mountPoint = mountPointOf(volume);
  const directory = `${mountPoint}/written`;
  const list = `/var/tmp/written-${volume}.jsonl`;
  const write = async (bytes: number, perSecond: number): Promise<{ error: string | null; file?: string }> =>
    JSON.parse(await client.sh(`${writerProgram} write ${directory} ${list} ${bytes} ${perSecond}`));
  // The client may still have to reconnect to a brick that was restarted.
  await client.sh(
    `for n in $(seq 30); do mkdir -p ${directory} && break; sleep 1; done; test -d ${directory}`,
  );
  const before = await write(bytesBefore, 1e9);
  const meanwhile = before.error === null ? write(mostBytes, bytesPerSecond) : Promise.resolve(before);
  return {
    async end() {
      await client.sh(`touch ${list}.stop`);
      const { error, file } = await meanwhile;
      const again = `${mountPoint}.again`;
      const mount = `mkdir ${again}; ${mountFrom(cluster, volume, again)}`;
      const read = `${writerProgram} verify ${again}/written ${list}; ${unmount(again)} && rmdir ${again}`;
      const damage = await expectVerified(await client.sh(`${mount}; ${read}`)).then(
        () => null,
        describeError,
      );
      return [
        ...(error === null ? [] : [`the writer of ${volume} got ${error} at ${file}`]),
        ...(damage === null ? [] : [`${volume}: ${damage}`]),
      ];
    },
  };
}
