// `mortar plan show|approve|pause|resume|cancel|wait ID`: shows a plan or changes its state. Without one of these words, it is `mortar plans`.

import type { BodyOf } from '../../api/contract.ts';
import { chooseLosses } from '../confirm-risks.ts';
import { fold } from '../fold.ts';
import { followPlan } from '../follow-plan.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { renderRisks } from '../render-risks.ts';
import type { Run } from '../run.ts';
import { addPlanList, planLine, planPath, showPlan } from './plans.ts';

const changes = [
  ['pause', 'Pause a plan: moves stop, other running steps are completed'],
  ['resume', 'Resume a paused plan'],
  ['cancel', 'Cancel a proposed or running plan'],
] as const;

export function addPlanCommand(program: MortarCommand): void {
  const plan = program.command('plan').description('Show, approve, pause, resume or cancel a plan');
  addPlanList(plan, 'list [plan]');

  plan.apiCommand('show <plan>', 'Show the steps and events of a plan').watchAction(showPlan);

  withWait(plan.apiCommand('approve <plan>', 'Approve a plan'))
    .option('--hash <hash>', 'Approve only if the plan has this hash')
    .apiAction(async (run, id: string, options: { hash?: string }) => {
      const proposal = await run.client.get(planPath(id));
      const hash = options.hash ?? (await chooseLosses(run, proposal));
      await change(run, id, 'approve', { hash }, proposal.caveats);
    });

  for (const [verb, summary] of changes) {
    withWait(plan.apiCommand(`${verb} <plan>`, summary)).apiAction((run, id: string) =>
      change(run, id, verb, {}),
    );
  }

  addWaitCommand(plan);
}

/** Adds `wait`, which is both `mortar plan wait` and `mortar wait`. */
export function addWaitCommand(parent: MortarCommand): void {
  parent
    .apiCommand('wait <plan>', 'Wait until a plan has ended; exit with 2 unless it succeeded')
    .apiAction(followPlan);
}

function withWait(command: MortarCommand): MortarCommand {
  return command.option('--wait', 'Wait until the plan has ended; exit with 2 unless it succeeded');
}

async function change(
  run: Run,
  id: string,
  verb: 'approve' | 'cancel' | 'pause' | 'resume',
  body: BodyOf<'POST', `/v1/plans/${string}/${typeof verb}`>,
  caveats: readonly string[] = [],
): Promise<void> {
  const plan = await run.client.send('POST', `${planPath(id)}/${verb}`, body);
  // Not on standard output, which programs read.
  if (verb === 'approve') run.terminal.complain(fold(renderRisks(plan.risks, caveats), run.terminal.width));
  if (run.command.opts<{ wait?: true }>().wait === true) await followPlan(run, plan.id);
  else run.show(plan, planLine);
}
