// The risks of steps that change which clients may mount a volume, and whether an operator has consented to them.

import { longestCutOff, mostCutOff } from '../../../../shared/model/declared/cut-off.ts';
import type { Goal } from '../../../../shared/model/plan/goal.ts';
import { type Risk, riskOf } from '../../../../shared/model/plan/risk.ts';
import type { Step, StepOf } from '../../../../shared/model/plan/step.ts';
import { filesOfShare, pathOfShare } from '../../../../shared/model/share/share.ts';
import { allowOption } from '../../clients/allow-list.ts';
import { describeHosts, otherHostsOf } from '../../clients/describe-access.ts';
import { type AccessSituation, optionsSetBy, setsAccess, withOptions } from '../../clients/kept-access.ts';
import { areClientsKnown, clientsOf, type LostClient, lostClients } from '../../clients/lost-clients.ts';
import {
  type Access,
  accessOf,
  entriesFor,
  isOpen,
  knownNames,
  rejectOption,
} from '../../clients/volume-access.ts';
import { type Cluster, type ClusterVolume, volumeById } from '../../cluster/cluster.ts';
import type { State } from '../../cluster/state.ts';
import { listed, listNames } from '../../cluster/wording.ts';

interface AccessChange {
  readonly volume: ClusterVolume;
  /** The access after each step. */
  readonly stages: readonly Access[];
  readonly lost: readonly LostClient[];
}

export function accessRisks(steps: readonly Step[], cluster: Cluster, state: State): Risk[] {
  return changesBy(steps, cluster, state).flatMap((change) => [
    ...risksOfOpenness({ state, cluster, volume: change.volume }, steps),
    ...change.lost.flatMap((client) => riskOf('clients-cut-off', describeLoss(change.volume, client))),
    ...riskOf('clients-unknown', warnOfUnknownClients(change)),
    ...riskOf('clients-unknown', warnOfUnknownDirectories(change, cluster)),
  ]);
}

/** The consent that a request for `steps` gives. */
export function cutOffBy(steps: readonly Step[], cluster: Cluster, state: State): string[] {
  return changesBy(steps, cluster, state)
    .flatMap(({ volume, lost }) =>
      lost.flatMap((client) => client.directories.map((each) => keyOf(volume, client, each))),
    )
    .slice(0, mostCutOff);
}

/** Why `steps` need a new consent; null if they do not. The deletion of a share includes the consent for all its clients. */
export function whyNotConsented(
  steps: readonly Step[],
  cluster: Cluster,
  state: State,
  goal?: Goal,
): string | null {
  const { declaration, shareChanges } = state;
  // Only hosts that are not connected leave the list this way. A name that is no longer resolved would seem to be that of any client.
  if (goal?.kind === 'repair' && goal.code === 'allow-list-behind') return null;
  const given =
    goal !== undefined && 'cutOff' in goal
      ? goal.cutOff
      : [...(declaration?.cutOff ?? []), ...(shareChanges?.cutOff ?? [])];
  for (const { volume, lost } of changesBy(steps, cluster, state)) {
    const consented = new Set(given);
    const deleted = (shareChanges?.deleted ?? [])
      .filter((share) => share.volume === volume.volume.name)
      .flatMap(({ name }) => [pathOfShare({ name }), filesOfShare({ name, keys: [] })]);
    // The repair of an open volume keeps all clients but those that may only be using a share.
    const others = lost.filter(
      (client) =>
        (goal?.kind !== 'repair' || client.isCertain) &&
        client.directories.some(
          (each) => !deleted.includes(each) && !consented.has(keyOf(volume, client, each)),
        ),
    );
    if (others.length > 0)
      return `this change would cut off ${listNames(others)} from ${volume.volume.name}, which no preview has shown`;
  }
  return null;
}

function keyOf({ volume }: ClusterVolume, { name }: LostClient, directory: string): string {
  return `${volume.name} ${name} ${directory}`.slice(0, longestCutOff);
}

function changesBy(steps: readonly Step[], cluster: Cluster, { declaration }: State): AccessChange[] {
  const byVolume = Map.groupBy(steps.filter(changesAccess), ({ volumeId }) => volumeId);
  if (byVolume.size === 0) return [];
  const known = knownNames(declaration?.cluster, cluster);
  return [...byVolume].flatMap(([id, own]) => {
    const volume = id === null ? undefined : volumeById(cluster, id);
    if (volume === undefined) return [];
    const options = { ...volume.volume.options };
    const stages = own.map(({ option, value }) => accessOf(Object.assign(options, { [option]: value })));
    return { volume, stages, lost: lostClients(cluster, volume, stages, known) };
  });
}

function changesAccess(step: Step): step is StepOf<'set-option'> {
  return step.kind === 'set-option' && (step.option === allowOption || step.option === rejectOption);
}

function describeLoss({ volume }: ClusterVolume, client: LostClient): string {
  const { name, addresses, mounts, directories, isCertain } = client;
  const who = addresses.includes(name) ? name : `${name} (${listed(addresses)})`;
  const what = listed(
    directories.map((each) => (each === '/' ? `the whole volume ${volume.name}` : `${volume.name}${each}`)),
  );
  if (mounts.length > 0)
    return `${who} is cut off from ${what}: unmount ${listed(mounts.map(({ at }) => at))} there first`;
  return isCertain
    ? `${who} is connected, and is cut off from ${what}: unmount it there first`
    : `${who} is connected, and is cut off if it has mounted ${what}: check its mounts first`;
}

function risksOfOpenness(before: AccessSituation, steps: readonly Step[]): Risk[] {
  const { volume } = before.volume;
  const after = withOptions(
    before,
    optionsSetBy(steps.filter((step) => setsAccess(step) && step.volumeId === volume.id)),
  );
  if (isOpen(volume) === isOpen(after.volume.volume)) return [];
  if (!isOpen(volume))
    return riskOf(
      'volume-opened',
      `any host that reaches the servers can then mount ${volume.name}, and read, change and delete all its files`,
    );
  return riskOf(
    'volume-closed',
    `${volume.name} is open to all hosts now. Afterwards, ${describeHosts(otherHostsOf(after))} may mount all of it. Any other client is refused, such as one that is switched off now; to admit it: mortar volume allow ${volume.name} ADDRESS`,
  );
}

function warnOfUnknownClients({ volume, stages }: AccessChange): string | null {
  const before = accessOf(volume.volume.options);
  return areClientsKnown(volume) || !stages.some((after) => isStricter(before, after))
    ? null
    : `no brick of ${volume.volume.name} reports all its clients: any client that is no longer allowed is cut off`;
}

function isStricter(before: Access, after: Access): boolean {
  return (
    [...before.allow.directories].some(([directory, entries]) => {
      const kept = entriesFor(after.allow, directory);
      return !kept.has('*') && !entries.isSubsetOf(kept);
    }) ||
    [...after.reject.directories].some(
      ([directory, entries]) => !entries.isSubsetOf(entriesFor(before.reject, directory)),
    )
  );
}

/** The first share of a volume closes all directories that auth.allow does not list. */
function warnOfUnknownDirectories({ volume, stages, lost }: AccessChange, cluster: Cluster): string | null {
  if (!accessOf(volume.volume.options).allow.isPlain || stages.every(({ allow }) => allow.isPlain))
    return null;
  const names = clientsOf(cluster, volume)
    .filter(({ name, mounts }) => mounts.length === 0 && !lost.some((client) => client.name === name))
    .map(({ name }) => name);
  return names.length === 0
    ? null
    : `mounts of single directories of ${volume.volume.name} end, except those of shares: check the mounts of ${listed(names, mostCutOff)} first`;
}
