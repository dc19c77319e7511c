// For commands that act at once: creates their plan, approves it, and waits for its end.

import { present } from '../../../shared/lib/assert.ts';
import type { BodyOf, PlanningPath } from '../../api/contract.ts';
import type { PlanView, PreviewView } from '../../api/views/plan-view.ts';
import { confirmRisks } from '../confirm-risks.ts';
import { followPlan } from '../follow-plan.ts';
import type { MortarCommand } from '../mortar-command.ts';
import type { Run } from '../run.ts';
import { planPath } from './plans.ts';
import { renderPreview, requestPlan } from './preview.ts';

/** Returns the hash of the plan if the user has confirmed exactly that. Throws MortarError if the user refuses. */
export type Consent = (run: Run, preview: PreviewView) => Promise<string | undefined>;

const toRisks: Consent = (run, { plan }) => confirmRisks(run, async () => plan);

/** Only shows the preview of a dry run, and of an impossible change, which exits with 2. */
export async function carryOut<Path extends PlanningPath>(
  command: MortarCommand,
  path: Path,
  wanted: NoInfer<BodyOf<'POST', Path>>,
  consent = toRisks,
  renderResult?: (plan: PlanView) => string,
): Promise<void> {
  const run = await command.openRun();
  const preview = await requestPlan(run, path, wanted);
  const isPossible = preview.decision.kind === 'proposed';
  if (!isPossible) run.terminal.exitWith(2);
  if (!isPossible || command.opts<{ dryRun?: true }>().dryRun) return run.show(preview, renderPreview);
  const confirmed = await consent(run, preview);
  const { proposed } = await requestPlan(run, path, wanted, true);
  const { id, hash } = present(proposed, 'the created plan');
  await run.client.send('POST', `${planPath(id)}/approve`, { hash: confirmed ?? hash });
  await followPlan(run, id, { renderResult });
}
