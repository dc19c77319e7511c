// For tests whose steps concern no crash.
import type { StepEdges } from '../../../../agent/privileged/verbs/verb.ts';

const nothing = async (): Promise<void> => undefined;

export const noCrashes: Pick<StepEdges, 'crashes' | 'marker'> = {
  crashes: { of: () => undefined, withCrashes: async (bricks) => bricks, change: nothing },
  marker: { allow: nothing, withMarkings: (look) => look(), stop: nothing },
};
