// What is reported of a volume whose volfile lacks bricks.
import { expect, test } from 'vitest';
import { parseServedBricks } from '../../../../agent/privileged/gluster/parse-client-volfile.ts';
import type { StateVolume } from '../../../../agent/privileged/gluster/parse-get-state.ts';
import type { StoredVolume } from '../../../../agent/privileged/gluster/read-store.ts';
import {
  lookForHalfAdded,
  withoutHalfAdded,
} from '../../../../agent/privileged/observers/half-added-bricks.ts';

const paragraph = (host: string, subvolume = '/b/films') => `volume films-client-0
    type protocol/client
    option remote-subvolume ${subvolume}
    option remote-host ${host}
end-volume
`;

// Each letter is the host of a brick.
test.each([
  ['a complete volume', 2, 'ab', 'ab', 'ab', undefined],
  ['a thin arbiter', 2, 'ab', 'abt', 'ab', undefined],
  ['a new subvolume', 2, 'abcd', 'ab', 'ab', 4],
  ['a third copy', 3, 'abc', 'ab', 'abc', 3],
  ['second copies of two subvolumes', 2, 'acbd', 'ab', 'acbd', 4],
  ['an unreadable volfile', 2, 'ab', '', 'ab', undefined],
])('%s', (_, replicaCount, listed, served, reported, listedBrickCount) => {
  const bricks = [...listed].map((host) => ({ host, path: '/b/films' }));
  const volume = { replicaCount, disperseCount: 0, bricks } as StateVolume;
  const volfile = [...[...served].map((host) => paragraph(host)), paragraph('a', 'snapd-films')].join('\n');
  const stored = { served: parseServedBricks(volfile) } as StoredVolume;
  expect(withoutHalfAdded(volume, stored).bricks.map(({ host }) => host)).toEqual([...reported]);
  expect(lookForHalfAdded(volume, stored)?.listedBrickCount).toBe(listedBrickCount);
});

test.each([
  ['the old', 'ab', 'gives 2 to clients'],
  ['the new', 'abcd', 'has saved 2'],
  ['an empty', '', 'has saved 2'],
])('bricks that a full disk has kept from the store, with %s volfile', (_, hosts, lack) => {
  const bricks = [...'abcd'].map((host) => ({ host, path: '/b/films' }));
  const volume = { replicaCount: 2, disperseCount: 0, bricks } as StateVolume;
  const stored = { served: [...hosts].map((host) => `${host}:/b/films`), brickCount: 2 } as StoredVolume;
  expect(withoutHalfAdded(volume, stored).bricks).toEqual(bricks.slice(0, 2));
  expect(lookForHalfAdded(volume, stored)?.problem).toBe(`glusterd lists 4 bricks, but ${lack}`);
});
