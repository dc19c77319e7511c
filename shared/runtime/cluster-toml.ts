// cluster.toml: parses it, with the position of each error, and writes one for an existing cluster.
import { stringify } from 'smol-toml';
import type { TObject } from 'typebox';
import { type PlacedProblem, valueAt } from '../lib/json-pointer.ts';
import { isRecord } from '../lib/merge-patch.ts';
import type { Places } from '../lib/outline.ts';
import { declarationProblems } from '../model/declared/declaration-problems.ts';
import { DeclaredCluster } from '../model/declared/declared-cluster.ts';
import { DeclaredFirewall } from '../model/declared/declared-firewall.ts';
import { DeclaredS3 } from '../model/declared/declared-gateways.ts';
import { DeclaredShare } from '../model/declared/declared-shares.ts';
import { shortenPolicyTable } from '../model/policy/policy-table.ts';
import {
  type ConfigError,
  checkConfig,
  configError,
  type ParsedFile,
  placesIn,
  withKey,
} from './config-file.ts';
import { withTypedTexts } from './input/typed-texts.ts';
import { describePlainSizes } from './plain-sizes.ts';

export interface ClusterToml {
  readonly cluster: DeclaredCluster;
  /** How sizes of volumes without a unit were read; null if there are none. */
  readonly warning: string | null;
  /** Returns an error that lists `problems` with line and column. */
  refuse(problems: readonly PlacedProblem[]): ConfigError;
  /** Returns the sentence of `problem` with its line, column and key. */
  locate(problem: PlacedProblem): string;
}

/** What stands beside the cluster in the output of `mortar export --json` and in `GET /v1/cluster/declared`. */
const frameKeys = ['omissions', 'changedAt'];

/** What to do about a file without settings. */
export const howToBegin =
  'mortar export > cluster.toml writes the existing cluster; a new one begins with servers = [{ name = "gluster1", address = "10.0.0.11" }]';

/** Returns the declared cluster in a cluster.toml, or in the output of `mortar export` as JSON or YAML. Throws ConfigError. */
export function readClusterFile(parsed: ParsedFile): ClusterToml {
  const file = withTypedTexts(withoutFrame(parsed), DeclaredCluster);
  const cluster = checkConfig(file, DeclaredCluster);
  const refuse = (problems: readonly PlacedProblem[]): ConfigError =>
    configError(file, problems.map(withKey));
  const problems = declarationProblems(cluster);
  if (problems.length > 0) throw refuse(problems);
  // The size of a disk is a count of bytes: blockdev shows it so, and an export writes it so.
  const warning = describePlainSizes(file, ['volumes.*.size']);
  const withPlace = placesIn(file);
  return { cluster, warning, refuse, locate: (problem) => withPlace(withKey(problem)) };
}

/** With any other key beside it, `cluster` is a mistake: what the file declares there would be ignored. */
function withoutFrame(file: ParsedFile): ParsedFile {
  const { value, places } = file;
  if (!isRecord(value) || !isRecord(value.cluster)) return file;
  if (Object.keys(value).some((key) => key !== 'cluster' && !frameKeys.includes(key))) return file;
  const inner = (): Places => {
    const outer = places();
    return { get: (pointer) => outer.get(`/cluster${pointer}`) };
  };
  return { ...file, value: value.cluster, typed: valueAt(file.typed, ['cluster']), places: inner };
}

/** Returns a cluster.toml that declares `cluster`, without default values. The `remarks` become comments at its beginning. */
export function writeClusterToml(cluster: DeclaredCluster, remarks: readonly string[]): string {
  const comments = remarks.map((remark) => `# ${remark.replace(/\p{Cc}/gu, '?')}\n`).join('');
  const tables = [
    ...cluster.servers.flatMap(({ disks = [], root_slot: root, ...server }) => [
      table('[[servers]]', server),
      ...(root === undefined ? [] : [table('[servers.root_slot]', root)]),
      ...disks.map((disk) => table('[[servers.disks]]', disk)),
    ]),
    ...cluster.clients.map((client) => table('[[clients]]', client)),
    ...cluster.volumes.flatMap(({ options, policy, ...volume }) => [
      // An empty `allow` admits only the servers. A missing one keeps the current setting.
      table('[[volumes]]', volume, ['allow']),
      ...(policy === undefined ? [] : [table('[volumes.policy]', shortenPolicyTable(policy))]),
      ...(Object.keys(options).length === 0 ? [] : [table('[volumes.options]', options)]),
    ]),
    ...(cluster.firewall === undefined
      ? []
      : [table('[firewall]', withoutDefaults(cluster.firewall, DeclaredFirewall))]),
    ...(cluster.mounts ?? []).map((mount) => table('[[mounts]]', mount)),
    ...(cluster.shares ?? []).map((share) => table('[[shares]]', withoutDefaults(share, DeclaredShare))),
    ...(cluster.nfs === undefined ? [] : [table('[nfs]', cluster.nfs)]),
    ...(cluster.s3 === undefined ? [] : [table('[s3]', withoutDefaults(cluster.s3, DeclaredS3))]),
    cluster.configuration.drift === 'repair' ? '' : table('[configuration]', cluster.configuration),
  ];
  return [comments, ...tables].filter((part) => part !== '').join('\n');
}

function withoutDefaults(value: object, { properties }: TObject): object {
  return Object.fromEntries(
    Object.entries(value).filter(([key, each]) => each !== valueAt(properties, [key, 'default'])),
  );
}

/** Returns a table without its empty lists. Lists in `telling` are kept, because there an empty list has a meaning. */
function table(head: string, value: object, telling: readonly string[] = []): string {
  const said = Object.entries(value).filter(
    ([key, each]) => !Array.isArray(each) || each.length > 0 || telling.includes(key),
  );
  return `${head}\n${stringify(Object.fromEntries(said)).trimEnd()}\n`;
}
