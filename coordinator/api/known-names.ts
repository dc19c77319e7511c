// Refuses names that nothing has, because an empty list for a misspelt name would look like a fact. Only clients that ask for it get these
// errors (`Prefer: handling=strict`, RFC 7240), as the `mortar` command does: scripts may ask for what does not exist yet.
import type { IncomingHttpHeaders } from 'node:http';
import { didYouMean, distance, misspeltFor, nearest } from '../../shared/lib/did-you-mean.ts';
import { MortarError } from '../../shared/lib/errors.ts';
import { machinesOf, ownerOfAlias } from '../../shared/model/declared/declared-cluster.ts';
import { noSuchTag } from '../../shared/model/declared/unknown-tag.ts';
import type { FindingCode } from '../../shared/model/findings/finding.ts';
import type { PlanId } from '../../shared/model/names.ts';
import type { Policy } from '../../shared/model/policy/policy.ts';
import { brickSpec, bricksOf } from '../core/cluster/cluster.ts';
import { isDeclaredVolume, noSuchServer, noSuchVolume } from '../core/cluster/unknown-names.ts';
import type { Current } from '../loop/current.ts';
import { viewZones } from './views/zone-view.ts';

interface Asked {
  readonly headers: IncomingHttpHeaders;
}

interface Filtered extends Asked {
  readonly query: {
    readonly [name in 'volume' | 'server' | 'plan' | 'subject' | 'zone']?: string | undefined;
  };
}

/** Whether the client wants an error for an unknown name. */
export function isStrict({ headers }: Asked): boolean {
  return String(headers.prefer ?? '').includes('handling=strict');
}

/**
 * Returns `items`, which match the filters of the request. Throws MortarError('not-found') if there are none because a name is unknown. The
 * journal and others still have items of servers and volumes that are gone.
 */
export function foundBy<Item>(request: Filtered, current: Current, items: readonly Item[]): readonly Item[] {
  if (items.length > 0 || !isStrict(request)) return items;
  const { volume, server, plan, subject, zone } = request.query;
  if (volume !== undefined && !isVolume(current, volume))
    throw new MortarError('not-found', noSuchVolume(current.cluster, volume));
  if (server !== undefined && !isServer(current, server))
    throw new MortarError('not-found', noSuchServer(current, server));
  if (plan !== undefined && !current.state.plans.has(plan as PlanId))
    throw new MortarError('not-found', noSuchPlan(current, plan));
  const zones = zone === undefined ? [] : viewZones(current.cluster).flatMap((view) => view.zone ?? []);
  if (zone !== undefined && !zones.some((known) => known === zone))
    throw new MortarError('not-found', `no server is in the zone ${zone}${didYouMean(zone, zones)}`);
  const unknown = subject === undefined ? null : unknownIn(current, subject);
  if (unknown !== null) throw new MortarError('not-found', nothingCalled(unknown));
  return items;
}

/**
 * Throws MortarError('bad-input') if the placement in `after` names a server or a tag that does not exist: it would exclude nothing, or every
 * slot. The names in `before` may be gone.
 */
export function refuseUnknownPlaces(
  request: Asked,
  current: Current,
  { before, after }: { readonly before: Policy; readonly after: Policy },
): void {
  if (!isStrict(request)) return;
  const known = before.placement.excludeServers;
  const unknown = after.placement.excludeServers.find(
    (name) => !known.includes(name) && !isServer(current, name),
  );
  if (unknown !== undefined) {
    const isAlias = ownerOfAlias(current.state.declaration?.cluster, unknown) !== undefined;
    const advice = isAlias ? '' : '\nTo exclude a server before it joins, declare it: mortar apply --help';
    throw new MortarError(
      'bad-input',
      `placement.excludeServers: ${noSuchServer(current, unknown)}${advice}`,
    );
  }
  const tags = [...new Set(current.cluster.slots.flatMap((slot) => slot.tags))];
  for (const field of ['allowTags', 'excludeTags'] as const) {
    const missing = after.placement[field].find(
      (tag) => !before.placement[field].includes(tag) && !tags.includes(tag),
    );
    if (missing !== undefined)
      throw new MortarError(
        'bad-input',
        `placement.${field}: ${noSuchTag(missing, tags)}\nTags are set in /etc/mortar/agent.toml of each server`,
      );
  }
}

