// Volume options with which GlusterFS damages files when subvolumes change. All are off by default. guide/unsafe-options.md has what was seen.
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import { isOptionOn, type Volume } from '../../../shared/model/volume/volume.ts';
import { asDeclared } from '../cluster/declared-options.ts';

interface UnsafeOption {
  readonly option: string;
  readonly harm: string;
  isSet(volume: Pick<Volume, 'options'>): boolean;
}

/** It also applies to the link files of DHT, which then look like empty files. */
export const forcedMode: UnsafeOption = {
  option: 'storage.force-create-mode',
  harm: 'clients would read some files as empty',
  isSet: ({ options }) => /[1-7]/.test(options[forcedMode.option] ?? ''),
};

const unsafeForMoves: readonly UnsafeOption[] = [
  forcedMode,
  unsafeSwitch('cluster.lock-migration', 'moving a locked file would crash bricks'),
  unsafeSwitch('cluster.force-migration', 'a file that is being moved can lose writes'),
  unsafeSwitch('network.compression', 'moved files can be corrupted'),
];

/** Why the layout of `volume` must not change; null if it may. */
export function whyOptionBreaksLayout(
  volume: Volume,
  declared: DeclaredCluster | null = null,
): string | null {
  return whyUnsafe([forcedMode], volume, declared);
}

/** Why files of `volume` must not move; null if they may. */
export function whyOptionBreaksMoves(volume: Volume, declared: DeclaredCluster | null = null): string | null {
  return whyUnsafe(unsafeForMoves, volume, declared);
}

/** A declared option would be set again after a reset. */
function whyUnsafe(
  unsafe: readonly UnsafeOption[],
  volume: Volume,
  declared: DeclaredCluster | null,
): string | null {
  const { name } = volume;
  const wanted = asDeclared(declared, name);
  for (const { option, harm, isSet } of unsafe) {
    if (isSet(wanted))
      return `${option} of ${name} is declared, so ${harm}; remove it from cluster.toml first`;
    if (isSet(volume))
      return `${option} of ${name} is set, so ${harm} (to turn it off: gluster volume reset ${name} ${option})`;
  }
  return null;
}

function unsafeSwitch(option: string, harm: string): UnsafeOption {
  return { option, harm, isSet: (volume) => isOptionOn(volume, option, false) };
}
