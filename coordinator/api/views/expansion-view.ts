// The expansions of a volume as the API returns them, PURE.
import { type Static, Type } from 'typebox';
import { PlanId } from '../../../shared/model/names.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { ClusterVolume } from '../../core/cluster/cluster.ts';
import { plansFor } from '../../core/cluster/plan-index.ts';
import type { State } from '../../core/cluster/state.ts';
import {
  describeExpansion,
  type Expansion,
  expansionsOf,
  whereNewFilesGo,
} from '../../core/growth/expansions.ts';

/** A chart cannot mark more. */
const mostExpansions = 100;

export const ExpansionView = Type.Object({
  /** When the space was added. */
  at: Type.Integer(),
  plan: PlanId,
  /** The usable size of all subvolumes, as planned. A quota does not count. */
  sizeBytesBefore: Type.Number(),
  sizeBytesAfter: Type.Number(),
  usedBytesBefore: Type.Number(),
});
export type ExpansionView = Static<typeof ExpansionView>;

/** The sentence also says where new files go now. */
export const LastExpansionView = Type.Object({ ...ExpansionView.properties, sentence: Type.String() });
export type LastExpansionView = Static<typeof LastExpansionView>;

/** Returns the newest expansions, oldest first. */
export function viewExpansions(state: State, { volume }: ClusterVolume): ExpansionView[] {
  return expansionsOf(state, volume).slice(-mostExpansions).map(viewExpansion);
}

/** Null if no stored plan has expanded the volume since it last shrank. */
export function viewLastExpansion(state: State, cluster: ClusterVolume): LastExpansionView | null {
  const last = expansionsOf(state, cluster.volume).at(-1);
  const shrankLater = ({ plan: { before, after }, status, endedAt }: PlanRecord): boolean =>
    status === 'done' && after.sizeBytes < before.sizeBytes && (endedAt ?? 0) > (last?.at ?? 0);
  if (last === undefined || plansFor(state, cluster.volume).some(shrankLater)) return null;
  const sentence = `${describeExpansion(cluster.volume.name, last)}; ${whereNewFilesGo(state, cluster, last)}`;
  return { ...viewExpansion(last), sentence };
}

function viewExpansion({ at, record: { plan } }: Expansion): ExpansionView {
  const { sizeBytes, freeBytes } = plan.before;
  return {
    at,
    plan: plan.id,
    sizeBytesBefore: sizeBytes,
    sizeBytesAfter: plan.after.sizeBytes,
    usedBytesBefore: sizeBytes - freeBytes,
  };
}
