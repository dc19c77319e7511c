// The repair of heals that wait: it turns self-heal on if necessary, and starts an index heal. It never starts a full heal, which can
// overwrite good replicas.
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import { bricksOf } from '../../cluster/cluster.ts';
import { listBricks } from '../../cluster/wording.ts';
import { unhealed } from '../../gates/heal-backlog.ts';
import { bricksWithoutDaemon, healOption, isHealingOff } from '../../redundancy/heal-daemons.ts';
import { splitEntries } from '../../redundancy/heals/faulty-entries.ts';
import { draftOption } from './option-repairs.ts';
import type { Repair } from './repair.ts';
import { startStep } from './start-repairs.ts';
import { draftForVolume, proofInVolume, whyBricksUnseen } from './volume-parts.ts';

export const requestHeal: Repair = {
  summary: 'Start the pending heals',
  steps: ['set-option', 'force-start', 'request-heal'],
  passesPlans: true,
  draft: draftForVolume((context) => {
    const { volume, on } = context;
    if (splitEntries(volume).length > 0 && !isHealingOff(volume.volume))
      return { refusal: `no heal ends a split-brain. First run: mortar repair split-brain ${on.volume}` };
    const starts = bricksWithoutDaemon(volume).length > 0 ? [startStep(volume, on.server)] : [];
    const first = isHealingOff(volume.volume)
      ? draftOption(context, healOption(volume.volume), 'on')
      : { steps: starts };
    if ('refusal' in first) return first;
    const heal: Step = { kind: 'request-heal', ...on };
    // GlusterFS reports a failure while any brick is down.
    const down = whyBricksUnseen(bricksOf(volume));
    return { steps: [...first.steps, heal], obstacles: down === null ? [] : [down] };
  }),
  whyNotEnded: proofInVolume((volume) => {
    const left = volume.subvolumes.flatMap(({ bricks }) => unhealed(volume.volume.kind, bricks));
    return (
      whyBricksUnseen(bricksOf(volume)) ??
      (left.length === 0 ? null : `heals may be pending on ${listBricks(left)}`)
    );
  }),
  endsWithinMs: 60 * minuteMs,
};
