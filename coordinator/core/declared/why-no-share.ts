// Why a volume cannot get a new share, whatever its name and size.
import { describeSecondQuota, servesOneQuota } from '../../../shared/model/quota-daemon.ts';
import type { Share } from '../../../shared/model/share.ts';
import { hasQuota } from '../../../shared/model/volume.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import { declaredOptions } from '../cluster/declared-options.ts';
import { sharesIn } from '../cluster/share-use.ts';
import type { State } from '../cluster/state.ts';
import { isDeclaredVolume } from '../cluster/unknown-names.ts';
import { whyUnsupported } from '../gates/unsupported-volume.ts';
import { allowOption } from '../membership/allow-list.ts';
import { poolOf } from '../membership/pool.ts';
import { whyUnsafeForObjects } from '../membership/whole-volume.ts';

/** One sentence, or null if it can. `real` is undefined while the volume is only declared. */
export function whyNoShare(
  state: State,
  cluster: Cluster,
  real: ClusterVolume | undefined,
  { volume, keys }: Share,
): string | null {
  const unfit =
    real && (whyUnsupported(real.volume) ?? whyNotStarted(state, real) ?? whyNoQuota(state, cluster, real));
  return unfit ?? (keys === undefined ? null : whyExposed(state, real, volume));
}

function whyNotStarted(state: State, { volume: { name, status } }: ClusterVolume): string | null {
  if (status === 'started' || isDeclaredVolume(state, name)) return null;
  return `${name} is not started (it is ${status}); to start it: gluster volume start ${name}`;
}

/** A stopped volume can be started at any time, and a share that is not set up yet will turn on its quota. */
function whyNoQuota({ shares }: State, cluster: Cluster, real: ClusterVolume): string | null {
  const { volume } = real;
  if (hasQuota(volume)) return null;
  const other = poolOf(cluster, real)
    .flatMap(({ server }) => server?.gluster ?? [])
    .find(({ version }) => servesOneQuota(version))
    ?.volumes.find(
      (each) => each.id !== volume.id && (hasQuota(each) || sharesIn(shares, each.name).length > 0),
    );
  return other === undefined ? null : describeSecondQuota(volume.name, other.name);
}

/** Why a share of the volume cannot have objects, given who may mount the whole volume as declared, or else now; null if it can. */
function whyExposed(
  { declaration }: State,
  real: ClusterVolume | undefined,
  name: Share['volume'],
): string | null {
  const declared = declaration?.cluster.volumes.find((volume) => volume.name === name);
  const options = declaration && declared ? declaredOptions(declaration.cluster, declared) : [];
  const value = options.find(({ option }) => option === allowOption)?.value;
  const servers = declaration?.cluster.servers ?? [];
  return whyUnsafeForObjects(name, value ?? real?.volume.options[allowOption], servers);
}
