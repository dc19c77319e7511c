// Compares a declared volume with the existing one of the same name. An existing volume is adopted: its options are set, and it is started
// if it never was. A smaller size and a manual stop are only reported, because a command ends them.
// What nothing can change is refused.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { counted } from '../../../shared/lib/counted.ts';
import { type DeclaredVolume, sizeOf, typeOf } from '../../../shared/model/declared/declared-volumes.ts';
import {
  ownHostsOption,
  whyNotAfterStart,
  whyNotWithoutQuota,
} from '../../../shared/model/volume/unsettable-options.ts';
import { hasQuota, isSharded } from '../../../shared/model/volume/volume.ts';
import { isSameValue } from '../../../shared/model/volume/volume-options.ts';
import { describeVolumeType } from '../../../shared/model/volume/volume-type.ts';
import { allowOption, isSameAllowList, readAllowList, withPeerNames } from '../clients/allow-list.ts';
import {
  type AccessSituation,
  accessOptions,
  declaredIn,
  isListCurrent,
  isListKept,
  isNamedAs,
  isOpenOnPurpose,
  namedIn,
} from '../clients/kept-access.ts';
import { withShareAccess } from '../clients/share-access.ts';
import { declaredClients, declaredOptions, type WantedOption } from '../cluster/declared-options.ts';
import { variantsOf } from '../cluster/volume-reports.ts';
import { hasShards, whyHarmful } from '../hazards/harmful-options.ts';
import { whyBrickVersionsDiffer } from '../hazards/mixed-versions.ts';
import { whyNoDirectoryMount } from '../hazards/shards-hidden.ts';

export interface VolumeDifferences {
  readonly options: readonly WantedOption[];
  /** Whether it was created but never started. */
  readonly needsStart: boolean;
  /** Differences that no plan of the declaration resolves, one sentence each. */
  readonly told: readonly string[];
  /** What cannot or must not be changed in this volume: an option, or its type if that is null. Such a declaration is refused. */
  readonly refused: readonly { readonly option: string | null; readonly sentence: string }[];
}

/** The differences between the existing volume and `declared`. */
export function compareVolume(situation: AccessSituation, declared: DeclaredVolume): VolumeDifferences {
  const { state, volume: real } = situation;
  const { volume, subvolumes, space } = real;
  const { name } = declared;
  const [type, size] = [typeOf(declared), sizeOf(declared)];
  const [is, wanted] = [describeVolumeType(volume), describeVolumeType(type)];
  const told: string[] = [];
  const otherType = `${name} is ${is}, and declared as ${wanted}`;
  const lacksCopy = volume.replicaCount === 2 && type.replicaCount === 3;
  if (lacksCopy) told.push(`${otherType}: mortar repair two-copies ${name}`);
  const sentence = `${otherType}: Mortar cannot make that change; write "${is}", or copy the files to a new volume`;
  const ofType = is === wanted || lacksCopy ? [] : [{ option: null, sentence }];
  if (size !== null && space !== null && space.sizeBytes < size) {
    told.push(
      `${name} has ${formatBytes(space.sizeBytes)}, and is declared with ${formatBytes(size)}: mortar volume grow ${name}`,
    );
  }
  if (subvolumes.length < (declared.subvolumes ?? 0)) {
    told.push(
      `${name} has ${counted(subvolumes.length, 'subvolume')}, and is declared with ${declared.subvolumes}: mortar volume grow ${name}`,
    );
  }
  if (volume.status === 'started' && declared.stopped)
    told.push(`${name} is started, and declared as stopped: mortar volume stop ${name}`);
  if (volume.status === 'stopped' && !declared.stopped) {
    const when = whyBrickVersionsDiffer(real) === null ? '' : ' once all its servers run GlusterFS 11';
    told.push(`${name} is stopped; to start it${when}: mortar volume start ${name}`);
  }
  const whole = declaredIn(state);
  // A creation can fail before it has set the list, and the volume must not be started without one.
  const isBare =
    volume.status === 'created' && !(allowOption in volume.options) && !isOpenOnPurpose(volume.options);
  const clients = declaredClients(whole, declared);
  const closing = isBare && clients === undefined ? accessOptions(situation, '') : [];
  const ofOptions = compareOptions(situation, declaredOptions(whole, declared), clients);
  return {
    ...ofOptions,
    options: [...closing, ...ofOptions.options],
    needsStart: volume.status === 'created' && !declared.stopped,
    told: [...told, ...ofOptions.told],
    refused: [...ofType, ...ofOptions.refused],
  };
}

