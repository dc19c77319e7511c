// Asks the disk provider regularly what exists and what it costs. The result is a part of the state on which decisions are based.
import { describeError } from '../../shared/lib/errors.ts';
import { minuteMs } from '../../shared/lib/time.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import { createPeriodic } from '../../shared/runtime/periodic.ts';
import type { DiskSupply, Listing } from '../core/cluster/disks/disk-supply.ts';
import type { DiskProvider } from './provider.ts';

const periodMs = 5 * minuteMs;

export type DiskLimits = Omit<DiskSupply, 'listed' | 'problem'>;

/** Without a `provider`, the servers create the disks in their volume group. `onChange` is called after each answer. */
export function createSupplyWatch(edges: {
  limits: DiskLimits;
  provider: DiskProvider | null;
  clock: Clock;
  onChange: () => void;
  /** Receives the disks of the previous and of each new list. */
  onList: (before: Listing['disks'], listed: Listing['disks']) => void;
}) {
  const { limits, provider, onChange } = edges;
  let listed: Listing | null = provider === null ? { disks: [], price: null } : null;
  let problem: string | null = null;

  /** Asks the provider now. */
  async function list(): Promise<Listing> {
    try {
      const listing = (await provider?.list()) ?? { disks: [], price: null };
      edges.onList(listed?.disks ?? [], listing.disks);
      listed = listing;
      problem = null;
      return listing;
    } catch (error) {
      problem = describeError(error);
      throw error;
    } finally {
      onChange();
    }
  }

  // The problem is a part of the state, where it becomes a finding.
  const periodic = createPeriodic({ clock: edges.clock, periodMs, task: list, onError: () => {} });
  return {
    supply: (): DiskSupply => ({ ...limits, listed, problem }),
    list,
    start(): void {
      if (provider !== null) periodic.start();
    },
    stop: periodic.stop,
  };
}
