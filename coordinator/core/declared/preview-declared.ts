// Previews the effects of a declaration before it is applied: each piece with its plan, as if the previous pieces were done. Applying the
// declaration approves exactly these plans, by hash.

import { canonicalJson } from '../../../shared/lib/canonical-json.ts';
import { sha256Hex } from '../../../shared/lib/hash.ts';
import type { Parts } from '../../../shared/lib/in-parts.ts';
import type { PlacedProblem } from '../../../shared/lib/json-pointer.ts';
import type { Declaration } from '../../../shared/model/declared/declared-cluster.ts';
import { slotsOf } from '../../../shared/model/declared/declared-disks.ts';
import type { Plan } from '../../../shared/model/plan/plan.ts';
import type { Step, StepOf } from '../../../shared/model/plan/step.ts';
import { hasFailed } from '../../../shared/model/report/section.ts';
import { allowOption } from '../clients/allow-list.ts';
import { describeNewAccess } from '../clients/describe-access.ts';
import { declaredIn } from '../clients/kept-access.ts';
import { withPresentAccess } from '../clients/share-access.ts';
import { type Cluster, serverNamed, volumeById } from '../cluster/cluster.ts';
import { slotAt } from '../cluster/cluster-index.ts';
import { declaredVolume } from '../cluster/declared-options.ts';
import type { State } from '../cluster/state.ts';
import { describeUnknownSlots } from '../goals/disks-to-prepare.ts';
import { previewIn } from '../goals/goal-rules.ts';
import { notOnePool, planFirstDisks } from '../goals/plan-first-disks.ts';
import { poolToForm } from '../goals/plan-pool.ts';
import { bytesOf, type NewDisk, withDisks, withProvided } from '../growth/disks-to-be.ts';
import { hashPlan } from '../plans/hash-plan.ts';
import { proposePlan } from '../plans/propose-plan.ts';
import { sharingNotes } from '../plans/sharing-notes.ts';
import { viewCluster } from '../view/view-cluster.ts';
import { declaredWork } from './declared-work.ts';
import type { DeclaredWork } from './piece-of-work.ts';
import { reserveRiskOf } from './reserve-consent.ts';

/** The maximum number of slots with a reason in one refusal; the slots API lists all problems. */
const mostSlots = 12;

export interface DeclaredPiece {
  readonly subject: string;
  readonly sentence: string;
  /** The plan that would run now; null if none would, or if it cannot be planned yet. */
  readonly plan: Plan | null;
  /** Why it does not begin at once. */
  readonly waitsFor: readonly string[];
  /** The disks that the provider creates for a new volume; left out if it needs none. */
  readonly disks?: readonly NewDisk[];
}

export interface DeclaredPreview {
  readonly pieces: readonly DeclaredPiece[];
  /** Why such a declaration is refused. */
  readonly problems: readonly PlacedProblem[];
  /** SHA-256 over the declaration, the plans and the new disks. */
  readonly hash: string;
}

/** The state and its view after the pieces so far. */
interface Outlook {
  readonly state: State;
  readonly cluster: Cluster;
  /** The first volume that needs new disks; null if none does. */
  readonly awaitsDisks: string | null;
}

/** The preview of the declaration in `state`, at `now` (ms since 1970). `only` limits it to these subjects. */
export function* previewDeclared(
  state: State,
  now: number,
  only?: readonly string[],
): Parts<DeclaredPreview> {
  const cluster = viewCluster(state, now);
  let outlook: Outlook = { state, cluster, awaitsDisks: null };
  const pieces: DeclaredPiece[] = [];
  const problems: PlacedProblem[] = [];
  for (const work of yield* declaredWork(state, cluster)) {
    if (only?.includes(work.subject) === false) continue;
    yield;
    problems.push(...work.obstacles);
    const found = pieceOf(outlook, work, problems);
    const { awaitsDisks } = outlook;
    // Bricks are placed only when the disks have appeared, with their real sizes.
    const isLater = awaitsDisks !== null && work.request?.kind === 'create-volume';
    const piece = isLater
      ? { ...found, plan: null, waitsFor: [`the disks of ${awaitsDisks} come first`] }
      : withEarlierAccess(found, pieces, cluster);
    pieces.push(withNewAccess(piece, work, state));
    const { disks } = piece;
    outlook =
      disks === undefined ? withPlan(outlook, piece.plan) : withFirstDisks(outlook, work.subject, disks);
  }
  const declared = state.declaration?.cluster ?? null;
  const hashes = pieces.map(({ subject, plan, disks = [] }) => [subject, plan?.hash ?? null, ...disks]);
  return { pieces, problems, hash: sha256Hex(canonicalJson({ declared, hashes })) };
}

/** The approvals that applying the previewed declaration gives. A plan for disks leaves the places of the volume's bricks open. */
export function consentsIn({ pieces }: DeclaredPreview): NonNullable<Declaration['consents']> {
  // The first consent of a subject counts, and a volume may be called "pool" too. Forming the pool needs no hash.
  const rank = ({ plan }: DeclaredPiece): number => Number(plan?.goal.kind === 'form-pool');
  const ordered = pieces.toSorted((a, b) => rank(a) - rank(b));
  return ordered.map(({ subject, plan, disks }) => {
    const hash = plan?.hash ?? null;
    if (plan !== null && reserveRiskOf(plan) !== undefined) return { subject, hash, raisesReserve: true };
    if (disks === undefined) return { subject, hash };
    return { subject, hash: null, disks: { bytes: bytesOf(disks), hash } };
  });
}

