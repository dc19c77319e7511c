// Keeps auth.allow, the list of hosts that may mount a volume, equal on all servers. Before adding or replacing a brick, each glusterd adds
// the missing names of its own peers, which differ between servers, unless the list already contains all names.

import { canonicalJson } from '../../../shared/lib/canonical-json.ts';
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import { quotedWord } from '../../../shared/lib/shell-word.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import type { ReportingMember } from '../cluster/members.ts';
import { variantsOf } from '../cluster/volume-reports.ts';
import { reportingMembersOf } from '../pool/pool.ts';

/** The option, and the key under which glusterd keeps its value from before the peers were added, in memory only. */
export const allowOption = 'auth.allow';
export const oldOption = 'old.auth.allow';

/** `value` plus all names by which members of the volume's pool know each other; unchanged if it contains them. */
export function withPeerNames(cluster: Cluster, volume: ClusterVolume, value: string): string {
  // Searches like glusterd does: a plain text search in the whole value.
  const missing = peerNamesAmong(reportingMembersOf(cluster, volume)).filter((name) => !value.includes(name));
  return missing.length === 0 ? value : joinAllowLists([value, missing.join(',')]);
}

export const peerNamesAmong = memoize((members: readonly ReportingMember[]): readonly string[] => {
  const names = new Set<string>();
  for (const { gluster } of members) {
    for (const { hostNames, writtenAs } of gluster.peers) {
      for (const name of hostNames) names.add(name);
      if (writtenAs !== undefined) names.add(writtenAs);
    }
  }
  return sortedByText(names, (name) => name);
});

/**
 * The value to set because the servers have different values in the same version of the volume, or soon will; null if it is the same on all
 * of them. glusterd does not revert the list after a replacement. The servers then have different configurations with the same version, and
 * the next one whose glusterd restarts is rejected by its peers.
 */
export function allowListToSet(cluster: Cluster, clusterVolume: ClusterVolume): string | null {
  const { volume } = clusterVolume;
  if (volume.options[allowOption] === undefined) return null;
  const variants = variantsOf(cluster.servers, volume);
  const values = new Set(variants.flatMap(({ options }) => options[allowOption] ?? []));
  if (new Set(variants.map(({ version }) => version)).size > 1) return null;
  const isTouched = variants.some(({ options }) => options[oldOption] !== undefined);
  if (values.size <= 1 && !isTouched) return null;
  const complete = withPeerNames(cluster, clusterVolume, joinAllowLists([...values]));
  return values.size > 1 || !values.has(complete) ? complete : null;
}

/** Whether the servers differ only in this option of the volume. Setting it then makes them equal again. */
export function differInAllowListAlone(cluster: Cluster, { volume, isConsistent }: ClusterVolume): boolean {
  if (isConsistent !== false || volume.options[allowOption] === undefined) return false;
  const variants = variantsOf(cluster.servers, volume);
  const values = new Set(variants.map(({ options }) => options[allowOption]));
  return (
    values.size > 1 && new Set(variants.map((variant) => canonicalJson(withoutAllowList(variant)))).size === 1
  );
}

function withoutAllowList({ version, status, bricks, options }: Volume) {
  const { [allowOption]: _, [oldOption]: __, ...others } = options;
  return { version, status, bricks, options: others };
}

/** `gluster volume set films auth.allow '10.0.0.1,gluster1'`, for a shell. */
export function allowCommand(volume: string, value: string): string {
  return `gluster volume set ${volume} ${allowOption} ${quotedWord(value)}`;
}

export function joinAllowLists(values: readonly string[]): string {
  return writeAllowList(readAllowList(values.join(',')));
}

/** Whether both admit the same clients to the same directories. */
export function isSameAllowList(one: string, other: string): boolean {
  const [first, second] = [readAllowList(one), readAllowList(other)];
  return (
    first.size === second.size &&
    [...first].every(([directory, names]) => second.get(directory)?.symmetricDifference(names).size === 0)
  );
}

/** The clients of each directory: `/sub(10.0.0.9|web)` applies to one, and names without a directory to the whole volume (`/`). */
export function readAllowList(value: string): Map<string, Set<string>> {
  const entries = value.split(',').filter((each) => each !== '');
  // Most lists are plain, and have hundreds of entries in a large pool.
  if (entries.length > 0 && !/[(|]/.test(value)) return new Map([['/', new Set(entries)]]);
  const directories = new Map<string, Set<string>>();
  for (const entry of entries) {
    const [, directory = '/', names = entry] = /^(\/[^(]*)\((.*)\)$/.exec(entry) ?? [];
    const clients = directories.get(directory) ?? new Set<string>();
    for (const name of names.split('|')) clients.add(name);
    directories.set(directory, clients);
  }
  return directories;
}

export function writeAllowList(directories: ReadonlyMap<string, ReadonlySet<string>>): string {
  const whole = directories.get('/');
  if (whole !== undefined && directories.size === 1) return [...whole].join(',');
  return [...directories].map(([directory, names]) => `${directory}(${[...names].join('|')})`).join(',');
}
