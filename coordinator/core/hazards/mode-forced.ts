// storage.force-create-mode also applies to the link files of DHT, which then look like empty files.

import { forcedMode } from './harmful-options.ts';
import { type Hazard, refuse } from './hazard.ts';
import { detectOption } from './unsafe-options.ts';

const { option, harm, isSet } = forcedMode;
const detect = detectOption(option, harm, isSet);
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
    const effect = subvolumes.length > 1 ? ', and clients can read some files as empty' : '';
    const sentence = `${option} of ${volume.name} is set: the volume gets no new subvolumes${effect}`;
    return isSet(volume) ? [{ code: 'mode-forced', subject: volume.name, sentence }] : [];
  },
};
