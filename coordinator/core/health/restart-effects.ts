// The findings that a host causes by going down or starting. They appear in any order, also before the outage itself is known.
import type { FindingCode } from '../../../shared/model/findings/finding.ts';

/** The subject of each begins with the name of the host. */
const effects: ReadonlySet<string> = new Set<FindingCode>([
  'server-silent',
  'server-off-bus',
  'client-silent',
  'section-failed',
  'glusterd-down',
  'get-state-fails',
  'peer-disconnected',
  'peer-unreadable',
  'path-blocked',
  'brick-port-blocked',
  'slot-unmounted',
  'brick-down',
  'brick-unknown',
  'brick-unmounted',
  'quota-daemon-down',
  'mount-not-answering',
  'mount-slow',
  'mount-missing',
  'fstab-unmounted',
  'standby-missing',
]);

export function isRestartEffect(code: string): boolean {
  return effects.has(code);
}
