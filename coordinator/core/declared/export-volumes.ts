// Exports the existing volumes as declarations: their type, their number of subvolumes and the options that were set. Declared volumes keep
// their own words for what is true, and what Mortar is about to make true.

import { sortedByText } from '../../../shared/lib/compare-text.ts';
import {
  type DeclaredVolume,
  mostSubvolumes,
  sizeOf,
  typeOf,
} from '../../../shared/model/declared/declared-volumes.ts';
import { longestNewName } from '../../../shared/model/names.ts';
import { lazyOpenOption, ownLazyOpenValue } from '../../../shared/model/volume/lazy-open.ts';
import { optionsOfGluster, whyNeverSet } from '../../../shared/model/volume/unsettable-options.ts';
import {
  isSameValue,
  isVolumeOption,
  longestOptionValue,
  whyNoValue,
} from '../../../shared/model/volume/volume-options.ts';
import { describeVolumeType, parseVolumeType } from '../../../shared/model/volume/volume-type.ts';
import { allowOption } from '../clients/allow-list.ts';
import { withNamedClients } from '../clients/describe-access.ts';
import { type AccessSituation, declaredIn, isListCurrent, isOpenOnPurpose } from '../clients/kept-access.ts';
import { withoutShareAccess } from '../clients/share-access.ts';
import { type Cluster, type ClusterVolume, volumesNamed } from '../cluster/cluster.ts';
import { reserveOption } from '../cluster/space/root-reserve.ts';
import { whyUnsupported } from '../gates/unsupported-volume.ts';
import { withoutSuspension } from '../redundancy/health-check.ts';

/** Options that plans adjust unless they are declared. A renewed export must not pin them. */
const optionsOfPlans: ReadonlySet<string> = new Set([
  allowOption,
  reserveOption,
  'cluster.min-free-disk',
  'cluster.rebal-throttle',
]);

/** The declared and the other volumes of `cluster`, sorted by name, and a sentence for each that is left out. */
export function exportVolumes(
  state: AccessSituation['state'],
  cluster: Cluster,
): { volumes: DeclaredVolume[]; omissions: string[] } {
  const { volumes: known, configuration } = declaredIn(state);
  const names = new Set<string>(known.map(({ name }) => name));
  const volumes = known.map((declared) => {
    const [real] = volumesNamed(cluster, declared.name);
    return real === undefined || whyNotDeclared(real, cluster) !== null
      ? declared
      : asItIs(declared, real, configuration.drift === 'repair');
  });
  const omissions: string[] = [];
  for (const real of cluster.volumes) {
    const { name } = real.volume;
    if (names.has(name)) continue;
    const why = whyNotDeclared(real, cluster);
    if (why === null) volumes.push(withAccess(declarationOf(real), { state, cluster, volume: real }));
    else omissions.push(`the volume ${name} is left out: ${why}`);
  }
  return { volumes: sortedByText(volumes, ({ name }) => name), omissions };
}

function whyNotDeclared({ volume, subvolumes }: ClusterVolume, cluster: Cluster): string | null {
  const { name } = volume;
  if (name.length > longestNewName) return `a declaration takes names of up to ${longestNewName} characters`;
  if (volumesNamed(cluster, name).length > 1) return 'two pools have one';
  const type = parseVolumeType(describeVolumeType(volume));
  const why = whyUnsupported(volume) ?? (typeof type === 'string' ? type : null);
  return why ?? (subvolumes.length === 0 ? 'it is not known which of its bricks belong together' : null);
}

/** Its clients stay as declared. With `isRepaired`, so do the values of its declared options. */
function asItIs(declared: DeclaredVolume, real: ClusterVolume, isRepaired: boolean): DeclaredVolume {
  const { stopped, options, ...volume } = withPresentSize(withPresentType(declared, real), real);
  const { status, options: present } = real.volume;
  const found = Object.entries(declarationOf(real).options).filter(([option]) => !optionsOfPlans.has(option));
  const kept = Object.entries(options).filter(
    ([option, value]) =>
      isRepaired || option === allowOption || isSameValue(option, present[option] ?? '', value),
  );
  return {
    ...volume,
    ...((status === 'stopped' || (status === 'created' && stopped)) && { stopped: true }),
    options: Object.fromEntries([...found, ...kept]),
  };
}

export function withPresentType(declared: DeclaredVolume, { volume }: ClusterVolume): DeclaredVolume {
  const [wanted, type] = [typeOf(declared), describeVolumeType(volume)];
  if (describeVolumeType(wanted) === type) return declared;
  return { ...declared, type: wanted.isSharded ? `${type} sharded` : type };
}

/** `declared` with the subvolumes of the volume, and without a size that it does not have. */
export function withPresentSize(
  declared: DeclaredVolume,
  { subvolumes, space }: ClusterVolume,
): DeclaredVolume {
  const { size: _, ...unsized } = declared;
  const isSmaller = space !== null && space.sizeBytes < (sizeOf(declared) ?? 0);
  return { ...(isSmaller ? unsized : declared), subvolumes: Math.min(subvolumes.length, mostSubvolumes) };
}

/** A list that Mortar keeps current is exported without its own hosts. A volume that was opened by hand is not declared as open. */
function withAccess(declared: DeclaredVolume, situation: AccessSituation): DeclaredVolume {
  if (!isListCurrent(situation)) return declared;
  const { allow, ...exported } = withNamedClients(declared, situation);
  const isWanted = !allow?.includes('*') || isOpenOnPurpose(situation.volume.volume.options);
  return { ...exported, ...(allow && isWanted && { allow }) };
}

function declarationOf({ volume, subvolumes }: ClusterVolume): DeclaredVolume {
  const options = Object.entries(withoutSuspension(volume))
    // Shares are declared on their own.
    .map(([option, value]) => [option, option === allowOption ? withoutShareAccess(value) : value] as const)
    .filter(
      ([option, value]) =>
        !optionsOfGluster.has(option) &&
        !(option === lazyOpenOption && value === ownLazyOpenValue) &&
        isVolumeOption(option) &&
        value.length <= longestOptionValue &&
        (whyNoValue(value) ?? whyNeverSet(volume.name, option, value)) === null,
    );
  return {
    name: volume.name,
    type: describeVolumeType(volume),
    tags: [],
    ...(volume.status === 'stopped' && { stopped: true }),
    subvolumes: Math.min(subvolumes.length, mostSubvolumes),
    options: Object.fromEntries(sortedByText(options, ([option]) => option)),
  };
}
