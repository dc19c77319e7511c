// The policies that a declaration sets. Each policy is stored in one place only. Applying a declaration sets it there once and does not
// keep it in the declaration, so a later `mortar policy` takes precedence.

import { didYouMean } from '../../../shared/lib/did-you-mean.ts';
import type { Parts } from '../../../shared/lib/in-parts.ts';
import { inputLimits } from '../../../shared/lib/input-limits.ts';
import type { PlacedProblem } from '../../../shared/lib/json-pointer.ts';
import {
  type DeclaredCluster,
  machinesOf,
  ownerOfAlias,
} from '../../../shared/model/declared/declared-cluster.ts';
import { describeAlias, type VolumeName } from '../../../shared/model/names.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import { policyProblems } from '../../../shared/model/policy/policy-problems.ts';
import { changedSettings } from '../../../shared/model/policy/policy-settings.ts';
import { readDeclaredPolicy, writePolicyTable } from '../../../shared/model/policy/policy-table.ts';
import type { State } from '../cluster/state.ts';
import { policyOf } from '../plans/policy-of.ts';
import type { DeclarationChange } from './declaration-change.ts';

export interface DeclaredPolicies {
  /** The policies that differ from the current ones. */
  readonly policies: readonly { readonly volume: VolumeName; readonly policy: Policy }[];
  /** The same as readable changes, one for each policy. */
  readonly changes: readonly DeclarationChange[];
  /** Why such a declaration is refused. */
  readonly problems: readonly PlacedProblem[];
}

/** The policies that `cluster` would change in `state`. Its settings were already checked one by one. */
export function* declaredPolicies(state: State, cluster: DeclaredCluster): Parts<DeclaredPolicies> {
  const policies: { volume: VolumeName; policy: Policy }[] = [];
  const changes: DeclarationChange[] = [];
  const problems: PlacedProblem[] = [];
  for (const [index, { name: volume, policy: table }] of cluster.volumes.entries()) {
    if (table === undefined) continue;
    yield;
    const before = policyOf(state, volume);
    const { policy } = readDeclaredPolicy(before, table);
    const parts = changedSettings(before, policy);
    if (parts.length === 0) continue;
    policies.push({ volume, policy });
    const sentence = `the policy of ${volume}: ${parts.join(', ')}`;
    changes.push({ kind: 'change', subject: volume, sentence });
    const pointer = `/volumes/${index}/policy`;
    const unknown =
      problems.length < inputLimits.problems ? unknownServers(state, cluster, before, policy) : [];
    problems.push(...[...policyProblems(policy), ...unknown].map((sentence) => ({ pointer, sentence })));
  }
  return { policies, changes, problems };
}

/** An excluded server that does not exist is misspelt. Those that `before` excludes may be gone. */
function unknownServers(state: State, cluster: DeclaredCluster, before: Policy, after: Policy): string[] {
  const known = new Set<string>([
    ...before.placement.excludeServers,
    ...state.servers.keys(),
    ...machinesOf(cluster).map(({ name }) => name),
  ]);
  return after.placement.excludeServers
    .filter((name) => !known.has(name))
    .slice(0, inputLimits.problems)
    .map((name) => {
      const owner = ownerOfAlias(cluster, name);
      const why =
        owner === undefined
          ? `no server called ${name} is declared${didYouMean(name, [...known])}`
          : describeAlias(name, owner);
      return `placement.excludeServers: ${why}`;
    });
}

/** `cluster` without any policies, as it is stored. */
export function withoutPolicies(cluster: DeclaredCluster): DeclaredCluster {
  return { ...cluster, volumes: cluster.volumes.map(({ policy: _, ...volume }) => volume) };
}

/** `cluster` with the policies that are set for its volumes, in the format of a declaration. */
export function withPolicies(
  cluster: DeclaredCluster,
  policies: ReadonlyMap<VolumeName, Policy>,
): DeclaredCluster {
  const volumes = cluster.volumes.map((volume) => {
    const policy = policies.get(volume.name);
    const table = policy === undefined ? {} : writePolicyTable(policy);
    return Object.keys(table).length === 0 ? volume : { ...volume, policy: table };
  });
  return { ...cluster, volumes };
}
