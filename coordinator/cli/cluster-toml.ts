// Reads cluster.toml for `mortar apply`.
import { describeError, MortarError } from '../../shared/lib/errors.ts';
import type { DeclaredCluster } from '../../shared/model/declared/declared-cluster.ts';
import { defaultPolicy } from '../../shared/model/policy/policy.ts';
import { readPolicyTable } from '../../shared/model/policy/policy-table.ts';
import { type ClusterToml, readClusterFile } from '../../shared/runtime/cluster-toml.ts';
import { readWrittenText } from '../../shared/runtime/files.ts';
import { systemFilesystem } from '../../shared/runtime/filesystem.ts';
import { parseSettings } from './parse-settings.ts';
import { mostInputBytes, readStandardInput } from './standard-input.ts';
import { tagsIn } from './unknown-tags.ts';

const remedy =
  'mortar export > cluster.toml writes the existing cluster; a new one begins with servers = [{ name = "gluster1", address = "10.0.0.11" }]';

/**
 * Returns the declared cluster in the file at `path` (`-` for standard input), in TOML, JSON or YAML. Throws MortarError:
 * `bad-input` if the file is unreadable, `bad-config` with line and column of each mistake.
 */
export async function readClusterToml(path: string): Promise<ClusterToml> {
  const isInput = path === '-';
  const reading = isInput
    ? readStandardInput()
    : readWrittenText(systemFilesystem, path, { maxBytes: mostInputBytes });
  const text = await reading.catch((cause: unknown) => {
    throw new MortarError('bad-input', describeError(cause), { cause });
  });
  const source = isInput ? 'standard input' : path;
  return readClusterFile(await parseSettings(source, text, remedy));
}

/** Returns the tags in the policies of the declared volumes. */
export function policyTagsOf({ volumes }: DeclaredCluster): string[] {
  return volumes.flatMap(({ policy = {} }) => tagsIn(readPolicyTable(defaultPolicy, policy).policy));
}
