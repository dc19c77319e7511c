// States with a volume `films` of three servers and its shares, for tests.

import type { State } from '../../../coordinator/core/cluster/state.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import type { BrickShare } from '../../../shared/model/report/brick.ts';
import type { BrickDirectoryQuota } from '../../../shared/model/report/directory-quota.ts';
import type { Gluster } from '../../../shared/model/report/gluster.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import type { Share, ShareName } from '../../../shared/model/share/share.ts';
import type { ShareChanges } from '../../../shared/model/share/share-intents.ts';
import { gluster } from '../reports/section-changes.ts';
import { alikeServers, buildState, GiB, onServer, seenValue, type VolumeSpec } from './cluster-builder.ts';

export const photos: Share = {
  ...{ name: 'photos' as ShareName, volume: 'films' as VolumeName },
  ...{ size: 10 * GiB, allow: ['10.0.5.0/24'], nfs: false, rootSquash: false },
};

interface Settings {
  seen?: BrickShare[];
  allow?: string;
  changes?: Partial<ShareChanges>;
  lookupOptimize?: 'on' | 'off';
  aggregateSize?: string;
  isSharded?: boolean;
}

/** The volume has 100 GiB, half of them free. `seen` are the shares that its bricks report; without it, it has no quota. */
export function stateWith(
  shares: readonly Share[],
  { seen, allow, changes, lookupOptimize = 'off', aggregateSize = '0', isSharded }: Settings = {},
): State {
  const options = {
    'cluster.lookup-optimize': lookupOptimize,
    'performance.aggregate-size': aggregateSize,
    ...(isSharded && { 'features.shard': 'on' }),
    ...(seen === undefined ? {} : { 'features.quota': 'on' }),
    ...(allow === undefined ? {} : { 'auth.allow': allow }),
  };
  const bricks = [1, 2, 3].map((n) => `gluster${n}:b1/films`);
  return buildState(
    {
      servers: alikeServers(3, { b1: { freePercent: 50 } }),
      volumes: {
        films: {
          kind: 'replicate',
          members: 3,
          bricks,
          options,
          ...(seen === undefined ? {} : { shares: seen }),
        },
      },
    },
    { rest: { shares, shareChanges: { deleted: [], adopted: [], changedAt: 0, ...changes } } },
  );
}

/** `films` with a quota and a subvolume for each of `sets`, whose three bricks report these limits of directories. */
export function withDirectoryQuotas(
  sets: readonly (BrickDirectoryQuota[] | null)[],
  shape: Pick<VolumeSpec, 'kind' | 'redundancy' | 'shares'> = { kind: 'replicate' },
  hasUnreadQuotas = false,
): State {
  const disks = sets.map((_, at) => `b${at}`);
  const bricks = disks.flatMap((disk) => [1, 2, 3].map((n) => `gluster${n}:${disk}/films`));
  const quota = { limitBytes: null, usedBytes: 0 };
  const films = { shares: [], ...shape, members: 3, bricks, options: { 'features.quota': 'on' }, quota };
  const change = (report: Report): Report => {
    const value = seenValue(report.sections.bricks).map((brick, at) => ({
      ...brick,
      directoryQuotas: sets[at] ?? null,
      hasUnreadQuotas,
    }));
    return {
      ...report,
      sections: { ...report.sections, bricks: { kind: 'seen', seenAt: report.sentAt, value } },
    };
  };
  const servers = alikeServers(3, Object.fromEntries(disks.map((disk) => [disk, {}])));
  return buildState({ servers, volumes: { films } }, { change });
}

/** The volumes `films` and `music`, of which the `limited` ones have quotas. gluster2 reports `other`. */
export function withQuotas(limited: readonly string[], other: Partial<Gluster>): State {
  const volume = (name: string) => ({
    kind: 'replicate' as const,
    members: 3,
    bricks: [1, 2, 3].map((n) => `gluster${n}:b1/${name}`),
    options: { 'features.quota': limited.includes(name) ? 'on' : 'off' },
  });
  return buildState(
    { servers: alikeServers(3, { b1: {} }), volumes: { films: volume('films'), music: volume('music') } },
    {
      change: onServer(
        'gluster2',
        gluster(() => other),
      ),
    },
  );
}
