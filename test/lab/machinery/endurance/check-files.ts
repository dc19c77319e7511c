// Reads all files through new mounts while health is OK, and judges them by the record. Nothing is excused.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Random } from '../../../simulation/random.ts';
import { readVolume } from './clients.ts';
import type { Problem } from './files/judge-files.ts';
import type { Scene } from './scene.ts';
import type { Watch } from './watch-health.ts';

export type VolumeProblem = Problem & { readonly volume: string };

/** The time that Mortar has to notice what a client already sees. */
const noticeMs = 15_000;

/** Returns null if health has not stayed OK. The files are then judged at the next OK. */
export async function checkFiles(
  { cluster, records }: Scene,
  watch: Watch,
  random: Random,
  note: (line: string) => void,
): Promise<VolumeProblem[] | null> {
  const beganAt = Date.now();
  const clients = random.shuffled(cluster.clients);
  const found = cluster.site.volumes.map(async (volume, at) => {
    const listing = await readVolume(
      clients[at] ?? random.pick(clients),
      random.pick(cluster.servers),
      volume,
    );
    const problems = records.get(volume.name)?.judge(listing, beganAt) ?? [];
    return problems.map((problem) => ({ ...problem, volume: volume.name }));
  });
  const problems = (await Promise.all(found)).flat();
  const [first] = problems;
  if (first !== undefined) await sleep(noticeMs);
  await watch.next();
  if ((watch.okSince() ?? Infinity) <= beganAt) return problems;
  if (first !== undefined)
    note(
      `health is no longer OK, and ${countFiles(problems)} files are wrong: ${first.volume}/${first.path} ${first.sentence}`,
    );
  return null;
}

export function countFiles(problems: readonly VolumeProblem[]): number {
  return new Set(problems.map(({ volume, path }) => `${volume}/${path}`)).size;
}