/** The differences between the options of the volume and the `wanted` ones. `clients` is what an operator has named for auth.allow. */
export function compareOptions(
  situation: AccessSituation,
  wanted: readonly WantedOption[],
  clients: string | undefined,
): Omit<VolumeDifferences, 'needsStart'> {
  const { cluster, volume: real } = situation;
  const { volume } = real;
  const { name } = volume;
  const told: string[] = [];
  const variants = real.isConsistent === false ? variantsOf(cluster.servers, volume) : [volume];
  const differing = wanted
    .flatMap((each) => (each.option === allowOption ? optionsFor(situation, clients ?? each.value) : each))
    .filter(({ option, value }) =>
      variants.some(({ options }) => !isSameValue(option, options[option] ?? '', value)),
    );
  // Existing files, stored whole or in shards, cannot be read correctly after this option changes.
  const isShard = ({ option }: WantedOption): boolean =>
    option === 'features.shard' && (isSharded(volume) || !hasShards(real));
  const isEarly = ({ option }: WantedOption): boolean =>
    !hasQuota(volume) && whyNotWithoutQuota(name, option) !== null;
  told.push(...differing.filter(isEarly).flatMap(({ option }) => whyNotWithoutQuota(name, option) ?? []));
  const changes = Object.fromEntries(differing.map(({ option, value }) => [option, value]));
  const refused = differing.flatMap(({ option, value }): VolumeDifferences['refused'] => {
    if (isShard({ option, value })) {
      const sentence = `${option} of ${name} is ${volume.options[option] ?? 'not set'}, and declared as ${value}: it is not changed once there may be files`;
      return [{ option, sentence }];
    }
    if (option === allowOption) return refuseNewDirectory(situation, value);
    // An option is to blame if it does harm beside the others, or alone.
    const { [option]: _, ...others } = changes;
    const harm =
      whyHarmful(name, volume, changes) &&
      (whyHarmful(name, { ...volume, options: { ...volume.options, ...others } }, changes) ??
        whyHarmful(name, volume, { [option]: value }));
    const sentence = harm ?? (volume.status === 'created' ? null : whyNotAfterStart(name, option, value));
    return sentence === null ? [] : [{ option, sentence }];
  });
  // The record of own hosts changes only with the list.
  const isRefused = ({ option }: WantedOption): boolean =>
    refused.some((each) => each.option === (option === ownHostsOption ? allowOption : option));
  return {
    options: differing.filter((each) => !isEarly(each) && !isRefused(each)),
    told,
    refused,
  };
}

function refuseNewDirectory(
  { state, cluster, volume: { volume } }: AccessSituation,
  list: string,
): VolumeDifferences['refused'] {
  const present = readAllowList(volume.options[allowOption] ?? '');
  const added = [...readAllowList(list).keys()].find((each) => each !== '/' && !present.has(each));
  const why = added && whyNoDirectoryMount(state, cluster, volume.name);
  return why ? [{ option: allowOption, sentence: `cannot allow mounts of ${added}, because ${why}` }] : [];
}

/** Own hosts that come and go are no difference (repairs/access-repairs.ts). An exported value of a list that is not kept stays as it is. */
function optionsFor(situation: AccessSituation, clients: string): WantedOption[] {
  const { cluster, volume } = situation;
  const isUniform = volume.isConsistent !== false;
  if (isListKept(situation))
    return isUniform && isNamedAs(situation, clients) ? [] : accessOptions(situation, clients);
  const current = volume.volume.options[allowOption];
  const wanted = withShareAccess(clients, current);
  // The names of servers in an open list come and go too.
  if (
    isListCurrent(situation) &&
    isSameAllowList(namedIn(situation), namedIn(situation, { [allowOption]: clients }))
  )
    return [];
  // Without a value, all hosts may mount the volume.
  if (isUniform && isSameAllowList(wanted, current ?? '*')) return [];
  return [{ option: allowOption, value: withPeerNames(cluster, volume, wanted) }];
}
