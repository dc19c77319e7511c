// The mover of GlusterFS 11.0 can delete a data file instead of its link file. Agents refuse such a move too.

import { losesDataInRebalance } from '../../../shared/model/report/gluster-version.ts';
import { membersAmong } from '../cluster/members.ts';
import { listed, listNames } from '../cluster/wording.ts';
import { serversOf } from '../view/view-volumes.ts';
import { type Hazard, refuse } from './hazard.ts';

const refusal = refuse(({ volume }) => {
  const unsafe = serversOf(volume).flatMap(({ name, gluster }) =>
    gluster !== null && losesDataInRebalance(gluster.version)
      ? `${name} runs Gluster ${gluster.version}`
      : [],
  );
  return unsafe.length === 0 ? null : `${listed(unsafe)}, and a full rebalance on 11.0 can delete files`;
});

export const rebalanceDeletesFiles: Hazard = {
  id: 'rebalance-deletes-files',
  versions: { name: '11.0', includes: losesDataInRebalance },
  trigger: 'Files move.',
  harm: 'Some files can be deleted.',
  response: 'Moves no files.',
  advice: 'Upgrade to GlusterFS 11.1.',
  effects: { add: [], layout: [], move: [refusal], remove: [refusal], commit: [], replace: [] },
  poolFindings({ servers }) {
    const unsafe = membersAmong(servers).filter(
      ({ role, gluster }) => role === 'server' && losesDataInRebalance(gluster.version),
    );
    const sentence = `a rebalance may lose files: GlusterFS 11.0 runs on ${listNames(unsafe)}`;
    return unsafe.length === 0 ? [] : [{ code: 'rebalance-unsafe', subject: 'servers', sentence }];
  },
};
