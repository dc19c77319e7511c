// When operators are told that a certificate expires.

/** Whether it ends within `noticeMs`. Short-lived certificates are renewed later, so they count only in their last quarter. Times are in ms since 1970. */
export function isDueForRenewal(
  { from, until }: { from: number; until: number },
  now: number,
  noticeMs: number,
): boolean {
  return until - now < Math.min(noticeMs, (until - from) / 4);
}
