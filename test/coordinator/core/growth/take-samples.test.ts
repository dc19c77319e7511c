// What becomes a sample of a cluster's subvolumes, and what does not: nothing unknown, nothing that most members cannot confirm, nothing impossible.
import { describe, expect, test } from 'vitest';
import { takeSamples } from '../../../../coordinator/core/growth/take-samples.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import {
  alikeServers,
  buildState,
  GiB,
  morning,
  type StateSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { photos, stateWith } from '../../../support/clusters/shared-volume.ts';

const replica3 = {
  servers: { ...alikeServers(3, { b1: { freePercent: 75 } }), gluster2: { b1: { freePercent: 60 } } },
  volumes: {
    vol1: {
      kind: 'replicate' as const,
      members: 3,
      bricks: ['gluster1:b1/vol1', 'gluster2:b1/vol1', 'gluster3:b1/vol1'],
    },
  },
};
const sampled = (spec: StateSpec = {}) =>
  takeSamples(viewCluster(buildState(replica3, spec), morning)).samples;

test('a subvolume is sampled by its fullest member', () => {
  expect(sampled()).toEqual([
    {
      key: expect.stringMatching(/^aaaaaaaa-\S+ gluster1:\/bricks\/b1\/vol1$/),
      sample: { at: morning, usedBytes: 40 * GiB, sizeBytes: 100 * GiB },
    },
  ]);
});

test('what is kept back counts as used, and a quota is sampled beside the subvolumes', () => {
  const quota = { limitBytes: 50 * GiB, usedBytes: 20 * GiB };
  const vol1 = { ...replica3.volumes.vol1, quota, options: { 'features.quota': 'on' }, reserve: '30' };
  const { samples } = takeSamples(viewCluster(buildState({ ...replica3, volumes: { vol1 } }), morning));
  expect(samples).toMatchObject([
    { sample: { usedBytes: 70 * GiB, sizeBytes: 100 * GiB } },
    { key: expect.stringMatching(/ quota$/), sample: { usedBytes: 20 * GiB, sizeBytes: 50 * GiB } },
  ]);
});

test('a share is sampled with its size, as long as its use is counted', () => {
  const sampledShare = (usedBytes: number | null) => {
    const state = stateWith([photos], { seen: [{ name: 'photos', limitBytes: 10 * GiB, usedBytes }] });
    return takeSamples(viewCluster(state, morning), state.shares).samples.slice(1);
  };
  expect(sampledShare(3 * GiB)).toMatchObject([
    { key: expect.stringMatching(/ \/shares\/photos$/), sample: { usedBytes: 3 * GiB, sizeBytes: 10 * GiB } },
  ]);
  expect(sampledShare(null)).toEqual([]);
});

test.each(['gluster2', 'gluster3'])('the other members speak for %s while it is offline', (name) => {
  expect(sampled({ silentMs: { [name]: 60_000 } })).toMatchObject([
    { sample: { usedBytes: 40 * GiB, sizeBytes: 100 * GiB } },
  ]);
});

describe('no sample is taken', () => {
  test('while more than half of the members are offline', () => {
    expect(sampled({ silentMs: { gluster2: 60_000, gluster3: 60_000 } })).toEqual([]);
  });

  test('while a filesystem cannot be seen', () => {
    const change: NonNullable<StateSpec['change']> = (report) => ({
      ...report,
      sections: {
        ...report.sections,
        filesystems: { kind: 'failed', failedAt: 1, code: 'internal', message: 'no', lastSeenAt: null },
      },
    });
    expect(sampled({ change })).toEqual([]);
  });

  test('of stale capacity beside fresh use', () => {
    // The disk was doubled: the beat already says what is free, the report still how large it was.
    const state = buildState({ ...replica3, servers: alikeServers(3, { b1: { freePercent: 75 } }) });
    const servers = new Map(
      [...state.servers].map(([name, server]) => [
        name,
        {
          ...server,
          beat: server.beat && {
            ...server.beat,
            filesystems: server.beat.filesystems.map((one) => ({ ...one, freeBytes: 175 * GiB })),
          },
        },
      ]),
    );
    expect(takeSamples(viewCluster({ ...state, servers }, morning))).toEqual({ samples: [], left: 0 });
  });
});
