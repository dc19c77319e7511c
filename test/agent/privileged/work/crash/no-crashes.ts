// For tests whose steps concern no crash.
import type { VerbEdges } from '../../../../../agent/privileged/orders/table.ts';

const nothing = async (): Promise<void> => undefined;

export const noCrashes: Pick<VerbEdges, 'crashes' | 'markings'> = {
  crashes: { of: () => undefined, withCrashes: async (bricks) => bricks, change: nothing },
  markings: { allow: nothing, withMarkings: (look) => look() },
};
