// What the privileged process sees besides GlusterFS, on a server with one declared name and nothing else.
import type { LookName, LookValue } from '../../../shared/protocol/privileged.ts';

export const idleLooks: { [N in Exclude<LookName, 'gluster' | 'bricks' | 'epoch'>]: LookValue<N> } = {
  configuration: { state: { generation: 0, hash: null, parts: {} }, names: ['declared'], slots: [] },
  firewall: { json: '', listing: '', problem: null },
  ports: [],
  disks: [],
  mounts: [],
  unmounted: [],
  savedCopies: { parts: [], unlisted: 0, storedBytes: 0, disk: null },
  inventory: [],
  thinPools: [],
  volumeGroups: [],
  rootUsage: { logBytes: null, bricks: null },
};
