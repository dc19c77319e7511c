// storage.force-create-mode also applies to the link files of DHT, which then look like empty files.

import type { Volume } from '../../../shared/model/volume/volume.ts';
import { type Hazard, refuse } from './hazard.ts';
import { detectOption } from './unsafe-options.ts';

const option = 'storage.force-create-mode';
const isSet = ({ options }: Pick<Volume, 'options'>): boolean => /[1-7]/.test(options[option] ?? '');
const detect = detectOption(option, 'clients would read some files as empty', isSet);
const refusal = refuse(detect);

export const modeForced: Hazard = {
  id: 'mode-forced',
  appliesTo: (situation) => detect(situation) !== null,
  trigger: 'storage.force-create-mode is set.',
  harm: 'With several subvolumes, some files read as empty.',
  response: 'Adds no bricks, even to a full volume. Changes no layout.',
  advice: 'Reset the option, also before a replacement.',
  guide: { page: 'recovery.md', heading: 'Files that read as empty' },
  effects: { add: [refusal], layout: [refusal], move: [refusal], remove: [refusal], commit: [], replace: [] },
  findings({ volume: { volume, subvolumes } }) {
    const harm = subvolumes.length > 1 ? ', and clients can read some files as empty' : '';
    const sentence = `${option} of ${volume.name} is set: the volume gets no new subvolumes${harm}`;
    return isSet(volume) ? [{ code: 'mode-forced', subject: volume.name, sentence }] : [];
  },
};
