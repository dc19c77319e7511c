// Reads a policy from a table that contains only its differences from another policy.
import { defaultPolicy, type Policy } from '../../../shared/model/policy/policy.ts';
import { policyProblems } from '../../../shared/model/policy/policy-problems.ts';
import { readPolicyTable } from '../../../shared/model/policy/policy-table.ts';
import type { Refuse } from './read-units.ts';

/** Returns `base`, or the default policy, with the settings of `table` at `pointer`. Returns `base` if a setting is invalid. */
export function readPolicy(
  base: Policy = defaultPolicy,
  table: unknown,
  pointer: string,
  refuse: Refuse,
): Policy {
  const { policy, problems } = readPolicyTable(base, table);
  for (const problem of problems) refuse(pointer + problem.pointer, problem.sentence);
  if (problems.length === 0) for (const problem of policyProblems(policy)) refuse(pointer, problem);
  return policy;
}