function withNewAccess(piece: DeclaredPiece, { request }: DeclaredWork, state: State): DeclaredPiece {
  const volume = request?.kind === 'create-volume' ? declaredVolume(state, request.volume) : undefined;
  return volume === undefined
    ? piece
    : { ...piece, sentence: `${piece.sentence}; ${describeNewAccess(declaredIn(state), volume)}` };
}

/** A plan for shares is written after the options of its volume are set, and keeps their list for the whole volume. */
function withEarlierAccess(
  piece: DeclaredPiece,
  earlier: readonly DeclaredPiece[],
  cluster: Cluster,
): DeclaredPiece {
  const { plan } = piece;
  const real = plan?.goal.kind === 'set-shares' ? volumeById(cluster, plan.goal.volumeId) : undefined;
  if (plan === null || real === undefined) return piece;
  const setsAllow = (step: Step): step is StepOf<'set-option'> =>
    step.kind === 'set-option' && step.option === allowOption && step.volumeId === real.volume.id;
  const own = earlier.filter(({ subject }) => subject === real.volume.name);
  const first = own.flatMap((each) => each.plan?.steps ?? []).find(setsAllow);
  if (first === undefined) return piece;
  const steps = plan.steps.map((step) =>
    setsAllow(step) ? { ...step, value: withPresentAccess(cluster, real, step.value, first.value) } : step,
  );
  return { ...piece, plan: { ...plan, steps, hash: hashPlan({ ...plan, steps }) } };
}

function withPlan(outlook: Outlook, plan: Plan | null): Outlook {
  const { state } = outlook;
  // Plans for shares come last and do not depend on each other. Each new map of plans is indexed again.
  if (plan === null || plan.goal.kind === 'set-shares' || state.plans.has(plan.id)) return outlook;
  return { ...outlook, state: { ...state, plans: new Map(state.plans).set(plan.id, proposePlan(plan)) } };
}

function withFirstDisks(
  { state, cluster, awaitsDisks }: Outlook,
  volume: string,
  disks: readonly NewDisk[],
): Outlook {
  return {
    state: withProvided(state, disks, cluster.now),
    cluster: withDisks(cluster, disks),
    awaitsDisks: awaitsDisks ?? volume,
  };
}

function pieceOf(
  { state, cluster }: Outlook,
  { request, subject, sentence }: DeclaredWork,
  problems: PlacedProblem[],
): DeclaredPiece {
  const found = request === null ? null : previewIn(state, cluster, request);
  if (found === null || 'notFound' in found) return { subject, sentence, plan: null, waitsFor: [] };
  const { decision, plan } = found;
  if (decision.kind === 'no-room') {
    const isSupplied = request?.kind === 'create-volume' && state.diskSupply !== undefined;
    const declared = isSupplied ? declaredVolume(state, request.volume) : undefined;
    const disks = declared && planFirstDisks(state, cluster, declared);
    if (disks?.kind === 'chosen') {
      return {
        subject,
        sentence: [sentence, ...disks.reasons].join('; '),
        plan: disks.plan,
        waitsFor: disks.plan === null ? [notOnePool] : [],
        disks: disks.steps,
      };
    }
    const noDisks = disks === undefined ? [] : [`no disk is created: ${disks.sentence}`];
    const why = [decision.sentence, ...noDisks];
    const awaited = whyRoomMayAppear(state, cluster);
    if (awaited.length > 0 || disks?.kind === 'waiting')
      return { subject, sentence, plan, waitsFor: [...why, ...awaited] };
    const because = decision.candidates
      .filter(({ verdict }) => verdict !== 'chosen')
      .map(({ server, slot, reason }) => `${server}:${slot}: ${reason}`);
    const rest = because.length > mostSlots ? [`and ${because.length - mostSlots} more slots`] : [];
    problems.push({
      pointer: pointerOf(state, subject),
      sentence: [...why, ...because.slice(0, mostSlots), ...rest].join('; '),
    });
  }
  return {
    subject,
    sentence: [sentence, ...sharingNotes(state, cluster, plan?.steps ?? [])].join('; '),
    plan,
    waitsFor: decision.kind === 'proposed' ? [] : decision.reasons,
  };
}

/** Why room may still appear: a server is offline, its glusterd does not respond, or a declared disk is not mounted yet. */
function whyRoomMayAppear(state: State, cluster: Cluster): string[] {
  // Before the pool is formed, bricks are placed as if every glusterd were running.
  const needsGlusterd = poolToForm(state, cluster).steps.length === 0;
  return (state.declaration?.cluster.servers ?? []).flatMap((server) => {
    const { name } = server;
    const known = serverNamed(cluster, name);
    if (known?.isFresh !== true) return [describeUnknownSlots(name)];
    if (needsGlusterd && hasFailed(known.state.report.sections.gluster))
      return [`no data from ${name} about its glusterd`];
    return slotsOf(server).flatMap(({ path, disk }) => {
      const found = slotAt(cluster, name, path)?.slot.disk;
      const isReady = disk === undefined || found?.state === 'mounted' || found?.state === 'refused';
      return isReady ? [] : [`the disk of ${name}:${path} is not ready yet`];
    });
  });
}

function pointerOf({ declaration }: State, name: string): string {
  const volumes = declaration?.cluster.volumes ?? [];
  const at = volumes.findIndex((volume) => volume.name === name);
  return `/volumes/${at}/${volumes[at]?.size === undefined ? 'subvolumes' : 'size'}`;
}
