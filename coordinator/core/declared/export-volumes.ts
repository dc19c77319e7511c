// Exports the existing volumes as declarations. Declared volumes stay as declared. Others are exported with their type, their number of
// subvolumes and the options that were set manually.

import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { type DeclaredVolume, mostSubvolumes } from '../../../shared/model/declared/declared-volumes.ts';
import { longestNewName } from '../../../shared/model/names.ts';
import { lazyOpenOption, ownLazyOpenValue } from '../../../shared/model/volume/lazy-open.ts';
import { whyNeverSet } from '../../../shared/model/volume/unsettable-options.ts';
import {
  isVolumeOption,
  longestOptionValue,
  whyNoValue,
} from '../../../shared/model/volume/volume-options.ts';
import { describeVolumeType, parseVolumeType } from '../../../shared/model/volume/volume-type.ts';
import { allowOption } from '../clients/allow-list.ts';
import { withNamedClients } from '../clients/describe-access.ts';
import { type AccessSituation, declaredIn, isListKept, isOpenOnPurpose } from '../clients/kept-access.ts';
import { withoutShareAccess } from '../clients/share-access.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import { whyUnsupported } from '../gates/unsupported-volume.ts';
import { withoutSuspension } from '../redundancy/health-check.ts';

/** Options that Gluster itself sets when it creates a volume. */
const ownOptions: ReadonlySet<string> = new Set([
  'nfs.disable',
  'transport.address-family',
  'storage.fips-mode-rchecksum',
  'cluster.granular-entry-heal',
  'performance.client-io-threads',
]);

/** The declared and the other volumes of `cluster`, sorted by name, and a sentence for each that is left out. */
export function exportVolumes(
  state: AccessSituation['state'],
  cluster: Cluster,
): { volumes: DeclaredVolume[]; omissions: string[] } {
  const known = declaredIn(state).volumes;
  const names = new Set<string>(known.map(({ name }) => name));
  const volumes = [...known];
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

function whyNotDeclared({ volume, subvolumes }: ClusterVolume, { volumes }: Cluster): string | null {
  const { name } = volume;
  if (name.length > longestNewName) return `a declaration takes names of up to ${longestNewName} characters`;
  if (volumes.filter((other) => other.volume.name === name).length > 1) return 'two pools have one';
  const type = parseVolumeType(describeVolumeType(volume));
  const why = whyUnsupported(volume) ?? (typeof type === 'string' ? type : null);
  return why ?? (subvolumes.length === 0 ? 'it is not known which of its bricks belong together' : null);
}

/** A list that Mortar keeps is exported without its own hosts. A volume that was opened by hand is not declared as open. */
function withAccess(declared: DeclaredVolume, situation: AccessSituation): DeclaredVolume {
  if (!isListKept(situation)) return declared;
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
        !ownOptions.has(option) &&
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
