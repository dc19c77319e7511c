// The search for the slots of one server finds the same ones as a filter.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { slotsOfServer } from '../../../../coordinator/core/cluster/cluster-index.ts';
import { withDisks } from '../../../../coordinator/core/growth/disks-to-be.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { buildState, GiB, morning } from '../../../support/clusters/cluster-builder.ts';
import { providedDisk } from '../../../support/clusters/disk-supply.ts';

const names = ['a', 'a-1', 'a.example', 'a10', 'a2', 'b'];
const disks = fc.dictionary(fc.constantFrom('b1', 'b2', 'b10'), fc.constant({}));

test('the slots of a server are found among those of servers with similar names, and with planned disks', async () => {
  const name = fc.constantFrom(...names);
  await fc.assert(
    fc.property(fc.dictionary(name, disks), name, (servers, owner) => {
      const reported = viewCluster(buildState({ servers, volumes: {} }), morning);
      const [, disk] = providedDisk(owner, 1);
      const planned = withDisks(reported, [{ ...disk, sizeBytes: GiB }]);
      for (const cluster of [reported, planned]) {
        expect(names.map((each) => slotsOfServer(cluster, each))).toEqual(
          names.map((each) => cluster.slots.filter(({ server }) => server === each)),
        );
      }
    }),
  );
});
