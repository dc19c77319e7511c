// What a change of bricks waits for, so that it harms nothing that clients have: the work on the directories, and an operator's consent to
// what Mortar cannot prevent.

import type { Plan, PlanRecord, StepProgress } from '../../../shared/model/plan/plan.ts';
import type { Risk, RiskCode } from '../../../shared/model/plan/risk.ts';
import type { Step, StepOf } from '../../../shared/model/plan/step.ts';
import { type Cluster, volumeById } from '../cluster/cluster.ts';
import { directoryJobsOf } from '../cluster/directory-jobs.ts';
import { departuresOfStep } from '../gates/departures.ts';
import { whyReplacedFilesLost } from '../hazards/deleted-open-files.ts';
import { whyClientsUnheld } from '../hazards/directories-reset.ts';
import { whyLocksLost, whyLocksUnknown } from '../redundancy/endangered-locks.ts';
import { running, type StepObservation, type Transition } from './step-rule.ts';

type AddBrick = StepOf<'add-brick'>;

const toAccept = 'To accept that, cancel this plan and request a new one, which names this risk';

/** Returns `bricks`, which is what the reports show of the new bricks, or the work on the directories that precedes or follows them. */
export function withDirectoryJob(
  bricks: StepObservation,
  step: AddBrick,
  cluster: Cluster,
  { status }: StepProgress,
): StepObservation {
  const jobs = directoryJobsOf(cluster, step.volumeId);
  const active = jobs.filter((job) => job.status === 'running');
  const shown = active.find(({ server }) => server === step.server) ?? active[0];
  // An order without effect has its own outcome, and is repeated.
  const isBetweenOrders = bricks.kind === 'shown' || (bricks.kind === 'absent' && status !== 'ordered');
  if (shown !== undefined && isBetweenOrders) return running(`${shown.server} is ${shown.message ?? 'busy'}`);
  const notes = new Set(jobs.flatMap(({ message }) => message ?? []));
  return bricks.kind === 'shown' && notes.size > 0 ? { kind: 'shown', note: [...notes].join('; ') } : bricks;
}

/** Whether `risk` has appeared after `plan` was shown, and is one that its step then waits for. */
export function isUnseen({ code }: Risk, plan: Plan): boolean {
  return ['deleted-open-files', 'clients-unheld', 'locks-lost'].includes(code) && !names(plan, code);
}

/** Returns `step` with the harm that an operator has accepted. No policy accepts any. */
export function withConsent(step: AddBrick, { plan, approvedBy }: PlanRecord): AddBrick {
  const isAccepted = (code: RiskCode): boolean =>
    approvedBy !== 'policy' && approvedBy !== 'declaration' && names(plan, code);
  return {
    ...step,
    sparesOpenFiles: !isAccepted('deleted-open-files'),
    ...(isAccepted('clients-unheld') && { mayGoUnheld: true }),
  };
}

function names({ risks }: Plan, code: RiskCode): boolean {
  return risks.some((risk) => risk.code === code);
}

/** Why `step` waits for an operator, with the way out; null if it does not. */
export function whyConsentAwaited(
  { volumeId, sparesOpenFiles = true, mayGoUnheld }: AddBrick,
  cluster: Cluster,
): string | null {
  const volume = volumeById(cluster, volumeId);
  if (volume === undefined) return null;
  const why =
    (sparesOpenFiles ? whyReplacedFilesLost(volume) : null) ??
    (mayGoUnheld ? null : whyClientsUnheld({ cluster, volume }));
  return why && `${why}. ${toAccept}`;
}

/** The wait of a replacement or a restart for the locks of its subvolumes; null if it need not wait. */
export function awaitLocks(step: Step, plan: Plan | undefined, cluster: Cluster): Transition | null {
  const departures = plan && !names(plan, 'locks-lost') ? departuresOfStep(step, cluster) : [];
  const [unknown] = departures.flatMap((each) => whyLocksUnknown(each, cluster.now) ?? []);
  if (unknown !== undefined) return { kind: 'wait', message: `waiting: ${unknown}`, until: null };
  const [lost = null] = departures.flatMap((each) => whyLocksLost(each) ?? []);
  return lost === null
    ? null
    : { kind: 'watch', message: `waiting: ${lost}. Restart those programs. ${toAccept}` };
}
