// Examples of the steps that repair a glusterd. Saving files needs a real filesystem, so these overwrite none.
import type { HostName, PeerUuid } from '../../../shared/model/names.ts';
import { removeWhole } from '../gluster/machine.ts';
import { storeDirectory } from '../gluster/store-files.ts';
import { self } from './crash-world.ts';
import type { VerbExample } from './verb-example.ts';

export const glusterdExamples: {
  readonly [K in 'restore-peers' | 'restart-glusterd']: readonly VerbExample<K>[];
} = {
  'restore-peers': [
    {
      name: 'restore lost peer files',
      prepare({ pool }) {
        const { daemon } = pool.server(self);
        pool.faults.killGlusterd(self);
        // The real one would not start after a power cut without these files.
        daemon.isEnabled = false;
        const peers = daemon.peers.map(({ uuid, names }) => ({
          uuid: uuid as PeerUuid,
          hostNames: names as HostName[],
        }));
        for (const { uuid } of peers) removeWhole(daemon.machine, `${storeDirectory}/peers/${uuid}`);
        return { kind: 'restore-peers', server: self, uuid: daemon.uuid as PeerUuid, peers };
      },
    },
  ],
  'restart-glusterd': [
    {
      name: 'restart glusterd',
      async prepare({ pool, gluster }) {
        // The simulated store lacks the ports of running bricks, which the verb would correct.
        await gluster('volume stop vol1');
        const uuid = pool.server(self).daemon.uuid as PeerUuid;
        return { kind: 'restart-glusterd', server: self, uuid, copied: [], recounted: [] };
      },
    },
  ],
};
