// The only excuse of the judge: a removal may hang while Mortar reports a problem. It covers no content and no other name. PURE.
import type { Change } from './change.ts';

/** Returns the hazard with the names that it covers, or null. */
export function excuseHang(volume: string, change: Change, isHealthOk: boolean): string | null {
  const names = 'to' in change ? [change.path, change.to] : [change.path];
  return isHealthOk ? null : `deletions-hang: ${names.map((name) => `${volume}/${name}`).join(' and ')}`;
}
