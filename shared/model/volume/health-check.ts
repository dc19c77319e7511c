// Mortar suspends the health check of GlusterFS on full disks by a very long interval. The agent then probes the disks itself.

/** This many seconds are added to the interval, so that the value keeps the former one, and differs from what an operator would set. */
export const suspension = 1_000_000_000;

export function isSuspension(interval: number): boolean {
  return interval >= suspension && interval < 2 * suspension;
}
