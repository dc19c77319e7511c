// While a move to a brick is open, its stamp has another mode, and the time of that move. So its own server sees it without a program. PURE.

export const stampModes = { usual: 0o644, withMove: 0o700 } as const;

export function hasOpenMove(mode: number): boolean {
  return (mode & 0o777) === stampModes.withMove;
}
