// Checks bricks against the placement rules of the policy, and law 3 for zones. It reads the reports directly and shares no code with
// placement, so it catches errors there.

import type { HostName, ServerName } from '../../../../shared/model/names.ts';
import { type BrickName, type NewBrick, slotPathOf } from '../../../../shared/model/plan/brick-name.ts';
import type { Policy } from '../../../../shared/model/policy/policy.ts';
import { seen } from '../../../../shared/model/report/section.ts';
import type { Slot } from '../../../../shared/model/report/slot.ts';
import { brickSpec, type Cluster, type ClusterServer, serverNamed } from '../../cluster/cluster.ts';
import { whyMisnamed } from '../../pool/brick-host.ts';
import type { PoolMember } from '../../pool/pool.ts';
import type { VolumeInCluster } from '../policy-of.ts';
import { broken, brokenIf, type Violation } from './violation.ts';

type Rules = Omit<VolumeInCluster, 'volume'>;

/** Violations of the policy by `bricks`, whose slots are their parent directories; empty if all are allowed. */
export function checkAllowed(bricks: readonly BrickName[], { cluster, policy }: Rules): Violation[] {
  return bricks.flatMap(({ host, path }) => {
    const where = whereForbidden(host, slotPathOf(path), cluster, policy);
    return brokenIf(where !== null, 'placement', `${host}:${path} would be on ${where}`);
  });
}

/** The server or the slot at `directory` with the rule that excludes it; null if it is allowed. */
function whereForbidden(
  host: HostName,
  directory: string,
  cluster: Cluster,
  { placement }: Policy,
): string | null {
  if (placement.excludeServers.some((name) => name === host))
    return `${host}, which placement.excludeServers of the policy names`;
  if (cluster.retiring.has(host)) return `${host}, which is being retired`;
  const server = serverNamed(cluster, host);
  const tags = server === undefined ? [] : tagsAt(server, directory);
  const isExcluded = tags.some((tag) => placement.excludeTags.includes(tag));
  const isMissing = placement.allowTags.length > 0 && !tags.some((tag) => placement.allowTags.includes(tag));
  if (!isExcluded && !isMissing) return null;
  const what = tags.length === 0 ? 'without a tag' : `tagged ${tags.join(', ')}`;
  const field = isExcluded ? 'excludeTags' : 'allowTags';
  return `a slot ${what}, and placement.${field} of the policy is ${placement[field].join(', ')}`;
}

/** The violation if Gluster knows a server of `bricks` by another name than they use. */
export function checkHostNames(
  bricks: readonly NewBrick[],
  { cluster, volume }: VolumeInCluster,
): Violation[] {
  const misnamed = whyMisnamed(cluster, volume.volume, bricks);
  return misnamed === null ? [] : [broken('placement', misnamed)];
}

/** The servers among `members` that offer a slot which the policy allows, without the one that is `leaving`. Their zones count for law 3. */
export function offeringServers(
  members: readonly PoolMember[],
  { cluster, policy }: Rules,
  leaving?: ServerName,
): ClusterServer[] {
  const names = new Set(members.map(({ name }) => name).filter((name) => name !== leaving));
  return cluster.servers.filter(({ name, state }) => {
    const reported = seen(state.report.sections.slots) ?? [];
    const isAllowed = ({ path }: Slot): boolean => whereForbidden(name, path, cluster, policy) === null;
    return names.has(name) && reported.some(isAllowed);
  });
}

function tagsAt({ state: { report } }: ClusterServer, directory: string): string[] {
  const slots = seen(report.sections.slots) ?? [];
  return [...(slots.find(({ path }) => path === directory)?.tags ?? []), ...(report.tags ?? [])];
}

/**
 * Violations by the sets of `size` members that have two members in one zone, although the `offering` servers are in `size` zones or more.
 * Only the outermost level with enough zones is checked: zones within different zones differ.
 */
export function checkZones(
  sets: readonly (readonly BrickName[])[],
  size: number,
  cluster: Cluster,
  offering: readonly ClusterServer[],
): Violation[] {
  const deepest = Math.max(0, ...offering.map(({ zone }) => zone?.split('/').length ?? 0));
  for (let level = 1; level <= deepest && size > 1; level += 1) {
    const zones = new Set(offering.map(({ zone }) => cut(zone, level)));
    if (zones.size >= size) return sets.flatMap((set) => checkApart(set, level, zones.size, cluster));
  }
  return [];
}

function checkApart(set: readonly BrickName[], level: number, zones: number, cluster: Cluster): Violation[] {
  const own = set.map(({ host }) => cut(serverNamed(cluster, host)?.zone ?? null, level));
  const twice = own.find((zone, index) => own.indexOf(zone) !== index);
  if (twice === undefined) return [];
  const name = twice.replace(/\/+$/, '');
  const where = name === '' ? 'on servers without a zone' : `in the zone ${name}`;
  const sentence = `two bricks of one subvolume are ${where}, but there are ${zones} zones. The bricks of the subvolume: ${set.map(brickSpec).join(', ')}`;
  return [broken(3, sentence)];
}

/** The first `level` names of a zone's path; a missing name counts as an empty name. */
function cut(zone: string | null, level: number): string {
  const names = zone?.split('/') ?? [];
  return Array.from({ length: level }, (_, index) => names[index] ?? '').join('/');
}
