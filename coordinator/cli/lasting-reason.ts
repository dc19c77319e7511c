// Why a command still waits, PURE. While Mortar or a server is at work, the reports suggest faults that pass, so a reason is shown only
// when it lasts, and then once.

export interface Reason {
  readonly text: string;
  readonly since: number;
  readonly isShown: boolean;
}

/** Returns the reason that follows `before`, and whether it is to be shown now because it has held for `afterMs`. */
export function noteReason(
  before: Reason | null,
  text: string | undefined,
  { now, afterMs }: { readonly now: number; readonly afterMs: number },
): { readonly reason: Reason | null; readonly isDue: boolean } {
  if (text === undefined) return { reason: null, isDue: false };
  const { since, isShown } = before?.text === text ? before : { since: now, isShown: false };
  const isDue = !isShown && now - since >= afterMs;
  return { reason: { text, since, isShown: isShown || isDue }, isDue };
}

export function reasonLine(text: string): string {
  return `  Reason: ${text}`;
}
