// Reads the disks that are declared as slots. Only the privileged process can read a disk, and it reads the configuration itself. If its
// view of a disk does not match this process's configuration, the data is not used.
import type { SlotDisk } from '../../shared/model/report/disk.ts';
import type { Slot } from '../../shared/model/report/slot.ts';
import type { AgentConfig } from '../../shared/protocol/agent-config.ts';
import type { LookValue } from '../../shared/protocol/privileged.ts';
import { describeFailure } from '../../shared/runtime/failures.ts';
import type { OneAtATime } from '../../shared/runtime/one-at-a-time.ts';

type SlotConfig = AgentConfig['slots'][number];

/** Returns the disk of a slot, or one sentence that says why it is unknown. */
export type DiskOf = (slot: SlotConfig) => { disk: SlotDisk } | { disk: null; sentence: string };

/** Shorter than the limit of the slot observer, so slots without a disk are always reported. */
const diskLimitMs = 8_000;

/** Asks the privileged process for the disks declared in `slots`, if any. Never throws. */
export async function askForDisks(
  slots: readonly SlotConfig[],
  look: () => Promise<LookValue<'disks'>>,
  oneAtATime: OneAtATime,
): Promise<DiskOf> {
  if (slots.every(({ disk }) => disk === undefined))
    return () => ({ disk: null, sentence: 'none is declared' });
  try {
    const disks = await oneAtATime.run('the look at the disks', diskLimitMs, look);
    return (slot) => findDisk(slot, disks);
  } catch (error) {
    const sentence = `cannot check its disk: ${describeFailure(error)}`;
    return () => ({ disk: null, sentence });
  }
}

/** Returns the state of `slot`, which is not mounted, from the known data of its disk. */
export function judgeUnmounted(
  found: ReturnType<DiskOf>,
  mountProblem: NonNullable<Slot['problem']>,
): Pick<Slot, 'problem' | 'entries'> {
  if (found.disk === null) {
    return { problem: { code: 'unreadable', sentence: found.sentence.slice(0, 1024) }, entries: null };
  }
  switch (found.disk.state) {
    case 'blank':
      return { problem: null, entries: [] };
    case 'unmounted':
      return { problem: { code: 'unmounted', sentence: found.disk.sentence }, entries: null };
    case 'mounted':
      return { problem: mountProblem, entries: null };
    case 'begun':
    case 'refused':
      return { problem: { code: 'disk-refused', sentence: found.disk.sentence }, entries: null };
  }
}

function findDisk(slot: SlotConfig, disks: LookValue<'disks'>): ReturnType<DiskOf> {
  const found = disks.find(({ mountPoint }) => mountPoint === slot.mountPoint);
  const isSame =
    found !== undefined &&
    (slot.disk?.device === null || found.device === slot.disk?.device) &&
    found.hasPartition === slot.disk?.hasPartition;
  if (!isSame) {
    const sentence = `mortar-privileged uses an older declaration of the disk of ${slot.path}; after a change of agent.toml, restart mortar-privileged and mortar-agent`;
    return { disk: null, sentence };
  }
  const { mountPoint, ...disk } = found;
  return { disk };
}
