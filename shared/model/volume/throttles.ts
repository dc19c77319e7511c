// The values of cluster.rebal-throttle: how many files each server moves at the same time.

export const throttles = ['lazy', 'normal', 'aggressive'] as const;
export type Throttle = (typeof throttles)[number];
