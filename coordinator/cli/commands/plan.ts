// `mortar plan show|approve|pause|resume|cancel|wait ID`: shows a plan or changes its state. Without one of these words, it is `mortar plans`.
import type { Command } from 'commander';
import type { PlanSummary } from '../../api/views/plan-view.ts';
import { apiCommand, runOf } from '../api-command.ts';
import { followPlan } from '../follow-plan.ts';
import type { Terminal } from '../terminal.ts';
import { watchable } from '../watch.ts';
import { addPlanList, planLine, showPlan } from './plans.ts';

const changes = [
  ['pause', 'Pause a plan; steps in progress are completed'],
  ['resume', 'Resume a paused plan'],
  ['cancel', 'Cancel a proposed or running plan'],
] as const;

export function addPlanCommand(program: Command, terminal: Terminal): void {
  const plan = program.command('plan').description('Show, approve, pause, resume or cancel a plan');
  addPlanList(plan, 'list [plan]', terminal);

  watchable(apiCommand(plan, 'show <plan>', 'Show the steps and events of a plan'), terminal, showPlan);

  withWait(apiCommand(plan, 'approve <plan>', 'Approve a plan'))
    .option('--hash <hash>', 'Approve only if the plan has this hash')
    .action(async (id: string, options: { hash?: string }, command: Command) => {
      const { client } = await runOf(command, terminal);
      const hash = options.hash ?? (await client.get<PlanSummary>(pathOf(id))).hash;
      await change(command, terminal, id, 'approve', { hash });
    });

  for (const [verb, summary] of changes) {
    withWait(apiCommand(plan, `${verb} <plan>`, summary)).action(async (id: string, _, command: Command) =>
      change(command, terminal, id, verb, {}),
    );
  }

  apiCommand(plan, 'wait <plan>', 'Wait until a plan has ended; exit with 2 unless it succeeded').action(
    async (id: string, _, command: Command) => followPlan(await runOf(command, terminal), id),
  );
}

function withWait(command: Command): Command {
  return command.option('--wait', 'Wait until the plan has ended; exit with 2 unless it succeeded');
}

async function change(
  command: Command,
  terminal: Terminal,
  id: string,
  verb: string,
  body: object,
): Promise<void> {
  const run = await runOf(command, terminal);
  const plan = await run.client.send<PlanSummary>('POST', `${pathOf(id)}/${verb}`, body);
  if (command.opts<{ wait?: true }>().wait === true) await followPlan(run, plan.id);
  else run.show(plan, planLine);
}

function pathOf(id: string): string {
  return `/v1/plans/${encodeURIComponent(id)}`;
}
