// Reads cluster.toml for `mortar apply`.
import type { DeclaredCluster } from '../../shared/model/declared/declared-cluster.ts';
import { defaultPolicy } from '../../shared/model/policy/policy.ts';
import { readPolicyTable } from '../../shared/model/policy/policy-table.ts';
import { type ClusterToml, howToBegin, readClusterFile } from '../../shared/runtime/cluster-toml.ts';
import { readSettings } from '../../shared/runtime/input/parse-settings.ts';
import { tagsIn } from './unknown-tags.ts';

/**
 * Returns the declared cluster in the file at `path` (`-` for standard input), in TOML, JSON or YAML. Throws MortarError:
 * `bad-input` if the file is unreadable, `bad-config` with line and column of each mistake.
 */
export async function readClusterToml(path: string): Promise<ClusterToml> {
  return readClusterFile(await readSettings(path, howToBegin));
}

/** Returns the tags in the policies of the declared volumes. */
export function policyTagsOf({ volumes }: DeclaredCluster): string[] {
  return volumes.flatMap(({ policy = {} }) => tagsIn(readPolicyTable(defaultPolicy, policy).policy));
}
