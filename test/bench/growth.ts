// How much longer Mortar takes than hands: from the beat that crosses the level to the new space in `df` on the mount,
// beside the same gluster commands typed one after the other. Both in one lab, in turn, hold set to 0. The full form also expands large trees.
import { setTimeout } from 'node:timers/promises';
import { MortarError } from '../../shared/lib/errors.ts';
import type { ServerName } from '../../shared/model/names.ts';
import { defaultPolicy, type Policy } from '../../shared/model/policy/policy.ts';
import { seen } from '../../shared/model/report/section.ts';
import { decodeMessage } from '../../shared/protocol/messages.ts';
import { subjects } from '../../shared/protocol/subjects.ts';
import type { Bus } from '../../shared/runtime/bus.ts';
import { connectNatsBus } from '../../shared/runtime/nats-bus.ts';
import { busAccessOf } from '../lab/machinery/cluster/bus-access.ts';
import { eagerPolicy } from '../lab/machinery/cluster/eager-policy.ts';
import { makeVolume, type Shape, spaceOf } from '../lab/machinery/cluster/volume.ts';
import type { Server } from '../lab/machinery/servers/server.ts';
import { type MortarLab, startMortarLab } from '../lab/mortar.ts';
import type { Bench, BenchRow } from './bench.ts';
import { spreadOf } from './bench.ts';
import { measureLargeTrees } from './growth/large-trees.ts';
import { removeVolume } from './growth/remove-volume.ts';

const runs = 5;
const shortRuns = 2;
const mebibyte = 1024 ** 2;
const mostMoreMs = 300;

const policy: Policy = {
  ...eagerPolicy(6),
  level: { ...defaultPolicy.level, freePercent: 40 },
  target: { freePercent: 50 },
};

export const growth: Bench = {
  name: 'growth',
  question:
    'How much longer than hands does Mortar take from the beat that crosses the level to the new space in df, and how long with many directories?',
  async run(say, isShort) {
    const trees = { count: directoryCount(), shapes: chosenShapes() };
    const mortar = await startMortarLab({ name: 'bench-growth', diskSizeBytes: 640 * mebibyte, say });
    const silent = { debug() {}, info() {}, warn() {}, error() {} };
    const bus = await connectNatsBus({ access: await busAccessOf(mortar), name: 'bench', log: silent });
    try {
      // Mortar adds no brick in the first half minute of a glusterd.
      await setTimeout(30_000);
      const byMortar: number[] = [];
      const byHand: number[] = [];
      for (let run = 1; run <= (isShort ? shortRuns : runs); run += 1) {
        byHand.push(await growByHand(mortar, `hand${run}`));
        byMortar.push(await growByMortar(mortar, bus, `mortar${run}`));
        say(`  run ${run}: by hand ${byHand.at(-1)} ms, by Mortar ${byMortar.at(-1)} ms`);
      }
      return [rowOf(byMortar, byHand), ...(isShort ? [] : await measureLargeTrees(mortar, trees, say))];
    } finally {
      await bus.close();
      await mortar.stop();
    }
  },
};

function directoryCount(): number {
  const count = Number(process.env.MORTAR_BENCH_DIRECTORIES ?? 10_000);
  if (Number.isInteger(count) && count >= 10) return count;
  throw new MortarError('bad-input', 'MORTAR_BENCH_DIRECTORIES must be a whole number of at least 10');
}

function chosenShapes(): Shape[] {
  const all: Shape[] = ['replica 3', 'arbiter', 'disperse 2+1', 'distribute'];
  const chosen = all.filter((shape) => process.env.MORTAR_BENCH_TYPES?.split(',').includes(shape) ?? true);
  if (chosen.length > 0) return chosen;
  throw new MortarError('bad-input', `MORTAR_BENCH_TYPES must name some of ${all.join(', ')}`);
}

function rowOf(byMortar: number[], byHand: number[]): BenchRow {
  const samples = { unit: 'ms', values: byMortar };
  const besides = { what: 'the same commands by hand', samples: { unit: 'ms', values: byHand } };
  const moreMs = spreadOf(samples).median - spreadOf(besides.samples).median;
  return {
    what: 'from the crossed threshold to the new space in df',
    samples,
    besides,
    goal: {
      sentence: `at most ${mostMoreMs} ms more than by hand (${Math.round(moreMs)} ms at the median)`,
      isMet: moreMs <= mostMoreMs,
    },
  };
}

