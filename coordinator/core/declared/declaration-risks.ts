// All harm that applying a declaration can do: clients that are cut off, disks that are formatted, snapshots that expire, and files that move without approval.

import { present } from '../../../shared/lib/assert.ts';
import { flatMapInParts, type Parts } from '../../../shared/lib/in-parts.ts';
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import { typeOf } from '../../../shared/model/declared/declared-volumes.ts';
import { type Risk, riskOf } from '../../../shared/model/plan/risk.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { warningOfMoves } from '../../../shared/model/policy/unattended-moves.ts';
import { expiryRisks } from '../chores/snapshot-retention.ts';
import { type Cluster, volumeByName } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { policyOf } from '../plans/policy-of.ts';
import { optionRisks, typeRisks } from '../plans/risks/choice-risks.ts';
import { findRisks } from '../plans/risks/find-risks.ts';
import { placesIn } from './compare-declarations.ts';
import { describeNewDisks, describeSpareDisks } from './disks-to-format.ts';
import { gatewayRisks } from './gateway-risks.ts';
import type { DeclaredPiece } from './preview-declared.ts';

/** `after` has the new declaration with its policies and shares, and `pieces` are its work. `cluster` is the view of `before`. */
export function* declarationRisks(
  before: State,
  after: State,
  cluster: Cluster,
  pieces: readonly DeclaredPiece[],
): Parts<Risk[]> {
  const declared = present(after.declaration, 'the declaration').cluster;
  const steps = plannedSteps(pieces);
  const planned = new Set(
    steps.flatMap((step) => (step.kind === 'format-disk' ? `${step.server}:${step.device}` : [])),
  );
  const placed = new Set(steps.flatMap((step) => (step.kind === 'create-volume' ? step.volume : [])));
  const unplaced = declared.volumes.filter(
    ({ name }) => !placed.has(name) && volumeByName(cluster, name) === undefined,
  );
  const settings = unplaced.flatMap(({ name: volume, options }) =>
    Object.entries(options).map(([option, value]) => ({ volume, option, value })),
  );
  const disks = [
    ...describeNewDisks(before.declaration?.cluster, declared, cluster, planned),
    ...describeSpareDisks(
      declared,
      cluster,
      unplaced.map(({ name }) => name),
    ),
  ];
  const byVolume = Map.groupBy(steps, (step) => ('volume' in step ? step.volume : null));
  const ofSteps = yield* flatMapInParts([...byVolume.values()], (own) => findRisks(own, cluster, after));
  return [
    ...gatewayRisks(before, after, cluster),
    ...new Map(ofSteps.map((risk) => [risk.sentence, risk])).values(),
    ...typeRisks(unplaced.map((volume) => ({ ...typeOf(volume), volume: volume.name }))),
    ...optionRisks(settings, cluster),
    ...disks.flatMap((sentence) => riskOf('disk-formatted', sentence)),
    ...expiryRisks(before, after, cluster),
    ...policyRisks(before, after, declared, cluster),
  ];
}

export function plannedSteps(pieces: readonly DeclaredPiece[]): Step[] {
  return pieces.flatMap(({ plan }) => plan?.steps ?? []);
}

/** No plan of a declaration moves files. But a policy can: one that the file changes, that a new volume gets, or that has waited for new slots. */
function policyRisks(before: State, after: State, declared: DeclaredCluster, cluster: Cluster): Risk[] {
  const roomIn = ({ servers }: Pick<DeclaredCluster, 'servers'>): Set<string> =>
    new Set([...servers.map(({ name }) => name), ...placesIn({ servers })]);
  const addsRoom = !roomIn(declared).isSubsetOf(roomIn(before.declaration?.cluster ?? { servers: [] }));
  const volumes = [
    ...declared.volumes.filter(
      ({ name }) => before.policies.get(name) !== after.policies.get(name) || !volumeByName(cluster, name),
    ),
    ...(addsRoom ? cluster.volumes.map(({ volume }) => volume) : []),
  ];
  return [...new Set(volumes.map(({ name }) => name))].flatMap((name) =>
    riskOf('moves-unattended', warningOfMoves(policyOf(after, name), name)),
  );
}
