// What it costs to ask how the cluster is: `mortar health` beside the commands by which people ask Gluster itself. Time, cluster-wide locks
// as glusterd logs them, and how a change of a volume fares while either runs again and again.
import { execFile } from 'node:child_process';
import { symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { bundlePrograms } from '../../packaging/bundle.ts';
import { waitUntilConnected } from '../lab/machinery/cluster/gluster-pool.ts';
import { makeVolume } from '../lab/machinery/cluster/volume.ts';
import type { Server } from '../lab/machinery/servers/server.ts';
import { type MortarLab, startMortarLab } from '../lab/mortar.ts';
import type { Bench, BenchRow } from './bench.ts';
import { spreadOf } from './bench.ts';

const runs = 10;
const changes = 20;
const volumes = ['films', 'music'];
const byHand = `gluster volume status all detail; ${volumes.map((name) => `gluster volume heal ${name} info`).join('; ')}`;

/** One way to ask how the cluster is, on `server`. */
type Ask = (server: Server) => Promise<unknown>;

interface Cost {
  ms: number[];
  locks: number[];
  /** Of a change made meanwhile; how long one took that was refused says nothing. */
  changeMs: number[];
  refusedPercent: number;
}

export const health: Bench = {
  name: 'health',
  question: 'What does mortar health cost beside gluster volume status all detail and heal info?',
  async run(say) {
    const mortar = await startMortarLab({ name: 'bench-health', say });
    try {
      const { servers } = mortar.lab;
      await logLocks(servers);
      for (const [index, name] of volumes.entries())
        await makeVolume(servers, { name, shape: 'replica 3', slot: mortar.slots[index] ?? '' });
      for (const name of volumes)
        await mortar.until(`${name} to be known`, () => mortar.has(`/v1/volumes/${name}`));
      say('  mortar health');
      const mine = await costOf(mortar, await askMortar(mortar));
      say('  gluster volume status all detail; gluster volume heal VOLUME info');
      return rowsOf(mine, await costOf(mortar, (server) => server.run(['sh', '-c', byHand])));
    } finally {
      await mortar.stop();
    }
  },
};

/** glusterd says at this level alone which locks it gives. */
async function logLocks(servers: readonly Server[]): Promise<void> {
  await Promise.all(
    servers.map((server) =>
      server.sh('echo LOG_LEVEL=DEBUG >/etc/default/glusterd; systemctl restart glusterd'),
    ),
  );
  await waitUntilConnected(servers);
}

/** The command as it is installed: one file, that a shell starts. */
async function askMortar(mortar: MortarLab): Promise<Ask> {
  const directory = join(mortar.directory, 'bundle');
  await bundlePrograms(['mortar'], directory);
  // What stays a package of its own lies beside the programs, as it does where they are installed.
  await symlink(join(import.meta.dirname, '../../node_modules'), join(directory, 'node_modules'));
  const options = { env: { MORTAR_URL: mortar.url } };
  return () =>
    new Promise<void>((resolve, reject) =>
      execFile(process.execPath, [join(directory, 'mortar.mjs'), 'health'], options, (error) =>
        // 2 is an answer: there is something to look at.
        error === null || error.code === 2 ? resolve() : reject(error),
      ),
    );
}

async function costOf({ lab }: MortarLab, ask: Ask): Promise<Cost> {
  const cost: Cost = { ms: [], locks: [], changeMs: [], refusedPercent: 0 };
  const watcher = lab.server(2);
  await ask(watcher);
  for (let run = 0; run < runs; run += 1) {
    const before = await countLocks(lab.servers);
    cost.ms.push(await timeOf(() => ask(watcher)));
    cost.locks.push((await countLocks(lab.servers)) - before);
  }
  let isOver = false;
  // As if each server were monitored on its own.
  const asking = lab.servers.map(async (server) => {
    while (!isOver) await ask(server);
  });
  let refused = 0;
  for (let change = 0; change < changes; change += 1) {
    const set = [
      'gluster',
      '--mode=script',
      'volume',
      'set',
      'films',
      'performance.cache-size',
      `${32 + change}MB`,
    ];
    const beganAt = performance.now();
    const { code } = await lab.server(1).run(set);
    if (code === 0) cost.changeMs.push(performance.now() - beganAt);
    else refused += 1;
  }
  isOver = true;
  await Promise.all(asking);
  return { ...cost, refusedPercent: (100 * refused) / changes };
}

async function timeOf(ask: () => Promise<unknown>): Promise<number> {
  const beganAt = performance.now();
  await ask();
  return performance.now() - beganAt;
}

/** All locks that the glusterds of the pool have given since they began to log them. */
async function countLocks(servers: readonly Server[]): Promise<number> {
  const counts = servers.map((server) =>
    server.sh('grep -c "Lock for .* successfully held" /var/log/glusterfs/glusterd.log || true'),
  );
  return (await Promise.all(counts)).reduce((sum, count) => sum + Number(count), 0);
}

function rowsOf(mine: Cost, gluster: Cost): BenchRow[] {
  const row = (what: string, unit: string, pick: (cost: Cost) => number[]): BenchRow => ({
    ...{ group: 'one health check', what, samples: { unit, values: pick(mine) }, goal: null },
    besides: { what: 'status and heal info', samples: { unit, values: pick(gluster) } },
  });
  const locks = row('cluster-wide locks, on all servers', '', ({ locks }) => locks);
  const isMet = spreadOf(locks.samples).most === 0;
  const group = 'gluster volume set, while each server checks continuously';
  return [
    row('time', 'ms', ({ ms }) => ms),
    { ...locks, goal: { sentence: 'none', isMet } },
    { ...row('refused', '%', ({ refusedPercent }) => [refusedPercent]), group },
    { ...row('time if accepted', 'ms', ({ changeMs }) => changeMs), group },
  ];
}
