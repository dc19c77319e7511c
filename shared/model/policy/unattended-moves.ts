// The warning about a policy that moves files without approval. The finding, the API, the command and the page all show these words.
import type { Policy } from './policy.ts';

type MoveSettings = Pick<Policy, 'mode' | 'balance' | 'rebalance'>;

export const riskOfMoves =
  'If a program changes a file in the last moment of its move, GlusterFS can lose that change. Mortar then names the file.';

/** The settings that move files, and the options of `mortar policy` that end it. */
export const waysToMove = {
  balance: { settings: 'balance.mode=auto', options: '--set balance.mode=plan' },
  expansion: { settings: 'rebalance=data', options: '--set rebalance=layout' },
  both: {
    settings: 'balance.mode=auto and rebalance=data',
    options: '--set balance.mode=plan --set rebalance=layout',
  },
} as const;

interface UnattendedMoves {
  readonly way: keyof typeof waysToMove;
  readonly sentence: string;
}

/** How `policy` moves files of `volume` without approval; null if it does not. A `volume` of null stands for the default policy. */
export function unattendedMoves(policy: MoveSettings, volume: string | null): UnattendedMoves | null {
  const way = wayOf(policy);
  if (way === null) return null;
  const subject = volume ?? 'volumes with the default policy';
  return { way, sentence: `files of ${subject} can be moved without approval (${waysToMove[way].settings})` };
}

function wayOf({ mode, balance, rebalance }: MoveSettings): UnattendedMoves['way'] | null {
  if (mode !== 'auto') return null;
  if (balance.mode === 'auto') return rebalance === 'data' ? 'both' : 'balance';
  return rebalance === 'data' ? 'expansion' : null;
}

/** The same as one text, with the risk and the command that ends it. */
export function warningOfMoves(policy: MoveSettings, volume: string | null): string | null {
  const moves = unattendedMoves(policy, volume);
  if (moves === null) return null;
  const command = volume === null ? 'mortar policy' : `mortar policy ${volume}`;
  return `${moves.sentence}. ${riskOfMoves} To require approval: ${command} ${waysToMove[moves.way].options}`;
}
