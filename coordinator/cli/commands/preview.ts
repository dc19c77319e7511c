// Shows the preview of a plan: the decision, the plan, then the slots considered. All goals share it.

import { Option } from 'commander';
import type { Plan } from '../../../shared/model/plan/plan.ts';
import type { Verdict } from '../../../shared/model/policy/decision.ts';
import { describeDecision, furtherReasons } from '../../../shared/model/volume/volume-words.ts';
import type { BodyOf, PlanningPath } from '../../api/contract.ts';
import type { PreviewView } from '../../api/views/plan-view.ts';
import { growthOf, hasSizes } from '../../columns/plans.ts';
import { describeSharing, ordinal } from '../../columns/wording.ts';
import { renderCandidates } from '../candidates.ts';
import { everydayHelp } from '../everyday-help.ts';
import { followPlan } from '../follow-plan.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { renderChoices, renderDetails } from '../render-guidance.ts';
import { renderRisks } from '../render-risks.ts';
import { renderStakes } from '../render-stakes.ts';
import type { Run } from '../run.ts';
import { printable } from '../table.ts';
import { renderBalance } from './balance.ts';

interface PlanOptions {
  readonly dryRun?: true;
  readonly wait?: true;
}

/** Adds a command that ends in `showPreview`. */
export function planCommand(parent: MortarCommand, usage: string, summary: string): MortarCommand {
  return withPlanOptions(parent.apiCommand(usage, summary));
}

export function withPlanOptions(command: MortarCommand): MortarCommand {
  return command
    .addHelpText('after', everydayHelp.plan)
    .option('--dry-run', 'Show the plan without creating it')
    .addOption(
      new Option(
        '--wait',
        'Wait until the plan is approved and has ended; exit with 2 unless it succeeded',
      ).conflicts('dryRun'),
    );
}

/**
 * Shows the preview of the plan that `path` makes of `wanted`, and creates the plan unless this is a dry run. If no plan is possible or an
 * obstacle prevents it, nothing is created and the command exits with 2.
 */
export async function showPreview<Path extends PlanningPath>(
  command: MortarCommand,
  path: Path,
  wanted: NoInfer<BodyOf<'POST', Path>>,
): Promise<void> {
  const { dryRun, wait } = command.opts<PlanOptions>();
  const run = await command.openRun(wait);
  let preview = await requestPlan(run, path, wanted);
  const isPossible = preview.plan !== null && preview.decision.kind === 'proposed';
  if (isPossible && dryRun !== true) {
    preview = await requestPlan(run, path, wanted, true);
  }
  run.show(preview, renderPreview);
  if (!isPossible) run.terminal.exitWith(2);
  else if (wait === true && preview.proposed !== null) await followPlan(run, preview.proposed.id);
}

/** Returns the preview of a plan. `propose` also creates the plan. */
export function requestPlan(
  { client }: Run,
  path: PlanningPath,
  wanted: BodyOf<'POST', PlanningPath>,
  propose?: true,
): Promise<PreviewView> {
  return client.send('POST', path, { ...wanted, propose });
}

/** Returns a decision with the reasons that its sentence does not name. */
export function renderDecision(decision: Omit<Verdict, 'volume'>, word?: string): string {
  return `${printable(describeDecision(decision, word))}\n${renderReasons(decision)}`;
}

function renderReasons(decision: Omit<Verdict, 'volume'>): string {
  return furtherReasons(decision)
    .map((reason) => `  - ${printable(reason)}\n`)
    .join('');
}

export function renderPreview(preview: PreviewView, width: number | null, isWide: boolean): string {
  return [renderProposal(preview, width, isWide), renderEnd(preview)]
    .filter((part) => part !== '')
    .join('\n');
}

/** The preview without what comes next. */
export function renderProposal(preview: PreviewView, width: number | null, isWide: boolean): string {
  const { decision, plan, proposed, guidance } = preview;
  const effect = plan === null ? '' : renderEffect(preview, plan, width, isWide);
  const reasons = renderReasons(decision);
  const parts = [
    // Obstacles come before a plan that cannot run, and the reasons for a plan after it.
    ...(decision.kind === 'proposed'
      ? [`${printable(decision.sentence)}\n`, effect, reasons && `Reasons:\n${reasons}`]
      : [renderDecision(decision), effect]),
    renderCandidates(decision.candidates, isWide),
    ...renderDetails(guidance?.details, width),
    proposed === null ? renderChoices(guidance?.choices) : '',
    renderStakes(plan?.stakes),
    renderRisks(plan?.risks, preview.caveats),
  ];
  return parts.filter((part) => part !== '').join('\n');
}

function renderEnd({ decision, plan, proposed }: PreviewView): string {
  if (proposed !== null)
    return `Created plan ${proposed.id}. To approve it:\n  mortar plan approve ${proposed.id} --hash ${proposed.hash}\n`;
  if (plan === null) return '';
  return decision.kind === 'proposed'
    ? 'Nothing was changed.\n'
    : 'Nothing was changed. This plan cannot run now.\n';
}

function renderEffect(
  { descriptions }: PreviewView,
  plan: Plan,
  width: number | null,
  isWide: boolean,
): string {
  const steps = descriptions.map((line, index) => `  ${ordinal(index)}. ${printable(line)}\n`).join('');
  const sizes = hasSizes(plan)
    ? ` ${growthOf(plan)}, ${plan.before.bricks} → ${plan.after.bricks} bricks`
    : '';
  return plan.balance === undefined
    ? `The plan:${sizes}\n${steps}${isWide ? `${describeSharing(plan)}\n` : ''}`
    : `${renderBalance(plan.balance, width)}\nThe plan:\n${steps}`;
}
