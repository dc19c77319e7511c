// Asks before a change cuts off clients or deletes a snapshot. A script cannot answer, so its command is the consent. The exception is a
// policy that expires snapshots, which its command does not name: the API refuses that without `--yes`.
import { MortarError } from '../../shared/lib/errors.ts';
import type { Risk, RiskCode } from '../../shared/model/plan/risk.ts';
import { renderRisks } from './render-risks.ts';
import type { Run } from './run.ts';

/** Older coordinators send no risks. */
interface Preview {
  readonly risks?: readonly Risk[];
  readonly hash: string;
}

const askedRisks: readonly RiskCode[] = [
  'clients-cut-off',
  'clients-unknown',
  'snapshot-deleted',
  'snapshots-expired',
];

/** The query that confirms expired snapshots if `risks` name some. Older coordinators know neither. */
export function expiryQuery(risks: readonly Risk[] = []): string {
  return risks.some(({ code }) => code === 'snapshots-expired') ? '?expireSnapshots=true' : '';
}

export const yesHelp = 'Do not ask before connected clients are cut off';

/**
 * Returns the hash of the preview that the user has confirmed, now or with `--shown`; undefined if there was no question. Throws
 * MortarError('conflict') if the answer is no.
 */
export async function confirmRisks(
  { command, terminal }: Run,
  look: () => Promise<Preview | null>,
  asked: readonly RiskCode[] = askedRisks,
): Promise<string | undefined> {
  const { yes, shown } = command.opts<{ yes?: true; shown?: string }>();
  if (yes === true || shown !== undefined || terminal.ask === undefined) return shown;
  const preview = await look();
  if (!preview?.risks?.some(({ code }) => asked.includes(code))) return undefined;
  terminal.complain(renderRisks(preview.risks));
  requireYes(await terminal.ask(question));
  return preview.hash;
}

/** Shows the risks of a policy, and returns the query with which it is saved. Throws MortarError('conflict') if the answer is no. */
export async function confirmPolicy(
  { command, terminal }: Run,
  look: () => Promise<Pick<Preview, 'risks'>>,
): Promise<string> {
  const { yes } = command.opts<{ yes?: true }>();
  if (yes !== true && terminal.ask === undefined) return '';
  const { risks = [] } = await look();
  if (risks.length === 0) return '';
  terminal.complain(renderRisks(risks));
  if (yes !== true) requireYes(await terminal.ask?.(question));
  return expiryQuery(risks);
}

const question = 'Continue? [y/N] ';

function requireYes(answer = ''): void {
  if (!/^y(es)?$/i.test(answer.trim()))
    throw new MortarError('conflict', 'not confirmed: nothing was changed');
}
