// Asks before a change cuts off clients. A script cannot answer, so its command is the consent, and the risks are printed with the result.
import { MortarError } from '../../shared/lib/errors.ts';
import type { Risk } from '../../shared/model/plan/risk.ts';
import { renderRisks } from './render-risks.ts';
import type { Run } from './run.ts';

/** Older coordinators send no risks. */
interface Preview {
  readonly risks?: readonly Risk[];
  readonly hash: string;
}

export const yesHelp = 'Do not ask before connected clients are cut off';

/**
 * Returns the hash of the preview that the user has confirmed, now or with `--shown`; undefined if there was no question. Throws
 * MortarError('conflict') if the answer is no.
 */
export async function confirmRisks(
  { command, terminal }: Run,
  look: () => Promise<Preview | null>,
): Promise<string | undefined> {
  const { yes, shown } = command.opts<{ yes?: true; shown?: string }>();
  if (yes === true || shown !== undefined || terminal.ask === undefined) return shown;
  const preview = await look();
  if (!preview?.risks?.some(({ code }) => code === 'clients-cut-off' || code === 'clients-unknown'))
    return undefined;
  terminal.complain(renderRisks(preview.risks));
  if (/^y(es)?$/i.test((await terminal.ask('Continue? [y/N] ')).trim())) return preview.hash;
  throw new MortarError('conflict', 'not confirmed: nothing was changed');
}
