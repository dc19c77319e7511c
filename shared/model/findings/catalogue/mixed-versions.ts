// The case of all findings whose usual remedy removes the configuration of a volume. In a pool with GlusterFS 10 and 11, it would not come back.
import type { Advice } from './finding-kind.ts';

export const followUpgradeGuide =
  'follow /usr/share/doc/mortar-cli/guide/gluster-upgrade.md on the coordinator host';

export const inMixedPool: Advice = {
  cause:
    'The pool runs both GlusterFS 10 and 11. Version 11 stores volumes differently, and cannot copy their configuration from version 10.',
  remedy: `Do not change a volume until the servers agree. Do not restart glusterd, remove its files or upgrade another server yet: bricks could stay offline. First ${followUpgradeGuide}.`,
};
