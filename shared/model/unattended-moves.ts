// The warning about a policy that moves files without approval. The finding, the API, the command and the page all show these words. In a
// file without schemas, so the command can load it quickly.
import type { Policy } from './policy.ts';

type MoveSettings = Pick<Policy, 'mode' | 'balance' | 'rebalance'>;

export const riskOfMoves =
  'While GlusterFS moves a file, it can repeat an append, lose writes after a chmod, or lose the file in a power failure.';

/** The settings that move files, each with the one that ends it. */
const ways = [
  {
    setting: 'balance.mode=auto',
    safe: 'balance.mode=plan',
    isSet: ({ balance }: MoveSettings) => balance.mode === 'auto',
  },
  {
    setting: 'rebalance=data',
    safe: 'rebalance=layout',
    isSet: ({ rebalance }: MoveSettings) => rebalance === 'data',
  },
] as const;

export interface UnattendedMoves {
  readonly sentence: string;
  /** The settings that end it, as `key=value`. */
  readonly safeSettings: readonly string[];
}

/** How `policy` moves files of `volume` without approval; null if it does not. A `volume` of null stands for the default policy. */
export function unattendedMoves(policy: MoveSettings, volume: string | null): UnattendedMoves | null {
  const found = policy.mode === 'auto' ? ways.filter(({ isSet }) => isSet(policy)) : [];
  if (found.length === 0) return null;
  const settings = found.map(({ setting }) => setting).join(' and ');
  return {
    sentence: `files of ${volume ?? 'volumes with the default policy'} can be moved without approval (${settings})`,
    safeSettings: found.map(({ safe }) => safe),
  };
}

/** The same as one text, with the risk and the command that ends it. */
export function warningOfMoves(policy: MoveSettings, volume: string | null): string | null {
  const moves = unattendedMoves(policy, volume);
  if (moves === null) return null;
  const options = moves.safeSettings.map((setting) => `--set ${setting}`);
  const command = ['mortar policy', ...(volume === null ? [] : [volume]), ...options].join(' ');
  return `${moves.sentence}. ${riskOfMoves} To require approval: ${command}`;
}
