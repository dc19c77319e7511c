// The rule of the step that gives a share its directory and its limit, or removes them. All bricks must be up, because the directory and its
// limit are stored on each of them.
import { volumeById } from '../../cluster/cluster.ts';
import { shareUseOf } from '../../cluster/space/share-use.ts';
import type { VolumeGateName } from '../../gates/volume-gates.ts';
import { poolServers, type StepRule, unknown, whyVolumeClosed } from '../step-rule.ts';

/** Directories may be created and limited while files move. A full share can leave heals that end only when it is larger. */
export const gatesWithoutShares = [
  'no-task-running',
  'no-removal-open',
  'heals-done',
] as const satisfies readonly VolumeGateName[];

export const setShareRule: StepRule<'set-share'> = {
  outcomeDone: 'finishes',
  isWholeAtAnyTime: true,
  observe(step, cluster) {
    const volume = volumeById(cluster, step.volumeId);
    const use = volume === undefined ? null : shareUseOf(volume, step.share);
    if (use === null) return unknown(`no data about the shares of ${step.volume}`);
    // Without a limit, the reports do not show whether a directory is there.
    const isShown = step.sizeBytes !== null && use.limitBytes === step.sizeBytes;
    return isShown ? { kind: 'shown', note: null } : { kind: 'absent' };
  },
  witnesses: poolServers,
  whyNotYet: (step, cluster) => whyVolumeClosed(step, cluster, gatesWithoutShares),
};
