// The new copy of a file is synced while it is still marked as a link. The mark and the old copy are then removed without a sync. If the mark
// is back after a crash, a lookup deletes the file as a stale link. A heal can first copy the mark to intact replicas.

import { placeOf, slotPathOf } from '../../../shared/model/plan/brick-name.ts';
import { isBlankDisk } from '../../../shared/model/report/slot.ts';
import { brickSpec, bricksOf } from '../cluster/cluster.ts';
import { slotAt } from '../cluster/cluster-index.ts';
import { listed } from '../cluster/wording.ts';
import { type Hazard, type Situation, warn } from './hazard.ts';

const risk = warn(
  'files-lost-in-crash',
  'if a server crashes or loses power, GlusterFS can lose the last files that it moved, even with replicas: have a backup',
);

const risks = [risk, warn('wsync-missing', describeUnsynced)];
const mostNamed = 24;

export const filesLostInCrash: Hazard = {
  id: 'files-lost-in-crash',
  trigger: 'A server crashes within 30 seconds of receiving the files of a removal.',
  harm: 'These files can be lost, even with replicas.',
  response: 'Warns, and reports lost names.',
  advice: 'Have a backup, or mount bricks with wsync.',
  guide: { page: 'risks.md', heading: 'Protect moves against power failures' },
  effects: { add: [], layout: [], move: [], remove: risks, commit: [], replace: [] },
};

/** Includes the bricks that the plan adds first, whose disks may still be blank. */
function describeUnsynced({ state, cluster, volume, steps = [] }: Situation): string | null {
  const present = bricksOf(volume).filter(({ filesystem }) => !filesystem?.options.includes('wsync'));
  const added = steps
    .flatMap((step) => (step.kind === 'add-brick' ? step.bricks : []))
    .filter((brick) => {
      const { host, path } = placeOf(brick);
      const found = slotAt(cluster, host, slotPathOf(path));
      if (found === undefined || !isBlankDisk(found.slot))
        return !found?.filesystem?.options.includes('wsync');
      const disks = state.declaration?.cluster.servers.find(({ name }) => name === host)?.disks;
      return !disks?.some(({ mount, wsync }) => mount === found.slot.mountPoint && wsync);
    });
  const specs = [...present.map(({ brick }) => brick), ...added].map(brickSpec);
  if (specs.length === 0) return null;
  return `the XFS option wsync prevents that loss, and is missing on ${listed(specs, mostNamed)}`;
}
