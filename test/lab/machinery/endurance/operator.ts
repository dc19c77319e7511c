// An operator who trusts Mortar, and uses only `mortar`: follows the actions of findings, and approves each plan that names no loss.
import type { ListedPlan, PreviewView } from '../../../../coordinator/api/views/plan-view.ts';
import type { ActionKind, FindingAction } from '../../../../shared/model/findings/action.ts';
import type { ListedFinding } from '../../../../shared/model/findings/finding.ts';
import { enlargeDisks } from './brick-disks.ts';
import { ask, type Cluster, listPlans } from './cluster.ts';
import type { VolumeRecord } from './files/volume-record.ts';
import type { Watch } from './watch-health.ts';

/** The actions that change something and need no knowledge. */
const followed: readonly ActionKind[] = [
  'repair',
  'replace-brick',
  'add-disks',
  'grow',
  'rebalance',
  'fix-layout',
  'resume-plan',
];
/** Only the operator knows that a vanished disk is dead. A repair saves the copies that lose, and must keep the right one. */
const harmless = ['disk-released', 'copies-discarded'];
/** The time until the operator reacts to a finding, or tries again. */
const reactionMs = 20_000;

export interface Operator {
  /** The server on whose brick a file of a volume was changed, as long as its copies differ. */
  readonly suspects: Map<string, string>;
  /** From then on, plans are approved even if they name a loss. */
  acceptLosses(): void;
  /** Rejects if the operator cannot go on. */
  readonly ended: Promise<void>;
}

export function startOperator(
  cluster: Cluster,
  records: ReadonlyMap<string, VolumeRecord>,
  watch: Watch,
  note: (line: string) => void,
  signal: AbortSignal,
): Operator {
  const suspects = new Map<string, string>();
  const dueAt = new Map<string, number>();
  const told = new Set<string>();
  /** The volumes whose next plan deletes names at the operator's request. */
  const discarding = new Set<string>();
  let acceptsLosses = false;

  function noteOnce(line: string): void {
    if (!told.has(line)) note(`operator: ${line}`);
    told.add(line);
  }

  async function type(words: readonly string[]): Promise<boolean> {
    const { code, stdout, stderr } = await cluster.mortar(words);
    const refusal = `${stderr}${stdout}`.split('\n', 1)[0];
    noteOnce(`mortar ${words.join(' ')}${code === 0 ? '' : ` is refused: ${refusal}`}`);
    return code === 0;
  }

  /** The options to try in turn, from the most cautious one. */
  function choose({ plan, guidance, decision }: PreviewView, subject: string): string[][] {
    const offersFor = (name: string) => guidance?.choices.find((each) => each.name === name)?.offers;
    const trusted = cluster.servers.map(({ name }) => name).filter((name) => name !== suspects.get(subject));
    const rules = suspects.has(subject) ? [] : ['newest', 'largest', 'majority'];
    const advised = suspects.has(subject) ? null : /--keep (\S+,\w+)/.exec(decision.sentence)?.slice(1);
    const keeps = offersFor('keep')
      ? [...(advised ? [advised] : []), [...rules, ...trusted], ['newest'], trusted.slice(0, 1)]
      : [];
    const choices = [
      ...(offersFor('device') ?? []).slice(0, 1).map((device) => ['--device', device]),
      ...keeps.map((keep) => ['--keep', keep.join()]),
    ];
    // The users know which names they have deleted, or failed to create.
    const unwanted = offersFor('discard')?.filter((path) => records.get(subject)?.isUnwanted(path.slice(1)));
    const discards = [...(unwanted ?? []), ...(unwanted && acceptsLosses ? ['/'] : [])];
    // A plan that only has to wait needs no choice.
    return [[], ...(plan === null ? choices : [])].map((choice) => [
      ...choice,
      ...discards.flatMap((path) => ['--discard', path]),
    ]);
  }

  async function follow(action: FindingAction): Promise<boolean> {
    const words = action.command.split(' ').slice(1);
    if (action.kind !== 'repair')
      return await type(action.kind === 'add-disks' ? [...words, '--yes'] : words);
    const preview = await ask<PreviewView>(cluster, [...words, '--dry-run']);
    const choices = preview === null ? [] : choose(preview, action.subject);
    // The most cautious one may have been refused only because Mortar was busy. So it is tried again once another one is possible.
    for (const [at, choice] of choices.entries()) {
      if (at > 0 && !(await ask<PreviewView>(cluster, [...words, ...choice, '--dry-run']))?.plan) continue;
      const isTyped = (each: readonly string[] = []) => type([...words, ...each]);
      if (!(await isTyped(choices[0])) && !(at > 0 && (await isTyped(choice)))) continue;
      if (choice.includes('--discard')) discarding.add(action.subject);
      return true;
    }
    return false;
  }

  async function enlarge(volume: string): Promise<void> {
    for (const server of cluster.servers)
      for (const device of await enlargeDisks(server, volume).catch(() => []))
        note(`operator: enlarges ${device} of ${server.name}`);
  }

  async function attend({ code, subject, sentence, actions = [] }: ListedFinding): Promise<void> {
    const key = `${code} ${subject}`;
    const isDue = Date.now() >= (dueAt.get(key) ?? Infinity);
    if (isDue || !dueAt.has(key)) dueAt.set(key, Date.now() + reactionMs);
    if (!isDue) return;
    // The remedy then asks for larger disks first.
    if (sentence.includes('its files cannot be moved')) await enlarge(subject);
    for (const action of actions) if (followed.includes(action.kind) && (await follow(action))) return;
  }

  async function decide({ id, hash, volume, stakes = [] }: ListedPlan): Promise<void> {
    const meant = [...harmless, ...(discarding.delete(volume ?? '') ? ['files-deleted'] : [])];
    const [loss] = stakes.flatMap(({ losses }) => losses).filter(({ code }) => !meant.includes(code));
    if (loss !== undefined) noteOnce(`${id} names a loss: ${loss.sentence}`);
    if (loss === undefined || acceptsLosses) await type(['plan', 'approve', id, '--hash', hash]);
  }

  async function work(): Promise<void> {
    while (!signal.aborted) {
      const health = await watch.next();
      if (health === null) continue;
      const open = health.findings.filter(
        ({ severity, isAutomatic, causedBy }) => severity !== 'info' && !isAutomatic && !causedBy,
      );
      const keys = new Set(open.map(({ code, subject }) => `${code} ${subject}`));
      for (const key of dueAt.keys()) if (!keys.has(key)) dueAt.delete(key);
      if (health.counts.plans.proposed > 0)
        for (const plan of await listPlans(cluster)) if (plan.status === 'proposed') await decide(plan);
      for (const finding of open) await attend(finding);
    }
  }

  return {
    suspects,
    acceptLosses() {
      acceptsLosses = true;
    },
    ended: work(),
  };
}
