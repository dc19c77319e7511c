// For tests whose steps concern no crash, and whose bricks have no stamps.
import type { VerbEdges } from '../../../../../agent/privileged/orders/table.ts';

const nothing = async (): Promise<void> => undefined;

export const noCrashes: Pick<VerbEdges, 'crashes' | 'mendings' | 'generations'> = {
  crashes: {
    marginMs: 0,
    of: () => undefined,
    withCrashes: async (bricks) => bricks,
    change: nothing,
    amend: nothing,
  },
  mendings: { start: nothing, requestHeal: nothing, withMendings: (bricks) => bricks },
  generations: { withFences: async (bricks) => bricks, renew: nothing },
};
