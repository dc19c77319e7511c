// Volume options with which GlusterFS damages files when subvolumes change. All are off by default. guide/unsafe-options.md has what was seen.
import { isOptionOn, type Volume } from '../../../shared/model/volume.ts';

const harmOfMoves: Readonly<Record<string, string>> = {
  'cluster.lock-migration': 'moving a locked file would crash bricks',
  'cluster.force-migration': 'a file that is being moved can lose writes',
  'network.compression': 'moved files can be corrupted',
};

const forcedMode = 'storage.force-create-mode';

/** Why the layout of `volume` must not change; null if it may. With a forced mode, links between subvolumes pass for empty files. */
export function whyOptionBreaksLayout(volume: Volume): string | null {
  return /[1-7]/.test(volume.options[forcedMode] ?? '')
    ? describeOption(volume, forcedMode, 'clients would read some files as empty')
    : null;
}

/** Why no files of `volume` must move; null if they may. */
export function whyOptionBreaksMoves(volume: Volume): string | null {
  const found = Object.entries(harmOfMoves).find(([option]) => isOptionOn(volume, option, false));
  return found === undefined ? whyOptionBreaksLayout(volume) : describeOption(volume, ...found);
}

function describeOption({ name }: Volume, option: string, harm: string): string {
  return `${option} of ${name} is set, so ${harm} (to turn it off: gluster volume reset ${name} ${option})`;
}
