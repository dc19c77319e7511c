// What is found of a volume or a share whose quota stops clients before its disks do.
import type { Report } from '../../../../shared/model/report/report.ts';
import { buildState, GiB } from '../../../support/clusters/cluster-builder.ts';
import {
  photos,
  stateWith,
  withDirectoryQuotas,
  withQuotas,
} from '../../../support/clusters/shared-volume.ts';
import { clusterWith, type findingCases, found } from './finding-cases.ts';

/** `vol1` on disks of 100 GiB, half of them free, with a quota of 50 GiB. */
function foundWith(usedGiB: number, freePercent = 50) {
  const cluster = clusterWith(freePercent);
  const [vol1] = Object.values(cluster.volumes);
  if (vol1 === undefined) throw new Error('no volume');
  const quota = { limitBytes: 50 * GiB, usedBytes: usedGiB * GiB };
  const volumes = { vol1: { ...vol1, options: { 'features.quota': 'on' }, quota } };
  return found(buildState({ ...cluster, volumes }));
}

/** `vol1` with the quota `option`, and a quota daemon on gluster2 that runs or not. */
function foundWithDaemon(isQuotaServed: boolean | undefined, option = 'on') {
  const cluster = clusterWith(50);
  const [vol1] = Object.values(cluster.volumes);
  if (vol1 === undefined) throw new Error('no volume');
  const volumes = { vol1: { ...vol1, options: { 'features.quota': option } } };
  const change = (report: Report): Report => {
    const { gluster } = report.sections;
    if (report.server !== 'gluster2' || gluster.kind !== 'seen' || isQuotaServed === undefined) return report;
    const served = { ...gluster, value: { ...gluster.value, isQuotaServed } };
    return { ...report, sections: { ...report.sections, gluster: served } };
  };
  return found(buildState({ ...cluster, volumes }, { change }));
}

const foundOn = (version: string, ...limited: string[]) =>
  found(withQuotas(limited, { version })).filter(([code]) => code === 'quotas-unsafe');

export const quotaCases: typeof findingCases = [
  [
    'a quota that is used up',
    () => foundWith(49),
    [['quota-full', 'vol1', 'vol1 has 2.0% free of its quota of 50 GiB']],
  ],
  [
    'a quota that is nearly used up',
    () => foundWith(45),
    [['quota-low', 'vol1', 'vol1 has 10.0% free of its quota of 50 GiB, below 20%']],
  ],
  ['nothing of a quota with enough left', () => foundWith(40), []],
  [
    'a quota daemon that is down',
    () => foundWithDaemon(false),
    [
      [
        'quota-daemon-down',
        'gluster2',
        'the quota daemon on gluster2 is down: the quotas and shares of vol1 are not enforced there',
      ],
    ],
  ],
  ['nothing of a quota daemon that runs', () => foundWithDaemon(true), []],
  ['nothing of a quota daemon that GlusterFS does not show', () => foundWithDaemon(undefined), []],
  ['nothing of a quota daemon without a quota', () => foundWithDaemon(false, 'off'), []],
  [
    'quotas on two volumes with GlusterFS 11',
    () => foundOn('11.1', 'films', 'music'),
    [
      [
        'quotas-unsafe',
        'servers',
        'films and music have quotas, but GlusterFS 11 can only serve those of one volume per pool: their clients can hang',
      ],
    ],
  ],
  ['nothing of quotas on one volume', () => foundOn('11.1', 'music'), []],
  ['nothing of quotas on two volumes with GlusterFS 10', () => foundOn('10.3', 'films', 'music'), []],
  [
    'full quotas that were set by hand',
    () =>
      found(
        withDirectoryQuotas([
          [
            { path: '/team', unit: 'bytes', limit: GiB, used: 2 * GiB },
            { path: '/team', unit: 'files', limit: 100, used: 90, directories: 8 },
            { path: '/roomy', unit: 'bytes', limit: GiB, used: 0.9 * GiB },
          ],
        ]),
      ),
    [
      [
        'directory-quota-full',
        'films/team',
        'the directory /team of films has 0.0% free of its quota of 1 GiB',
      ],
      [
        'file-quota-full',
        'films/team',
        'the directory /team of films has 2.0% free of its quota of 100 files',
      ],
    ],
  ],
  [
    'quotas that are not read',
    () => found(withDirectoryQuotas([[]], undefined, true)),
    [
      [
        'quotas-unwatched',
        'films',
        'some quotas of films are not listed or watched: there are too many, or their directories are too deep',
      ],
    ],
  ],
  [
    'a full share',
    () =>
      found(
        stateWith([photos], {
          allow: '/(gluster1|gluster2|gluster3),/shares/photos(10.0.5.*)',
          seen: [{ name: 'photos', limitBytes: photos.size, usedBytes: 9.8 * GiB }],
        }),
      ),
    [['share-full', 'photos', 'the share photos of films has 1.9% free of 10 GiB']],
  ],
];
