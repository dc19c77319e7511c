// A lookup that races with a create can repeat for ever, because DHT never clears its flag gfid_missing (fixed in 11.0, but not in 10.5).
// Without cluster.lookup-optimize, every lookup of a new name takes that path. Clients report no version, so that of the servers stands in.

import { isAtLeast11 } from '../../../shared/model/report/gluster-version.ts';
import type { Hazard } from './hazard.ts';

export const lookupsHang: Hazard = {
  id: 'lookups-hang',
  versions: { name: 'before 11', includes: (version) => !isAtLeast11(version) },
  trigger: 'With several subvolumes, one client looks up a name while another creates it.',
  harm: 'Rarely, the program hangs until its mount is ended.',
  response: 'Does not detect this. Plans turn cluster.lookup-optimize off, which makes it likelier.',
  advice: 'Use GlusterFS 11.1 on clients.',
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [] },
};
