// The notifications of a group of coordinators. The leader sends them, from the queue that all share. Without a majority there is no leader,
// so each coordinator reports that one finding from a queue of its own. It reports nothing else, because it may be the one that is cut off.
import type { Clock } from '../../shared/runtime/clock.ts';
import type { Log } from '../../shared/runtime/log.ts';
import type { ReleaseStack } from '../../shared/runtime/release-stack.ts';
import type { Conclusions } from '../core/notifications/conclusions.ts';
import type { Store } from '../store/open-store.ts';
import { createNotifier, type Notifier } from './notifier.ts';

export interface GroupNotifier extends Notifier {
  /** Continues the notifications of the previous leader. */
  lead(stack: ReleaseStack): void;
}

export function createGroupNotifier(edges: {
  store: Store;
  clock: Clock;
  log: Log;
  look: () => Conclusions | null;
}): GroupNotifier {
  const { store, look } = edges;
  const local = createNotifier({
    ...edges,
    store: { ...store, ...store.localNotifications },
    look() {
      const findings = look()?.findings.filter(({ code }) => code === 'no-majority');
      return findings === undefined ? null : { findings, plans: [], silent: [] };
    },
  });
  let current = local;
  let configured: Parameters<Notifier['setTargets']> = [[]];

  return {
    start: local.start,
    reload: local.reload,
    targets: () => current.targets(),
    test: (name) => current.test(name),
    own: () => current.own(),
    unread: () => current.unread(),
    setOwn(name, settings) {
      current.setOwn(name, settings);
      local.reload();
    },
    setTargets(...targets) {
      configured = targets;
      for (const each of new Set([local, current])) each.setTargets(...targets);
    },
    lead(stack) {
      current = createNotifier(edges);
      current.setTargets(...configured);
      current.start(stack);
    },
  };
}
