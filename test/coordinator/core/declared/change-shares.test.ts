// Requests for shares: what is refused, and what is stored otherwise.

import { describe, expect, test } from 'vitest';
import { changeShares, type ShareChange } from '../../../../coordinator/core/declared/change-shares.ts';
import { declaredShares, withShares } from '../../../../coordinator/core/declared/declared-shares.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { present } from '../../../../shared/lib/assert.ts';
import { atOnce } from '../../../../shared/lib/in-parts.ts';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import { exportIdOf } from '../../../../shared/model/share/export-ids.ts';
import type { Share, ShareName } from '../../../../shared/model/share/share.ts';
import type { ShareChanges } from '../../../../shared/model/share/share-intents.ts';
import { GiB, morning } from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { photos, stateWith } from '../../../support/clusters/shared-volume.ts';

const music = { ...photos, name: 'music' as ShareName };

function change(shares: readonly Share[], wanted: ShareChange) {
  const state = stateWith(shares);
  return changeShares(state, viewCluster(state, morning), wanted);
}
const create = (share: Share): ShareChange => ({ kind: 'create', share, mayHaveFiles: false });

describe('refused', () => {
  test.each<[string, readonly Share[], ShareChange, string]>([
    ['a name that is taken', [photos], create(photos), 'the share photos already exists'],
    [
      'an unknown volume',
      [],
      create({ ...photos, volume: 'film' as VolumeName }),
      'no server reports a volume called film; did you mean films?',
    ],
    [
      'more than the volume has',
      [photos],
      create({ ...music, size: 41 * GiB }),
      'music cannot have 41 GiB: the shares of films could then take 51 GiB more, but only 50 GiB are free',
    ],
    [
      'more clients than the option can name',
      [],
      create({ ...photos, allow: Array.from({ length: 200 }, (_, n) => `10.${n}.0.0/17`) }),
      'and the maximum is 4000',
    ],
    [
      'to delete files that were there before the share',
      [photos],
      { kind: 'delete', name: photos.name, deletesFiles: true },
      'may have files that do not belong to it',
    ],
    ['addresses twice', [], create({ ...photos, allow: ['10.0.5.1', '10.0.5.0/24'] }), 'is part of'],
    [
      'a misspelt share',
      [photos],
      { kind: 'change', name: 'photo' as ShareName, size: 1 },
      'there is no share photo; did you mean photos?',
    ],
  ])('%s', (_, shares, wanted, sentence) => {
    const changed = change(shares, wanted);
    expect(changed.ok ? '' : changed.sentence).toContain(sentence);
  });
});

test.each([
  ['clients', { allow: '/(*),/shares/photos(10.9.9.9)' }],
  ['a quota', { seen: [{ name: 'photos', limitBytes: GiB, usedBytes: 0 }] }],
  ['a quota of the same size', { seen: [{ name: 'photos', limitBytes: photos.size, usedBytes: 0 }] }],
])('a directory that has %s already is taken over only on request', (_, before) => {
  const state = stateWith([], before);
  const cluster = viewCluster(state, morning);
  expect(changeShares(state, cluster, create(photos))).toMatchObject({
    code: 'conflict',
    sentence: expect.stringContaining(
      'mortar share create photos --volume films --size 10GiB --allow 10.0.5.0/24 --no-root-squash --use-files',
    ),
  });
  const asked = changeShares(state, cluster, { kind: 'create', share: photos, mayHaveFiles: true });
  expect(asked).toMatchObject({ ok: true, sharing: { changes: { adopted: ['photos'] } } });
});

test('a declared share whose directory has files can be created again with them', () => {
  const again = (changes: Partial<ShareChanges>, mayHaveFiles = true, allow: string[] = []) => {
    const state = stateWith([{ ...photos, nfs: true }], { changes });
    const share = { ...photos, allow, nfs: false };
    return changeShares(state, viewCluster(state, morning), { kind: 'create', share, mayHaveFiles });
  };
  expect(again({})).toMatchObject({
    sharing: { shares: [{ allow: photos.allow, nfs: true }], changes: { adopted: ['photos'] } },
  });
  expect(again({}, true, ['10.0.6.1'])).toMatchObject({ sharing: { shares: [{ allow: ['10.0.6.1'] }] } });
  expect(again({}, false)).toMatchObject({ ok: false });
  expect(again({ adopted: [photos.name] })).toMatchObject({ ok: false });
});

test('a share that was never set up and is created again has still not adopted files', () => {
  const deleted = [{ ...photos, deletesFiles: false, deletedAt: 0 }];
  const state = stateWith([], { changes: { deleted } });
  const again = changeShares(state, viewCluster(state, morning), create(photos));
  expect(again).toMatchObject({ sharing: { changes: { adopted: [], deleted: [] } } });
});

test('a share cannot be smaller than its files', () => {
  const seen = [{ name: 'photos', limitBytes: 10 * GiB, usedBytes: 3 * GiB }];
  const state = stateWith([photos], { seen });
  const resize = (size: number) =>
    changeShares(state, viewCluster(state, morning), { kind: 'change', name: photos.name, size });
  expect(resize(2 * GiB)).toMatchObject({
    ok: false,
    sentence: expect.stringContaining('has 3 GiB of files'),
  });
  expect(resize(4 * GiB)).toMatchObject({ ok: true });
});

