// Chooses the job with which a random world starts. The last choice is an expansion, which jobs.ts can always make possible.
import type { AbsolutePath, ServerName, VolumeName } from '../../shared/model/names.ts';
import type { PlanRequest } from '../../shared/model/plan/goal.ts';
import type { Random } from './random.ts';
import type { Job, Scenario, ScenarioVolume } from './scenario.ts';

export function firstJob(
  wish: Scenario['wish'],
  { name, bricks, policy }: ScenarioVolume,
  random: Random,
): Job {
  const volume = name as VolumeName;
  const grow: PlanRequest = { kind: 'grow', volume };
  if (wish === 'grow') {
    const waitMs = policy.mode === 'auto' ? policy.holdSeconds * 1000 + 10_000 : 0;
    return { kind: 'request', choices: [grow], waitMs };
  }
  const { server, disk } = random.pick(bricks);
  const brick = { host: server as ServerName, path: `/bricks/${disk}/${name}` as AbsolutePath };
  const changes: PlanRequest[] = [
    { kind: 'shrink', volume, subvolume: null },
    { kind: 'retire', server: brick.host },
    { kind: 'replace-brick', volume, brick, onto: null },
  ];
  return { kind: 'request', choices: [...random.shuffled(changes), grow] };
}
