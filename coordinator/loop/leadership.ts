// What the loop needs to know about a group of coordinators. Every member listens and concludes, but only the leader saves and sends.
import type { ReleaseStack } from '../../shared/runtime/release-stack.ts';
import type { CoordinatorGroup } from '../core/cluster/coordinator-group.ts';

export interface LeadershipEvents {
  /** Called at most once, when the store has every change and accepts new ones. */
  onLead(): void;
  /** The group has changed. */
  onChange(): void;
  /** Asked while another coordinator leads: a problem of this one that does not prevent a takeover. */
  warning(): string | null;
}

export interface Leadership {
  /** Checks the lease, because a leader that writes nothing would not notice its end. Ends the process of a deposed leader. */
  isLeading(): boolean;
  /** The same object until something changes. */
  group(): CoordinatorGroup;
  start(stack: ReleaseStack, events: LeadershipEvents): void;
}
