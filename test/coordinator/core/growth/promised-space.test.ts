// Shares of volumes on the same filesystems cannot promise the same space twice.
import { expect, test } from 'vitest';
import { changeShares } from '../../../../coordinator/core/declared/change-shares.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import type { Share, ShareName } from '../../../../shared/model/share/share.ts';
import { alikeServers, buildState, GiB, morning } from '../../../support/clusters/cluster-builder.ts';
import { photos } from '../../../support/clusters/shared-volume.ts';

const songs: Share = { ...photos, name: 'songs' as ShareName, volume: 'music' as VolumeName };

/** `films` and `music` are both on b1, which has 50 GiB free. `music` also has one subvolume on b2 if it is `larger`. */
function stateWith(shares: readonly Share[], isLarger = false) {
  const bricksOn = (disk: string, volume: string) => [1, 2, 3].map((n) => `gluster${n}:${disk}/${volume}`);
  const music = [...bricksOn('b1', 'music'), ...(isLarger ? bricksOn('b2', 'music') : [])];
  return buildState(
    {
      servers: alikeServers(3, { b1: { freePercent: 50 }, b2: { freePercent: 50 } }),
      volumes: {
        films: { kind: 'replicate', members: 3, bricks: bricksOn('b1', 'films') },
        music: { kind: 'replicate', members: 3, bricks: music },
      },
    },
    { rest: { shares, shareChanges: { deleted: [], adopted: [], changedAt: 0 } } },
  );
}

function create(shares: readonly Share[], size: number, isLarger = false) {
  const state = stateWith(shares, isLarger);
  const share = { ...photos, size: size * GiB };
  return changeShares(state, viewCluster(state, morning), { kind: 'create', share, mayHaveFiles: false });
}

test('a share does not fit if shares of another volume need the space', () => {
  const others = [{ ...songs, size: 30 * GiB }];
  expect(create(others, 20)).toMatchObject({ ok: true });
  expect(create(others, 21)).toMatchObject({
    sentence: expect.stringContaining(
      'the shares of films and music could then take 51 GiB more, but only 50 GiB are free',
    ),
  });
});

test('the files of the other volume are distributed over all its subvolumes', () => {
  expect(create([{ ...songs, size: 60 * GiB }], 20, true)).toMatchObject({ ok: true });
  expect(create([{ ...songs, size: 60 * GiB }], 21, true)).toMatchObject({ ok: false });
});

test('volumes are expanded when the shares of both need more than is free', () => {
  const state = stateWith([
    { ...photos, size: 30 * GiB },
    { ...songs, size: 30 * GiB },
  ]);
  const { volumes } = viewCluster(state, morning);
  expect(volumes.map(({ promised }) => promised)).toEqual([
    { bytes: 60 * GiB, beside: ['music'] },
    { bytes: 60 * GiB, beside: ['films'] },
  ]);
});
