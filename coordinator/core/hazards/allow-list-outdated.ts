// After an add-brick, each glusterd restores an older auth.allow from its memory, but one that was restarted since has none.

import { restartGlusterd } from '../../../shared/model/findings/glusterd-commands.ts';
import { allowOption, oldOption } from '../clients/allow-list.ts';
import { freshReportsOf } from '../cluster/volume-reports.ts';
import { listed } from '../cluster/wording.ts';
import { type Hazard, refuse, type Situation } from './hazard.ts';

export const allowListOutdated: Hazard = {
  id: 'allow-list-outdated',
  appliesTo: ({ volume }) => volume.volume.options[allowOption] !== undefined,
  trigger: 'Bricks are added while only some servers remember an older auth.allow.',
  harm: 'Their configurations diverge.',
  response: 'Adds no bricks.',
  advice: 'Restart glusterd on the servers in the refusal.',
  effects: { add: [refuse(whyAddDiverges)], layout: [], move: [], remove: [], commit: [], replace: [] },
};

function whyAddDiverges({ cluster: { servers }, volume: { volume } }: Situation): string | null {
  const reports = freshReportsOf(servers, volume);
  if (new Set(reports.map((report) => report.volume.options[oldOption])).size < 2) return null;
  const holders = reports.filter((report) => report.volume.options[oldOption] !== undefined);
  const names = listed(holders.map(({ server }) => server.name));
  return `glusterd on ${names} has an older ${allowOption} of ${volume.name} in memory, which is not the same on all servers, and adding bricks would bring it back: restart glusterd there first, one server at a time (${restartGlusterd}). Its bricks stop for a moment`;
}
