// Reads all files through new mounts while health is OK, and judges them by the record.
import { setTimeout as sleep } from 'node:timers/promises';
import type { ListedPlan } from '../../../../coordinator/api/views/plan-view.ts';
import type { Random } from '../../../simulation/random.ts';
import type { Shape } from '../cluster/volume.ts';
import { readVolume } from './clients.ts';
import { listPlans } from './cluster.ts';
import { type Circumstances, findExcuse } from './files/excuses.ts';
import type { Problem } from './files/judge-files.ts';
import type { Scene } from './scene.ts';
import type { Watch } from './watch-health.ts';

export type VolumeProblem = Problem & { readonly volume: string };

/** The time that Mortar has to notice what a client already sees. */
const noticeMs = 15_000;

/** Returns the problems without an excuse; null if health has not stayed OK, or the check must be repeated. `onExcuse` gets each of the others. */
export async function checkFiles(
  { cluster, records, troubles, scrub }: Scene,
  watch: Watch,
  random: Random,
  onExcuse: (problem: VolumeProblem, excuse: string) => void,
): Promise<VolumeProblem[] | null> {
  const beganAt = Date.now();
  async function findProblems(): Promise<VolumeProblem[]> {
    const clients = random.shuffled(cluster.clients);
    const found = [...records].map(async ([volume, record], at) => {
      const listing = await readVolume(
        clients[at] ?? random.pick(clients),
        random.pick(cluster.servers),
        volume,
      );
      return record.judge(listing, beganAt).map((problem) => ({ ...problem, volume }));
    });
    return (await Promise.all(found)).flat();
  }
  const problems = await findProblems();
  if (problems.length > 0) await sleep(noticeMs);
  await watch.next();
  if ((watch.okSince() ?? Infinity) > beganAt) return null;
  if (problems.length === 0) return [];
  const [plans, lasting] = await Promise.all([listPlans(cluster), findProblems()]);
  const unexcused = problems.filter((problem) => {
    const { volume, path } = problem;
    const hasPassed = !lasting.some((each) => each.volume === volume && each.path === path);
    const excuse = findExcuse(problem, {
      troubles,
      losses: plans.flatMap((plan) => lossesIn(volume, plan)),
      copies: copiesOf(cluster.site.volumes.find(({ name }) => name === volume)?.shape),
      hasPassed,
    });
    if (excuse === null) return true;
    if (!hasPassed) records.get(volume)?.exempt(path, true);
    onExcuse(problem, excuse);
    return false;
  });
  // A directory that cannot be listed keeps the files of its volume from being judged. The advice of its hazard is a scrub.
  const unlisted = new Set(problems.flatMap(({ volume, attempts }) => (attempts.length === 0 ? volume : [])));
  if (unexcused.length > 0 || unlisted.size === 0) return unexcused;
  for (const volume of unlisted) await scrub(volume);
  return null;
}

function copiesOf(shape: Shape = 'distribute'): Circumstances['copies'] {
  if (shape === 'distribute') return 'none';
  return shape.startsWith('disperse') ? 'fragments' : 'replicas';
}

function lossesIn(name: string, { volume, startedAt, stakes = [] }: ListedPlan): string[] {
  if (startedAt === null || (volume !== null && volume !== name)) return [];
  return stakes.flatMap((stake) => stake.losses.map((loss) => loss.name));
}