async function growByHand(mortar: MortarLab, name: string): Promise<number> {
  const [first] = mortar.lab.servers as [Server];
  const { mountPoint } = await makeVolume(mortar.lab.servers, {
    name,
    shape: 'replica 3',
    slot: '/bricks/b1',
  });
  const seenAt = timeOfNewSpace(first, mountPoint);
  await seenAt.isWatching;
  const beganAt = Date.now();
  const bricks = mortar.lab.servers.map((server) => `${server.name}:/bricks/b2/${name}-2`);
  for (const server of mortar.lab.servers) await server.sh(`mkdir /bricks/b2/${name}-2`);
  await first.sh(`gluster --mode=script volume add-brick ${name} ${bricks.join(' ')}`);
  const tookMs = (await seenAt.time) - beganAt;
  await removeVolume(mortar, name, mountPoint);
  return tookMs;
}

async function growByMortar(mortar: MortarLab, bus: Bus, name: string): Promise<number> {
  const [first] = mortar.lab.servers as [Server];
  const { mountPoint } = await makeVolume(mortar.lab.servers, {
    name,
    shape: 'replica 3',
    slot: '/bricks/b1',
  });
  await mortar.until('the volume to be known', () => mortar.has(`/v1/volumes/${name}`));
  // The gates of a volume that was just started can stay closed for some seconds.
  await mortar.until('open gates', async () => {
    const { body } = await mortar.send('POST', `/v1/volumes/${name}/plans`, { goal: 'grow' });
    return body.decision.kind === 'proposed';
  });
  await mortar.send('PUT', `/v1/volumes/${name}/policy`, policy);
  const seenAt = timeOfNewSpace(first, mountPoint);
  await seenAt.isWatching;
  const crossedAt = await timeOfCrossing(bus, first, '/bricks/b1');
  await first.fillFilesystem('/bricks/b1', 200 * mebibyte);
  const tookMs = (await seenAt.time) - (await crossedAt.time);
  await mortar.until('the plan to end', async () => {
    const { items } = await mortar.get(`/v1/plans?volume=${name}`);
    return items.some((plan: { status: string }) => plan.status === 'done');
  });
  await first.freeFilesystem('/bricks/b1');
  await removeVolume(mortar, name, mountPoint);
  return tookMs;
}

/** When the size that `stat -f` gives for a mount changes, ms since 1970 by the clock that all servers here share. */
function timeOfNewSpace(
  server: Server,
  mountPoint: string,
): { isWatching: Promise<void>; time: Promise<number> } {
  const time = server
    .sh(
      `before=$(stat -f -c %b ${mountPoint}); touch /run/watching
       while [ "$(stat -f -c %b ${mountPoint})" = "$before" ]; do sleep 0.02; done
       rm -f /run/watching; date +%s%3N`,
    )
    .then(Number);
  const isWatching = server.sh('while [ ! -e /run/watching ]; do sleep 0.02; done').then(() => undefined);
  return { isWatching, time };
}

/** When the first beat or report came in which the filesystem is below the policy's level. */
async function timeOfCrossing(
  bus: Bus,
  server: Server,
  mountPoint: string,
): Promise<{ time: Promise<number> }> {
  const { sizeBytes } = await spaceOf(server, mountPoint);
  const levelBytes = (policy.level.freePercent / 100) * sizeBytes;
  const { promise, resolve } = Promise.withResolvers<number>();
  const check = (filesystems: readonly { mountPoint: string; freeBytes?: number }[]): void => {
    const { freeBytes = levelBytes } = filesystems.find((one) => one.mountPoint === mountPoint) ?? {};
    if (freeBytes < levelBytes) resolve(Date.now());
  };
  const name = server.name as ServerName;
  const endBeats = bus.subscribe(subjects.beat(name), ({ data }) => {
    const beat = decodeMessage('beat', data);
    if (beat.ok) check(beat.body.filesystems);
  });
  const endReports = bus.subscribe(subjects.report(name), ({ data }) => {
    const report = decodeMessage('report', data);
    if (report.ok) check(seen(report.body.sections.filesystems) ?? []);
  });
  return { time: promise.finally(endBeats).finally(endReports) };
}
