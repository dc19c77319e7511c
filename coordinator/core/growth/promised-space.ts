// The space that is promised to shares: their clients may write it at any time. By default, all of it must be free.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { sizeOf } from '../../../shared/model/declared/declared-volumes.ts';
import type { Space } from '../../../shared/model/plan/plan.ts';
import { mostPromisedPercent, type Policy } from '../../../shared/model/policy/policy.ts';
import type { Share } from '../../../shared/model/share/share.ts';
import { type Cluster, type ClusterVolume, type Promises, volumeByName } from '../cluster/cluster.ts';
import { promisesAmong } from '../cluster/space/share-promises.ts';
import type { State } from '../cluster/state.ts';
import { listed } from '../cluster/wording.ts';
import { policyOf } from '../plans/policy-of.ts';

/** The shares that `promised` counts, and what they may take, as a part of a sentence. */
export function describePromised({ bytes, beside }: Promises): string {
  const others = beside.length === 0 ? '' : ` and those of ${listed(beside)} on the same filesystems`;
  return `its shares${others} may take ${formatBytes(bytes)} more`;
}

/** Whether `space` has room for what the shares of the volume may still write, as far as the policy wants it. */
export function coversShares(
  { promised }: Pick<ClusterVolume, 'promised'>,
  { freeBytes }: Pick<Space, 'freeBytes'>,
  { shares }: Pick<Policy, 'shares'>,
): boolean {
  return (promised?.bytes ?? 0) <= (freeBytes * shares.maxPercent) / 100;
}

/**
 * Why the volume cannot have these `shares`, in one sentence; null if it can, or while its space is unknown. A declared volume that does not
 * exist yet has its declared size.
 */
export function whyTooMuch(
  state: State,
  cluster: Cluster,
  name: Share['volume'],
  shares: readonly Share[],
): string | null {
  const policy = policyOf(state, name);
  const real = volumeByName(cluster, name);
  const freeBytes = real === undefined ? declaredSize(state, name) : (real.space?.freeBytes ?? null);
  const own = shares.filter(({ volume }) => volume === name);
  const promised =
    real === undefined
      ? { bytes: own.reduce((sum, { size }) => sum + size, 0), beside: [] }
      : promisesAmong(cluster.volumes, shares)(real);
  if (freeBytes === null || coversShares({ promised }, { freeBytes }, policy)) return null;
  const { maxPercent } = policy.shares;
  const most = maxPercent === 100 ? '' : `, of which shares.maxPercent allows ${maxPercent}%`;
  const neededPercent = 10 * Math.ceil((10 * promised.bytes) / Math.max(1, freeBytes));
  const overcommitment =
    neededPercent > mostPromisedPercent
      ? ''
      : `, or allow overcommitment: mortar policy ${name} --set shares.maxPercent=${neededPercent}`;
  const all = listed([name, ...promised.beside]);
  return `the shares of ${all} could then take ${formatBytes(promised.bytes)} more, but only ${formatBytes(freeBytes)} are free${most}. ${real === undefined ? 'Declare a larger volume' : `Expand the volume (mortar volume grow ${name})`}${overcommitment}`;
}

function declaredSize({ declaration }: State, name: Share['volume']): number | null {
  const declared = declaration?.cluster.volumes.find((volume) => volume.name === name);
  return declared === undefined ? null : sizeOf(declared);
}
