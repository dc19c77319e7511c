// Knows for how long Mortar could have expanded each volume: the cluster is whole, and each server that it needs has a usable slot.
import { setTimeout as sleep } from 'node:timers/promises';
import type { HealthView } from '../../../../coordinator/api/views/health-view.ts';
import type { SlotView } from '../../../../coordinator/api/views/slot-view.ts';
import { ask, type Cluster } from './cluster.ts';
import { hasCopies } from './site.ts';
import type { Watch } from './watch-health.ts';

const lookMs = 10_000;
/** Much longer than the hold time and an expansion. */
const reactionMs = 90_000;
const aboutSpace =
  /^(volume-(low-on-space|full)|brick-full|subvolume-|slot-(low|full)|no-room-to-grow|plan-)/;

/** Returns a function that says whether a volume has had the time and the slots to grow. */
export function watchSpace(
  cluster: Cluster,
  watch: Watch,
  isStriking: () => boolean,
  signal: AbortSignal,
): (volume: string) => boolean {
  const ableSince = new Map<string, number>();
  async function keepLooking(): Promise<void> {
    for (; !signal.aborted; await sleep(lookMs)) {
      const isWhole = !isStriking() && lacksOnlySpace(watch.latest());
      const slots = isWhole ? ((await ask<{ items: SlotView[] }>(cluster, ['slots']))?.items ?? []) : [];
      for (const volume of cluster.site.volumes) {
        const servers = new Set(
          slots.filter((slot) => isFreeFor(volume.name, slot)).map(({ server }) => server),
        );
        if (servers.size < (hasCopies(volume) ? cluster.servers.length : 1)) ableSince.delete(volume.name);
        else ableSince.set(volume.name, ableSince.get(volume.name) ?? Date.now());
      }
    }
  }
  void keepLooking();
  return (volume) => !isStriking() && Date.now() - (ableSince.get(volume) ?? Infinity) > reactionMs;
}

function lacksOnlySpace(health: HealthView | null): boolean {
  if (health === null || health.awaitedServers || health.maintenance) return false;
  return health.findings.every(({ severity, code }) => severity === 'info' || aboutSpace.test(code));
}

function isFreeFor(volume: string, { problem, bricks, freeBytes, sizeBytes }: SlotView): boolean {
  return (
    problem === null &&
    bricks.every((brick) => brick.volume !== volume) &&
    (freeBytes ?? 0) > 0.6 * (sizeBytes ?? 0)
  );
}
