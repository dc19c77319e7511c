// Mortar turns this option off while clients switch to other bricks, unless it is off already.

export const lazyOpenOption = 'performance.lazy-open';

/** GlusterFS ignores the case but stores it. So the option itself shows who has set it. */
export const ownLazyOpenValue = 'Disable';
