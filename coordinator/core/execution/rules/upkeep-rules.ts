// The rules of the steps of repairs that are one command for a running volume. Most are done by their outcome, because the repair itself
// waits for the reports that show its effect.
import type { UpkeepStep } from '../../../../shared/model/plan/upkeep-steps.ts';
import { targetSpec } from '../../../../shared/model/report/replication.ts';
import { serverNamed } from '../../cluster/cluster.ts';
import { sessionsOf } from '../../cluster/volume-sessions.ts';
import { listed } from '../../cluster/wording.ts';
import { whyNoForcedStart } from '../../gates/forced-start.ts';
import {
  changeByCommand,
  ownServer,
  poolServers,
  type StepRule,
  unknown,
  volumeOfStep,
  whyVolumeClosed,
} from '../step-rule.ts';
import { gatesWithoutSession } from './session-rules.ts';
import { gatesWithoutShares } from './set-share-rule.ts';

const byOutcome = {
  outcomeDone: 'finishes',
  isWholeAtAnyTime: true,
  observe: () => ({ kind: 'absent' }) as const,
  witnesses: ownServer,
} as const;

export const upkeepRules: { readonly [K in UpkeepStep['kind']]: StepRule<K> } = {
  'force-start': {
    ...byOutcome,
    whyNotYet(step, cluster) {
      const volume = volumeOfStep(step, cluster);
      if (volume === undefined || serverNamed(cluster, step.server)?.gluster == null)
        return `glusterd on ${step.server} does not report ${step.volume}`;
      return whyNoForcedStart(cluster, volume);
    },
  },

  // GlusterFS does the same every ten minutes.
  'request-heal': { ...byOutcome, whyNotYet: () => null },

  'set-quota': {
    ...byOutcome,
    whyNotYet: (step, cluster) => whyVolumeClosed(step, cluster, gatesWithoutShares),
  },

  'set-directory-quota': {
    ...byOutcome,
    whyNotYet: (step, cluster) => whyVolumeClosed(step, cluster, gatesWithoutShares),
  },

  // The start that follows a stop must see the session stopped.
  'change-session': {
    ...changeByCommand,
    observe(step, cluster) {
      const volume = volumeOfStep(step, cluster);
      const replica = volume && sessionsOf(volume).find(({ target }) => target === targetSpec(step.target));
      if (replica === undefined) return unknown(`no server knows the session of ${step.volume}`);
      if (replica.silent.length > 0)
        return unknown(`no recent data about the session from ${listed(replica.silent)}`);
      const isShown = step.change === 'stop' ? replica.isStopped : replica.state !== 'paused';
      return isShown ? { kind: 'shown', note: null } : { kind: 'absent' };
    },
    witnesses: poolServers,
    whyNotYet: (step, cluster) => whyVolumeClosed(step, cluster, gatesWithoutSession),
  },
};
