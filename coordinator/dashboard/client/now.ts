// The coordinator's time. All times in responses use its clock, and the browser's clock may be wrong.
import { createRedraws } from './redraws.ts';

let aheadMs = 0;

/** Sets the coordinator's time to `asOf` (ms since 1970) of a new response. */
export function takeTime(asOf: number): void {
  aheadMs = asOf - Date.now();
}

/** ms since 1970 on the coordinator's clock. */
export function coordinatorNow(): number {
  return Date.now() + aheadMs;
}

const seconds = createRedraws();
let isTicking = false;

/** Returns the same, and redraws the component every second. All components share one timer, because a list may have hundreds. */
export function useNow(): number {
  if (!isTicking) setInterval(() => seconds.redraw(), 1_000);
  isTicking = true;
  seconds.use();
  return coordinatorNow();
}