test('a share cannot be created again while the reports show the limit of the earlier one', () => {
  const seen = [{ name: 'photos', limitBytes: GiB, usedBytes: 0 }];
  const deleted = [{ ...photos, deletesFiles: false, deletedAt: 0 }];
  const [record] = reconcile(stateWith([], { seen, changes: { deleted } }), morning).plans;
  const { plan } = present(record, 'a plan');
  const state = { ...stateWith([], { seen }), plans: new Map([[plan.id, present(record, 'a plan')]]) };
  const refused = {
    ok: false,
    sentence: expect.stringContaining('an earlier share photos is still being deleted'),
  };
  expect(changeShares(state, viewCluster(state, morning), create(photos))).toMatchObject(refused);
  const before = stateWith([], { seen, changes: { deleted } });
  expect(changeShares(before, viewCluster(before, morning), create(photos))).toMatchObject(refused);
});

test('a share can only have objects if other hosts than the servers cannot mount its volume', () => {
  const withObjects = create({ ...photos, keys: [] });
  const open = stateWith([]);
  expect(changeShares(open, viewCluster(open, morning), withObjects)).toMatchObject({
    ok: false,
    sentence: expect.stringContaining('all hosts can mount the whole volume films'),
  });
  const volumes = [{ name: 'films', type: 'replica 3', tags: [], options: {}, allow: [] }];
  const cluster = { ...declare({ gluster1: '10.0.0.1' }), volumes } as unknown as DeclaredCluster;
  const declared = { ...open, declaration: { cluster, changedAt: 0 } };
  expect(changeShares(declared, viewCluster(declared, morning), withObjects)).toMatchObject({ ok: true });
});

test('a deleted share of another volume still loses its clients', () => {
  const deleted = [{ ...photos, volume: 'music' as VolumeName, deletesFiles: false, deletedAt: 0 }];
  const state = stateWith([], { changes: { deleted } });
  const again = changeShares(state, viewCluster(state, morning), create(photos));
  expect(again).toMatchObject({ sharing: { changes: { deleted: [{ volume: 'music' }] } } });
});

test('shares are stored sorted, with the time of the request', () => {
  const changed = change([photos], create(music));
  expect(changed).toMatchObject({
    ok: true,
    sharing: { shares: [music, photos], changes: { changedAt: morning } },
  });
});

test('a deleted share is remembered until its volume is cleared', () => {
  const changed = change([photos], { kind: 'delete', name: photos.name, deletesFiles: false });
  const deleted = [{ name: 'photos', volume: 'films', deletesFiles: false, deletedAt: morning }];
  expect(changed).toMatchObject({ sharing: { shares: [], changes: { deleted } } });
});

describe('a declaration', () => {
  const state = stateWith([photos]);
  const cluster = viewCluster(state, morning);
  const exported = withShares({ servers: [], clients: [], volumes: [], configuration: { drift: 'repair' } }, [
    photos,
  ]);

  test('that was exported changes nothing', () => {
    expect(atOnce(declaredShares(state, cluster, exported.shares))).toEqual({ changes: [], problems: [] });
  });

  test('adds and changes shares, and leaves others alone', () => {
    const { allow, nfs, volume } = photos;
    const found = atOnce(
      declaredShares(state, cluster, [
        { name: 'music' as ShareName, volume, size: '5GiB', allow, nfs, s3: false },
        { name: photos.name, volume, size: '12GiB', allow, nfs, s3: false },
      ]),
    );
    expect(found.changes.map(({ sentence }) => sentence)).toEqual([
      'the share music of films is added, for 10.0.5.0/24',
      expect.stringMatching(/^the share photos: size: \d+ GiB → 12 GiB$/),
    ]);
    expect(found.sharing?.shares.map(({ size }) => size / GiB)).toEqual([5, 12]);
  });

  test('gives the shares of a lost coordinator the IDs that their exports had', () => {
    // The first two have the same hash.
    let lost = stateWith([]);
    for (const name of ['team-319', 'team-19', 'music'] as ShareName[]) {
      const changed = changeShares(lost, viewCluster(lost, morning), create({ ...photos, name }));
      if (changed.ok) lost = { ...lost, shares: changed.sharing.shares };
    }
    const { shares = [] } = withShares(declare({}), lost.shares);
    expect(shares.flatMap(({ export_id }) => export_id ?? [])).toHaveLength(1);
    const restored = atOnce(declaredShares(stateWith([]), cluster, shares));
    expect(restored.sharing?.shares).toEqual(lost.shares);
    expect(atOnce(declaredShares(lost, cluster, shares))).toEqual({ changes: [], problems: [] });
  });

  test('cannot change the ID of an export, or use that of another', () => {
    const id = exportIdOf(photos);
    const declared = { ...present(exported.shares?.[0], 'a share'), size: '1GiB' };
    const found = atOnce(
      declaredShares(state, cluster, [
        { ...declared, export_id: 20_001 },
        { ...declared, name: music.name, export_id: id },
      ]),
    );
    expect(found.problems).toEqual([
      {
        pointer: '/shares/0/export_id',
        sentence: `the export of photos has the ID ${id}, which clients use: remove export_id`,
      },
      {
        pointer: '/shares/1/export_id',
        sentence: `${id} is the ID of the export of photos: remove export_id`,
      },
    ]);
  });
});

test('the shares of a declared volume may not be larger than it', () => {
  const volume = { name: 'new' as VolumeName, type: 'replica 3', size: '50GiB', tags: [], options: {} };
  const cluster = { ...declare({}), volumes: [volume] };
  const state = { ...stateWith([]), declaration: { cluster, changedAt: 0 } };
  const wanted = (size: number) => create({ ...photos, volume: volume.name, size });
  const view = viewCluster(state, morning);
  expect(changeShares(state, view, wanted(40 * GiB))).toMatchObject({ ok: true });
  expect(changeShares(state, view, wanted(200 * GiB))).toMatchObject({
    sentence: expect.stringContaining('but only 50 GiB are free. Declare a larger volume'),
  });
});
