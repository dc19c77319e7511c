// The rules between the settings of a policy, which its schema cannot express.
import type { Policy } from './policy.ts';

/** This already makes a volume twenty times as large as its data. Values near 100 cannot be reached with any number of slots. */
const mostTargetPercent = 95;

/** Returns the free percentage that a growth aims at: the target of the policy, up to a sensible maximum. */
export function aimPercentOf({ target }: Pick<Policy, 'target'>): number {
  return Math.min(target.freePercent, mostTargetPercent);
}

/** Returns the problems of a policy that its schema cannot detect, one sentence each. */
export function policyProblems(policy: Policy): string[] {
  const { freePercent } = policy.target;
  if (freePercent <= mostTargetPercent) return policyObstacles(policy);
  return [
    ...policyObstacles(policy),
    `target.freePercent (${freePercent}) must be at most ${mostTargetPercent}: a volume with files never has more free space, so an expansion would use every slot`,
  ];
}

/** Returns only the problems that prevent any growth. Older stored policies may have the others, because they were not checked then. */
export function policyObstacles(policy: Policy): string[] {
  const { mode, level, target, emergency, limits } = policy;
  const problems: string[] = [];
  if (mode === 'auto' && limits.maxBricks === null && limits.maxSizeBytes === null) {
    problems.push('mode "auto" needs a limit: set limits.maxBricks or limits.maxSizeBytes');
  }
  if (mode === 'auto' && limits.maxGrowthsPerDay === null) {
    problems.push('mode "auto" needs a limit on how often it expands: set limits.maxGrowthsPerDay');
  }
  for (const key of ['freePercent', 'freeInodesPercent'] as const) {
    if (level[key] < mostTargetPercent) continue;
    problems.push(
      `level.${key} (${level[key]}) must be below ${mostTargetPercent}: a volume with files never has more free space, so each expansion would cause the next`,
    );
  }
  if (level.freePercent < mostTargetPercent && target.freePercent <= level.freePercent) {
    problems.push(
      `target.freePercent (${target.freePercent}) must be above level.freePercent (${level.freePercent}), or each expansion would cause the next`,
    );
  }
  if (emergency.freePercent > 0 && emergency.freePercent >= level.freePercent) {
    problems.push(
      `emergency.freePercent (${emergency.freePercent}) must be below level.freePercent (${level.freePercent}), or every expansion would be an emergency`,
    );
  }
  for (const [key, window] of [
    ['window', policy.window],
    ['balance.window', policy.balance.window],
  ] as const) {
    if (window === null || window.from !== window.to) continue;
    problems.push(`${key}.from and ${key}.to are both ${window.from}; for a whole day, use 00:00 and 24:00`);
  }
  return problems;
}
