// Asks before a change cuts off clients or deletes a snapshot. A script cannot answer, so its command is the consent.
import { MortarError } from '../../shared/lib/errors.ts';
import type { Risk, RiskCode } from '../../shared/model/plan/risk.ts';
import { renderRisks } from './render-risks.ts';
import type { Run } from './run.ts';

/** Older coordinators send no risks. */
interface Preview {
  readonly risks?: readonly Risk[];
  readonly hash: string;
}

const askedRisks: readonly RiskCode[] = ['clients-cut-off', 'clients-unknown', 'snapshot-deleted'];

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
  if (/^y(es)?$/i.test((await terminal.ask('Continue? [y/N] ')).trim())) return preview.hash;
  throw new MortarError('conflict', 'not confirmed: nothing was changed');
}