/** Throws MortarError('not-found') if the server or volume in `subject` looks misspelt. */
export function refuseMisspeltSubject(
  request: Asked,
  current: Current,
  code: FindingCode,
  subject: string,
): void {
  const found = isStrict(request) ? unknownIn(current, subject) : null;
  if (found?.isCertain === true)
    throw new MortarError('not-found', `${code} cannot be muted: ${nothingCalled(found)}`);
}

/** Why there is no plan called `id`, with the most similar name. */
export function noSuchPlan({ state }: Current, id: string): string {
  return `unknown plan ${id}${didYouMean(id, [...state.plans.keys()])}`;
}

/** Subjects of findings that are neither servers nor volumes. */
const otherSubjects = ['cluster', 'coordinator', 'disks', 'mute', 'pool', 'proposals', 'servers'];

interface Unknown {
  readonly name: string;
  /** The name of the server with this alias, or the most similar name. Null if none is similar. */
  readonly meant: string | null;
  /** Whether `meant` is an alias or only differs by a typing mistake. */
  readonly isCertain: boolean;
}

/** Returns the name in the `subject` of a finding if no server, volume, share or finding has it, otherwise null. */
function unknownIn(current: Current, subject: string): Unknown | null {
  const { cluster, findings, state } = current;
  if (findings.some((finding) => finding.subject === subject)) return null;
  const [name = ''] = subject.split(/[:/]/);
  if (otherSubjects.includes(name) || isVolume(current, name)) return null;
  const volumes = cluster.volumes.map(({ volume }) => volume);
  const known = [...cluster.servers, ...volumes, ...state.shares].map((each) => each.name);
  const isKnown = known.some((each) => each === name);
  const owner = isKnown ? undefined : ownerOfAlias(state.declaration?.cluster, subject);
  if (owner !== undefined) return { name: subject, meant: owner, isCertain: true };
  const bricks = cluster.volumes.flatMap((volume) => bricksOf(volume).map(({ brick }) => brick));
  // Gluster may have another name for the server of a brick.
  if (isServer(current, name) || bricks.some(({ host }) => `${subject}:`.startsWith(`${host}:`)))
    return misspeltPlace(current, subject, bricks.map(brickSpec));
  if (isKnown) return null;
  const meant = nearest(name, known);
  return { name, meant, isCertain: meant !== null && misspeltFor(name, [meant]) !== null };
}

/** Returns the `subject` if it differs from a brick or slot by one or two letters. Other places on a server are not checked. */
function misspeltPlace({ cluster }: Current, subject: string, bricks: readonly string[]): Unknown | null {
  const places = [...bricks, ...cluster.slots.map(({ server, slot }) => `${server}:${slot.path}`)];
  if (!subject.includes(':/') || places.includes(subject)) return null;
  // Comparing a long text with thousands of places would block the coordinator for seconds.
  const near = places.filter((place) => Math.abs(place.length - subject.length) <= 2);
  const meant = near.find((place) => distance(subject, place) <= 2);
  return meant === undefined ? null : { name: subject, meant, isCertain: true };
}

function nothingCalled({ name, meant }: Unknown): string {
  return meant === null
    ? `no server, volume, share or finding is called ${name}`
    : `nothing is called ${name}; did you mean ${meant}?`;
}

function isVolume({ cluster, state }: Current, name: string): boolean {
  return cluster.volumes.some(({ volume }) => volume.name === name) || isDeclaredVolume(state, name);
}

function isServer({ cluster, state }: Current, name: string): boolean {
  return (
    cluster.servers.some((server) => server.name === name) ||
    (state.declaration !== null &&
      machinesOf(state.declaration.cluster).some((machine) => machine.name === name))
  );
}
