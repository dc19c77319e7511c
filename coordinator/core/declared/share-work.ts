// What is left to do for shares, as pieces of work like those of the declaration, and what remains when it is done.

import { flatMapInParts, type Parts } from '../../../shared/lib/in-parts.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import type { DeletedShare, ShareIntents } from '../../../shared/model/share/share-intents.ts';
import { allowOption } from '../clients/allow-list.ts';
import { admitsAll } from '../clients/volume-access.ts';
import {
  type Cluster,
  type ClusterServer,
  volumeById,
  volumeByName,
  volumesNamed,
} from '../cluster/cluster.ts';
import { plansNaming } from '../cluster/plan-index.ts';
import { sharesIn, shareUseOf } from '../cluster/space/share-use.ts';
import type { State } from '../cluster/state.ts';
import { isDeclaredVolume } from '../cluster/unknown-names.ts';
import { hadTimeToReport, isAnyGlusterdOnline, whyVolumesUnknown } from '../cluster/unknown-volumes.ts';
import { shareSteps } from '../goals/set-shares-goal.ts';
import type { DeclaredWork } from './piece-of-work.ts';
import { whyMayExist } from './why-may-exist.ts';

export function shareWork(state: State, cluster: Cluster): Parts<DeclaredWork[]> {
  const volumes = new Set(state.shares.map(({ volume }) => volume));
  for (const { volume } of state.shareChanges?.deleted ?? []) volumes.add(volume);
  return flatMapInParts([...volumes].sort(), (volume): DeclaredWork[] => {
    const about = { subject: `${volume}/shares`, obstacles: [] };
    const [real, ...others] = volumesNamed(cluster, volume);
    const names = sharesIn(state.shares, volume).map(({ name }) => name);
    if (real === undefined || others.length > 0) {
      const what = `the shares of ${volume} (${names.join(', ')})`;
      const why =
        real === undefined
          ? whyNoVolume(state, cluster, volume)
          : 'cannot be created: there are several volumes with this name';
      return names.length === 0 ? [] : [{ ...about, request: null, sentence: `${what} ${why}` }];
    }
    const steps = shareSteps(state, cluster, real);
    const sentence = `changes to the shares of ${volume} are not applied yet`;
    return steps.length === 0 ? [] : [{ ...about, request: { kind: 'set-shares', volume }, sentence }];
  });
}

/**
 * The shares with what is known now: a share that has its limit may have files from then on, a deleted one may have left nothing, and files
 * whose deletion an operator cancelled are kept. Undefined if nothing has changed.
 */
export function settleShares(state: State, cluster: Cluster): ShareIntents | undefined {
  const { shares, shareChanges: changes } = state;
  if (changes === undefined) return undefined;
  const known = new Set(changes.adopted);
  const seen = shares.filter(({ name, volume }) => {
    const real = known.has(name) ? undefined : volumeByName(cluster, volume);
    return real !== undefined && (shareUseOf(real, name)?.limitBytes ?? null) !== null;
  });
  const deleted = changes.deleted
    .filter((share) => !hasEnded(share, state, cluster))
    .map((share) =>
      share.deletesFiles && isCancelled(share, state) ? { ...share, deletesFiles: false } : share,
    );
  const isSame =
    deleted.length === changes.deleted.length && deleted.every((share, at) => share === changes.deleted[at]);
  const closing = changes.closing?.filter(({ volume }) => mustClose(state, cluster, volume));
  if (seen.length === 0 && isSame && closing?.length === changes.closing?.length) return undefined;
  const names = new Set([...shares, ...deleted].map(({ name }) => name));
  const adopted = [...changes.adopted, ...seen.map(({ name }) => name)].filter((name) => names.has(name));
  return { shares: [...shares], changes: { ...changes, deleted, adopted, ...(closing && { closing }) } };
}

/** Whether the consent to close the volume is still needed. It must not outlast that, or it would undo later changes of its clients. */
function mustClose(state: State, cluster: Cluster, name: VolumeName): boolean {
  const isClosed = !admitsAll(volumeByName(cluster, name)?.volume.options[allowOption]);
  return !isClosed && sharesIn(state.shares, name).some(({ allow }) => allow.length > 0);
}

function whyNoVolume(state: State, cluster: Cluster, volume: VolumeName): string {
  const doubt = whyMayExist(state, cluster, volume);
  if (doubt !== null) return `cannot be checked: ${doubt}`;
  return isDeclaredVolume(state, volume)
    ? 'are created after the volume'
    : `have no volume: there is no ${volume}`;
}

/** Whether a plan has removed the rest of the share, or its volume is gone. */
function hasEnded(share: DeletedShare, state: State, cluster: Cluster): boolean {
  return isGone(share, state, cluster) || endingsOf(share, state).some(({ isDone }) => isDone);
}

/** A volume is also missing in the cluster while no glusterd of its pool responds or can read it, and after a start without cache.db. */
function isGone({ volume, volumeId }: DeletedShare, state: State, cluster: Cluster): boolean {
  const mayHaveIt = (server: ClusterServer): boolean =>
    whyVolumesUnknown(cluster, server) !== null ||
    (server.gluster === null && server.bricks.some((brick) => brick.volume === volume));
  return (
    (volumeId === undefined ? volumeByName(cluster, volume) : volumeById(cluster, volumeId)) === undefined &&
    hadTimeToReport(state, cluster.now) &&
    isAnyGlusterdOnline(cluster) &&
    !cluster.servers.some(mayHaveIt)
  );
}

function isCancelled(share: DeletedShare, state: State): boolean {
  return endingsOf(share, state).some(
    ({ record: { status, cancelledBy } }) => status === 'cancelled' && cancelledBy != null,
  );
}

/** The plans since the deletion that remove the rest of the share, and whether they have done so. */
function endingsOf({ name, volume, deletedAt }: DeletedShare, state: State) {
  return plansNaming(state, volume).flatMap((record) => {
    const { plan, steps } = record;
    const isEnding = (step: Step) =>
      step.kind === 'set-share' && step.share === name && step.volume === volume && step.sizeBytes === null;
    const at = plan.writtenAt < deletedAt ? -1 : plan.steps.findIndex(isEnding);
    return at === -1 ? [] : [{ record, isDone: steps[at]?.status === 'done' }];
  });
}
