// Who may mount a whole volume, in the words of operators.

import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import type { DeclaredVolume } from '../../../shared/model/declared/declared-volumes.ts';
import { mostAllowedClients, whyNoClient } from '../../../shared/model/volume/allowed-clients.ts';
import { isOptionOn } from '../../../shared/model/volume/volume.ts';
import { addressesByName, clientsWith, mountHostsOf } from '../cluster/declared-access.ts';
import { declaredClients, declaredVolume } from '../cluster/declared-options.ts';
import { listed } from '../cluster/wording.ts';
import { allowOption } from './allow-list.ts';
import { type AccessSituation, declaredIn, entriesOfPool, namedIn, rootOf } from './kept-access.ts';
import { admitsAll } from './volume-access.ts';

/** More would push the rest of a sentence off the screen. */
const mostNamed = 20;

/** The hosts besides the servers that may mount the volume; `*` for all. `typed` are words that an operator has used for some. */
export function otherHostsOf(situation: AccessSituation, typed: readonly string[] = []): string[] {
  const { state } = situation;
  const { name, options } = situation.volume.volume;
  if (admitsAll(options[allowOption])) return ['*'];
  const entries = rootOf(options[allowOption]).difference(entriesOfPool(situation));
  return clientsWith(entries, declaredIn(state), [...(declaredVolume(state, name)?.allow ?? []), ...typed]);
}

/** `only the servers and web1`, or `all hosts`. */
export function describeHosts(others: readonly string[]): string {
  return others.includes('*') ? 'all hosts' : `only ${listed(['the servers', ...others], mostNamed)}`;
}

/** Who may mount the whole volume. A brick with TLS admits every host whose certificate it accepts. */
export function describeAccess(situation: AccessSituation): string {
  const { volume } = situation.volume;
  return isOptionOn(volume, 'server.ssl', false)
    ? `hosts with a TLS certificate that the bricks accept may mount ${volume.name}`
    : `${describeHosts(otherHostsOf(situation))} may mount ${volume.name}`;
}

/** Who may mount a volume after its creation, and how to admit others. */
export function describeNewAccess(declared: DeclaredCluster, volume: DeclaredVolume): string {
  const clients = volume.allow ?? [...rootOf(declaredClients(declared, volume) ?? '')];
  const servers = new Set<string>(declared.servers.map(({ name }) => name));
  const named = new Set([...mountHostsOf(declared, volume.name), ...clients]).difference(servers);
  const others = admitsAll(declaredClients(declared, volume) ?? '') ? ['*'] : [...named];
  const more = others.includes('*')
    ? ''
    : `; to admit another host: mortar volume allow ${volume.name} ADDRESS`;
  return `${describeHosts(others)} may mount ${volume.name}${more}`;
}

/** `declared` with the clients that the volume has in `situation`. Only the option itself can have directories, or undeclared names. */
export function withNamedClients(
  declared: DeclaredVolume,
  situation: AccessSituation,
  typed: readonly string[] = [],
): DeclaredVolume {
  const {
    allow: before = [],
    options: { [allowOption]: _, ...options },
    ...rest
  } = declared;
  const named = namedIn(situation);
  const allow = clientsWith(rootOf(named), declaredIn(situation.state), [...before, ...typed]);
  const fits =
    !named.includes('(') &&
    allow.length <= mostAllowedClients &&
    whyNoClients(situation.state, allow) === null;
  return fits ? { ...rest, allow, options } : { ...rest, options: { ...options, [allowOption]: named } };
}

/** Why one of `clients` cannot be allowed, or null. */
export function whyNoClients(
  state: AccessSituation['state'],
  clients: readonly string[] = [],
): string | null {
  const names = new Set(addressesByName(declaredIn(state)).keys());
  return clients.flatMap((client) => whyNoClient(client, names) ?? [])[0] ?? null;
}
