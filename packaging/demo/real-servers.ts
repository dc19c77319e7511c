// The demo with three real servers on this machine: a replica 3 volume fills up and is expanded.
import { setTimeout as sleep } from 'node:timers/promises';
import { formatBytes } from '../../shared/lib/bytes.ts';
import { defaultPolicy, type Policy } from '../../shared/model/policy/policy.ts';
import { eagerPolicy } from '../../test/lab/machinery/cluster/eager-policy.ts';
import { makeVolume, spaceOf } from '../../test/lab/machinery/cluster/volume.ts';
import { type MortarLab, startMortarLab } from '../../test/lab/mortar.ts';
import { followPlan } from './follow-plan.ts';
import { type Say, type Show, usualPort } from './show.ts';

const mebibyte = 1024 ** 2;
const volume = 'films';
const writerProgram = '/usr/lib/mortar/bin/node /usr/lib/mortar/test/writer.ts';

/** Servers need some time to shut down. */
const endLimitMs = 60_000;
/** The writer needs about a minute, and several times that on a busy machine. */
const writerLimits = { timeoutMs: 1_200_000 };

const policy: Policy = {
  ...eagerPolicy(12),
  level: { ...defaultPolicy.level, freePercent: 40 },
  cooldownSeconds: 60,
};

/** Boots three servers on this machine and fills a volume on them until it has been expanded. */
export const showRealServers: Show = async ({ say, stack }) => {
  const mortar = await prepare(say);
  stack.defer('the servers', () => mortar.stop(), endLimitMs);
  await fillAndGrow(mortar, say);
  say(`The coordinator answers on http://127.0.0.1:${usualPort}. Try:`);
  for (const command of ['status', `volumes ${volume}`, 'plans', `grow ${volume} --dry-run`]) {
    say(`  npm run -s mortar -- ${command}`);
  }
};

async function prepare(say: Say): Promise<MortarLab> {
  say('Booting gluster1, gluster2 and gluster3: three Debian servers with two 1 GiB disks each.');
  const started = await startMortarLab({
    name: 'demo',
    servers: 3,
    // The default port of the command line.
    httpPort: usualPort,
    httpSocket: '/run/mortar-coordinator/api.sock',
    diskSizeBytes: 1024 * mebibyte,
    say,
  });
  say('The pool is formed; a coordinator runs here, an agent on each server.');
  const { mountPoint } = await makeVolume(started.lab.servers, {
    name: volume,
    shape: 'replica 3',
    slot: '/bricks/b1',
  });
  await started.until('the volume to be known', () => started.has(`/v1/volumes/${volume}`));
  await started.send('PUT', `/v1/volumes/${volume}/policy`, policy);
  say(
    `${volume}: replica 3 on the first disks, mounted on gluster1:${mountPoint}. Policy: grow below ${policy.level.freePercent}% free.`,
  );
  return started;
}

/** A writer fills the mount and stores a checksum of each file. The plan is shown step by step as it runs. */
async function fillAndGrow(started: MortarLab, say: Say): Promise<void> {
  const server = started.lab.server(1);
  const mountPoint = `/mnt/${volume}`;
  const before = await spaceOf(server, mountPoint);
  say(
    `df: ${formatBytes(before.sizeBytes)}, ${formatBytes(before.freeBytes)} free. A writer begins to fill it.`,
  );
  const writing = server.sh(
    `${writerProgram} write ${mountPoint} /root/${volume}.jsonl ${1000 * mebibyte} ${16 * mebibyte}`,
    writerLimits,
  );
  const [result] = await Promise.all([
    writing,
    watchSpace(started, mountPoint, writing, say),
    followFirstPlan(started, say),
  ]);
  const { error, written } = JSON.parse(result);
  say(
    `The writer wrote ${formatBytes(written)}${error === null ? ' and never saw "no space left"' : `, then: ${error}`}.`,
  );
  const after = await spaceOf(server, mountPoint);
  say(`df: ${formatBytes(after.sizeBytes)}, ${formatBytes(after.freeBytes)} free.`);
  const { files, wrong } = JSON.parse(
    await server.sh(`${writerProgram} verify ${mountPoint} /root/${volume}.jsonl`, writerLimits),
  );
  say(`${files} files read back, ${wrong} with a wrong checksum.`);
}

async function followFirstPlan(started: MortarLab, say: Say): Promise<void> {
  const id = await started.until('a plan', async () => {
    const { items } = await started.get<{ items: { id: string }[] }>(`/v1/plans?volume=${volume}`);
    return items[0]?.id ?? null;
  });
  await followPlan(started, id, say);
}

async function watchSpace(
  started: MortarLab,
  mountPoint: string,
  until: Promise<unknown>,
  say: Say,
): Promise<void> {
  const over = Promise.allSettled([until]).then(() => true);
  let isOver = false;
  while (!isOver) {
    const { sizeBytes, freeBytes } = await spaceOf(started.lab.server(1), mountPoint);
    say(
      `  ${formatBytes(freeBytes)} of ${formatBytes(sizeBytes)} free (${Math.round((100 * freeBytes) / sizeBytes)}%)`,
    );
    isOver = await Promise.race([sleep(3_000, false), over]);
  }
}
