// Asks before a change with one of the risks below, such as clients that are cut off. A script cannot answer, so its command is the consent. It
// needs `--yes` for harm that its command does not name: clients that are cut off, and snapshots that a policy expires (the API refuses those).

import { MortarError } from '../../shared/lib/errors.ts';
import type { Risk, RiskCode } from '../../shared/model/plan/risk.ts';
import { unrequestedLosses } from '../../shared/model/plan/unrequested-losses.ts';
import type { PlanSummary } from '../api/views/plan-view.ts';
import type { Query } from './client.ts';
import { renderRisks } from './render-risks.ts';
import type { Run } from './run.ts';

interface Preview {
  readonly risks?: readonly Risk[];
  readonly hash: string;
}

/** Clients that are unknown may be connected. */
const clientRisks: readonly RiskCode[] = ['clients-cut-off', 'clients-unknown'];

const askedRisks: readonly RiskCode[] = [
  ...clientRisks,
  'volume-closed',
  'volume-opened',
  'reserve-raised',
  'snapshot-deleted',
  'snapshots-expired',
  'no-copies',
  'two-copies',
  'option-risky',
  'volume-stopped',
];

/** The query that confirms expired snapshots if `risks` name some. */
export function expiryQuery(risks: readonly Risk[] = []): Query {
  return risks.some(({ code }) => code === 'snapshots-expired') ? { expireSnapshots: 'true' } : {};
}

const notConfirmed = 'not confirmed: nothing was changed';

export const yesHelp = 'Do not ask; scripts need this to cut off connected clients';

/**
 * Returns the hash of the preview that the user has confirmed, now or with `--shown`; undefined if there was no question. Throws
 * MortarError('conflict') if the answer is no, or if a script would cut off clients.
 */
export async function confirmRisks(
  { command, terminal }: Run,
  look: () => Promise<Preview | null>,
  asked: readonly RiskCode[] = askedRisks,
): Promise<string | undefined> {
  const { yes, shown } = command.opts<{ yes?: true; shown?: string }>();
  if (yes === true || shown !== undefined) return shown;
  const isScript = terminal.ask === undefined;
  const needed = isScript ? asked.filter((code) => clientRisks.includes(code)) : asked;
  const preview = needed.length === 0 ? null : await look();
  if (!preview?.risks?.some(({ code }) => needed.includes(code))) return undefined;
  terminal.complain(renderRisks(preview.risks));
  if (isScript) throw new MortarError('conflict', `${notConfirmed}\nTo cut off these clients, add --yes`);
  if (await isConfirmed(terminal)) return preview.hash;
  throw new MortarError('conflict', notConfirmed);
}

/** Returns the hash for an approval that has named none. A loss that the request has not named needs a yes, or else that hash. */
export async function chooseLosses(
  { terminal }: Run,
  { id, hash, goal, status, stakes }: PlanSummary,
): Promise<string> {
  const losses = status === 'proposed' ? unrequestedLosses(goal, stakes) : [];
  if (losses.length === 0) return hash;
  terminal.complain(renderRisks(losses));
  if (await isConfirmed(terminal)) return hash;
  throw new MortarError(
    'conflict',
    `${notConfirmed}\nTo accept the loss: mortar plan approve ${id} --hash ${hash}`,
  );
}

/**
 * Asks before a disk is swapped. A script's command is the consent to format, and `--yes` also to release a disk that may be usable, whose
 * content stays. Any other loss needs an answer, or the hash.
 */
export async function confirmSwap(
  { command, terminal }: Run,
  { id, hash }: Pick<PlanSummary, 'id' | 'hash'>,
  stakes: PlanSummary['stakes'],
): Promise<void> {
  const { yes } = command.opts<{ yes?: true }>();
  const losses = unrequestedLosses('repair', stakes).filter(({ code }) => !yes || code !== 'disk-released');
  const needsAnswer = losses.length > 0 || (!yes && terminal.ask !== undefined);
  if (!needsAnswer || (await isConfirmed(terminal))) return;
  throw new MortarError(
    'conflict',
    `${notConfirmed}\nTo accept this plan and its risks: mortar plan approve ${id} --hash ${hash}`,
  );
}

/** Shows the risks of a policy, and returns the query with which it is saved. Throws MortarError('conflict') if the answer is no. */
export async function confirmPolicy(
  { command, terminal }: Run,
  look: () => Promise<Pick<Preview, 'risks'>>,
): Promise<Query> {
  const { yes } = command.opts<{ yes?: true }>();
  if (yes !== true && terminal.ask === undefined) return {};
  const { risks = [] } = await look();
  if (risks.length === 0) return {};
  terminal.complain(renderRisks(risks));
  if (yes !== true && !(await isConfirmed(terminal))) throw new MortarError('conflict', notConfirmed);
  return expiryQuery(risks);
}

async function isConfirmed(terminal: Run['terminal']): Promise<boolean> {
  return /^y(es)?$/i.test((await terminal.ask?.('Continue? [y/N] '))?.trim() ?? '');
}
