// Volume options with which GlusterFS damages moving files. None is a default, and they do no harm until files move.

import { isOptionOn, type Volume } from '../../../shared/model/volume/volume.ts';
import { asDeclared } from '../cluster/declared-options.ts';
import { type Hazard, refuse, type Situation } from './hazard.ts';

const detectors = [
  detectOption('cluster.lock-migration', 'moving a locked file would crash bricks'),
  detectOption('cluster.force-migration', 'a file that is being moved can lose writes'),
  detectOption('network.compression', 'moved files can be corrupted'),
];
const unwatched = ({ volume: { volume } }: Situation): string | null =>
  isOptionOn(volume, 'features.ctime', true)
    ? null
    : `features.ctime of ${volume.name} is off, so changes during a move would go unnoticed (to turn it on: gluster volume reset ${volume.name} features.ctime)`;
const refusals = [...detectors, unwatched].map(refuse);

export const unsafeOptions: Hazard = {
  id: 'unsafe-options',
  appliesTo: (situation) => [...detectors, unwatched].some((detect) => detect(situation) !== null),
  trigger:
    'Files move with cluster.lock-migration, cluster.force-migration or network.compression, or without features.ctime.',
  harm: 'Bricks crash, writes are lost, or files are corrupted.',
  response: 'Starts no move.',
  advice: 'Reset the option, and remove it from cluster.toml.',
  effects: { add: [], layout: [], move: refusals, remove: refusals, commit: [], replace: [] },
};

/** A declared option counts too, because it would be set again after a reset. */
export function detectOption(
  option: string,
  harm: string,
  isSet = (volume: Pick<Volume, 'options'>): boolean => isOptionOn(volume, option, false),
): (situation: Situation) => string | null {
  return ({ state, volume: { volume } }) => {
    const { name } = volume;
    if (isSet(asDeclared(state.declaration?.cluster ?? null, name)))
      return `${option} of ${name} is declared, so ${harm}; remove it from cluster.toml first`;
    return isSet(volume)
      ? `${option} of ${name} is set, so ${harm} (to turn it off: gluster volume reset ${name} ${option})`
      : null;
  };
}
