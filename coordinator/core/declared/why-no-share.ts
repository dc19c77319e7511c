// Why a volume cannot get a new share, whatever its name and size.

import type { Share } from '../../../shared/model/share/share.ts';
import { describeSecondQuota, servesOneQuota } from '../../../shared/model/volume/quota-daemon.ts';
import { hasQuota } from '../../../shared/model/volume/volume.ts';
import { allowOption } from '../clients/allow-list.ts';
import { whyUnsafeForObjects } from '../clients/whole-volume.ts';
import { type Cluster, type ClusterVolume, serverNamed } from '../cluster/cluster.ts';
import { declaredOptions } from '../cluster/declared-options.ts';
import type { State } from '../cluster/state.ts';
import { isDeclaredVolume } from '../cluster/unknown-names.ts';
import { whyUnsupported } from '../gates/unsupported-volume.ts';
import { poolOf } from '../pool/pool.ts';

/** One sentence, or null if it can. `real` is undefined while the volume is only declared. */
export function whyNoShare(
  state: State,
  cluster: Cluster,
  real: ClusterVolume | undefined,
  { volume, keys }: Pick<Share, 'volume' | 'keys'>,
): string | null {
  return (
    (real && (whyUnsupported(real.volume) ?? whyNotStarted(state, real))) ??
    whyQuotaUnsafe(state, cluster, real, volume) ??
    (keys === undefined ? null : whyExposed(state, real, volume))
  );
}

function whyNotStarted(state: State, { volume: { name, status } }: ClusterVolume): string | null {
  if (status === 'started' || isDeclaredVolume(state, name)) return null;
  return `${name} is not started (it is ${status}); to start it: mortar volume start ${name}`;
}

/** A stopped volume can be started at any time, and a share that is not set up yet will turn on its quota. */
function whyQuotaUnsafe(
  state: State,
  cluster: Cluster,
  real: ClusterVolume | undefined,
  name: Share['volume'],
): string | null {
  if (real && hasQuota(real.volume)) return null;
  const servers = real
    ? poolOf(cluster, real).map(({ server }) => server)
    : (state.declaration?.cluster.servers ?? []).map((server) => serverNamed(cluster, server.name));
  const gluster = servers
    .flatMap((server) => server?.gluster ?? [])
    .find(({ version }) => servesOneQuota(version));
  if (gluster === undefined) return null;
  const inPool = new Set(gluster.volumes.map((volume) => volume.name));
  const shared = state.shares
    .map(({ volume }) => volume)
    .filter(
      (volume) => inPool.has(volume) || (isDeclaredVolume(state, volume) && isDeclaredVolume(state, name)),
    );
  const limited = gluster.volumes.filter(hasQuota).map((volume) => volume.name);
  const other = [...limited, ...shared].find((each) => each !== name);
  return other === undefined ? null : describeSecondQuota(name, other);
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
  // A new volume admits only the servers.
  return whyUnsafeForObjects(
    name,
    value ?? (real === undefined ? '' : real.volume.options[allowOption]),
    servers,
  );
}
