// How much room the successor of a brick needs, and which of several slots it gets.
import { expect, test } from 'vitest';
import { alikeServers } from '../../../support/clusters/cluster-builder.ts';
import {
  brick,
  data,
  dead,
  newBrickOf,
  preview,
  replica,
  third,
} from '../../../support/plans/replacement-cases.ts';

test('a brick of a full subvolume needs room for its data, not the growth threshold', () => {
  const full = { b1: { freePercent: 5, freeInodesPercent: 4 }, b2: { freePercent: 2 } };
  const gone = { b1: { isMounted: false, isDown: true }, b2: { freePercent: 5 } };
  const spare = {
    b1: { freePercent: 97, freeInodesPercent: 97 },
    b2: { freePercent: 60, freeInodesPercent: 97 },
    b3: { freePercent: 97 },
  };
  const servers = { gluster1: full, gluster2: full, gluster3: gone, gluster4: spare };
  const { plan, decision } = preview(replica(servers), third);
  expect(decision.kind).toBe('proposed');
  expect(plan && newBrickOf(plan)).toEqual([brick('gluster4', '/bricks/b1/vol1-1')]);
  expect(plan?.reasons).toContain(
    'subvolume 1 stays 95.0% full; to expand the volume: mortar volume grow vol1',
  );
  const spares = decision.candidates.filter(({ server }) => server === 'gluster4');
  expect(spares.map(({ slot, reason }) => `${slot}: ${reason}`).slice(1)).toEqual([
    expect.stringMatching(/^.bricks.b2: it has (59|60) GiB free, but 95 GiB are needed/),
    '/bricks/b3: it has 900000 free inodes, and 960000 are needed',
  ]);
});

test('the emptiest slot is taken, also on a server that is fuller as a whole', () => {
  const busy = { b1: {}, b2: { freePercent: 10 }, b3: { freePercent: 10 }, b4: { freePercent: 10 } };
  const servers = { ...alikeServers(2, data), gluster3: { b1: dead.b1! }, gluster4: busy };
  const half = { b1: { freePercent: 50 }, b2: { freePercent: 50 } };
  const { plan } = preview(replica({ ...servers, gluster5: half }), third);
  expect(plan && newBrickOf(plan)).toEqual([brick('gluster4', '/bricks/b1/vol1-1')]);
});

test('a small disk that holds the data is taken where no other is left', () => {
  const servers = { ...alikeServers(2, data), gluster3: { b1: dead.b1! } };
  const small = { b1: { sizeGiB: 45, freePercent: 99 } };
  const only = preview(replica({ ...servers, gluster4: small }), third);
  expect(only.plan && newBrickOf(only.plan)).toEqual([brick('gluster4', '/bricks/b1/vol1-1')]);
  const large = { b1: { freePercent: 45 } };
  const both = preview(replica({ ...servers, gluster4: small, gluster5: large }), third);
  expect(both.plan && newBrickOf(both.plan)).toEqual([brick('gluster5', '/bricks/b1/vol1-1')]);
  const tiny = preview(replica({ ...servers, gluster4: { b1: { sizeGiB: 39, freePercent: 99 } } }), third);
  expect(tiny.decision.kind).toBe('no-room');
});
