// A client learns of changes from one glusterd, and never returns to one that it has lost. clients/stranded-clients.ts finds those without any.

import { whyStranded } from '../clients/stranded-clients.ts';
import { type Hazard, type Situation, wait, warn } from './hazard.ts';

const detect = ({ cluster, volume }: Situation): string | null => whyStranded(cluster, volume);
const hold = wait(detect);
/** A missing copy is worse. */
const risk = warn('clients-stranded', detect);

export const clientsStranded: Hazard = {
  id: 'clients-stranded',
  trigger: 'Bricks change while a client reaches no glusterd.',
  harm: 'It misses files, and can silently lose writes.',
  response: 'Makes no change except replacing bricks, even if the volume is full.',
  advice: 'Remount the reported client.',
  guide: { page: 'recovery.md', heading: 'Stranded clients' },
  effects: { add: [hold], layout: [hold], move: [hold], remove: [hold], commit: [hold], replace: [risk] },
  findings(situation) {
    const { name } = situation.volume.volume;
    const sentence = detect(situation);
    return sentence === null
      ? []
      : [{ code: 'client-stranded', subject: name, sentence, details: { VOLUME: name } }];
  },
};
