// What a machine mounts, and from whom; what a declaration changes about it; and what stands in the way.
import { describe, expect, test } from 'vitest';
import { contentFor } from '../../../../coordinator/core/configuration/compile-bundles.ts';
import {
  compileMounts,
  mountableVolumes,
} from '../../../../coordinator/core/configuration/compile-mounts.ts';
import {
  compareDeclarations,
  leftOutMounts,
} from '../../../../coordinator/core/declared/compare-declarations.ts';
import { exportCluster } from '../../../../coordinator/core/declared/export-cluster.ts';
import { mountObstacles } from '../../../../coordinator/core/declared/mount-obstacles.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { declarationProblems } from '../../../../shared/model/declared/declaration-problems.ts';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import type { DeclaredMount } from '../../../../shared/model/declared/declared-mounts.ts';
import type { HostName } from '../../../../shared/model/names.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import {
  alikeServers,
  buildState,
  morning,
  onServer,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { sampleMount } from '../../../support/reports/sample-mount.ts';

const machines = declare({
  gluster1: '10.0.0.1',
  gluster2: '10.0.0.2',
  gluster3: '10.0.0.3',
  'client:web': '10.0.0.9',
});
const mount = (volume: string, on: string[], at = '/mnt/films', options: string[] = []) =>
  ({ volume, on, at, options }) as unknown as DeclaredMount;
const withMounts = (...mounts: DeclaredMount[]): DeclaredCluster => ({ ...machines, mounts });

function pool(
  status: 'started' | 'stopped' | 'created' = 'started',
  change: (report: Report) => Report = (same) => same,
) {
  const bricks = ['gluster1:b1/f', 'gluster2:b1/f', 'gluster3:b1/f'];
  const volumes = { films: { kind: 'replicate' as const, members: 3, bricks, status } };
  return viewCluster(buildState({ servers: alikeServers(3, { b1: {} }), volumes }, { change }), morning);
}
const mountsOf = (machine: string, declared: DeclaredCluster, cluster = pool()) =>
  compileMounts(declared, machine, mountableVolumes(cluster));

describe('a machine mounts', () => {
  const films = withMounts(mount('films', ['web', 'gluster2']));
  test('by the names of servers where the bricks are on addresses of IPv6', () => {
    const cluster = pool('started', (report) => {
      const value = seenValue(report.sections.gluster);
      const volumes = value.volumes.map((volume) => ({
        ...volume,
        options: { 'transport.address-family': 'inet6' },
        bricks: volume.bricks.map((brick, at) => ({ ...brick, host: `fd00::${at + 1}` as HostName })),
      }));
      const gluster = { kind: 'seen' as const, seenAt: morning, value: { ...value, volumes } };
      return { ...report, sections: { ...report.sections, gluster } };
    });
    expect(mountsOf('web', films, cluster)).toMatchObject([
      { servers: ['gluster1', 'gluster2', 'gluster3'], waits: null },
    ]);
    const { servers } = declare({ gluster1: 'fd00::1', gluster2: 'fd00::2', gluster3: 'fd00::3' });
    expect(mountsOf('web', { ...films, servers }, cluster)).toMatchObject([{ isIpv6: true }]);
    expect(mountsOf('web', films, cluster)?.[0], 'with names on IPv4').not.toHaveProperty('isIpv6');
  });

  test('from all servers that have bricks, itself first', () => {
    expect(mountsOf('web', films)).toEqual([
      {
        ...{ volume: 'films', at: '/mnt/films', options: [], waits: null },
        servers: ['gluster1', 'gluster2', 'gluster3'],
      },
    ]);
    expect(mountsOf('gluster2', films)?.[0]?.servers).toEqual(['gluster2', 'gluster1', 'gluster3']);
  });
  test('nothing where nothing is declared for it, and then its configuration is what it was', () => {
    expect(mountsOf('gluster1', films)).toBeUndefined();
    expect(contentFor(films, 'gluster1')).toEqual(contentFor(machines, 'gluster1'));
  });
  test.each([
    ['which does not exist', pool(), 'music', 'there is no volume music yet'],
    ['which was never started', pool('created'), 'films', 'the volume films is not started'],
    ['which is stopped', pool('stopped'), 'films', 'the volume films is not started'],
    [
      'of an unknown state',
      viewCluster(buildState({ servers: {}, volumes: {} }), morning),
      'films',
      'no server has said yet whether there is a volume films',
    ],
  ])('no volume %s', (_, cluster, volume, waits) => {
    expect(mountsOf('web', withMounts(mount(volume, ['web'])), cluster)).toMatchObject([{ waits }]);
  });
  test('with the same bytes and hash, in whatever order it is declared', () => {
    const [a, b] = [mount('films', ['web'], '/mnt/a'), mount('films', ['web'], '/mnt/b')];
    const volumes = mountableVolumes(pool());
    expect(contentFor(withMounts(a, b), 'web', volumes)).toEqual(
      contentFor(withMounts(b, a), 'web', volumes),
    );
    expect(contentFor(withMounts(a), 'web', volumes).hash).not.toBe(
      contentFor(withMounts(a), 'web', mountableVolumes(pool('stopped'))).hash,
    );
  });
});

describe('another declaration', () => {
  const before = withMounts(mount('films', ['web', 'gluster1']), mount('music', ['web'], '/mnt/music'));
  test.each<[string, DeclaredCluster, string[]]>([
    [
      'adds for all machines alike',
      withMounts(...before.mounts!, mount('films', ['gluster3', 'gluster2'], '/mnt/films', ['ro'])),
      ['add the mount of films on /mnt/films of gluster2 and gluster3 is added (ro)'],
    ],
    [
      'changes options and volumes',
      withMounts(
        mount('films', ['web', 'gluster1'], '/mnt/films', ['ro']),
        mount('films', ['web'], '/mnt/music'),
      ),
      [
        'change the mount of films on /mnt/films of gluster1 and web has the options ro when it is mounted next',
        'change the mount of music on /mnt/music of web becomes one of films',
      ],
    ],
    [
      'removes',
      withMounts(mount('films', ['gluster1'])),
      [
        'remove the mount of films on /mnt/films of web is removed, and unmounted',
        'remove the mount of music on /mnt/music of web is removed, and unmounted',
      ],
    ],
  ])('%s', (_, after, sentences) => {
    const changes = compareDeclarations(before, after);
    expect(changes.map(({ kind, sentence }) => `${kind} ${sentence}`)).toEqual(sentences);
    expect(compareDeclarations(after, after)).toEqual([]);
  });
  test('that leaves a mount out must say so, but not beside its machine', () => {
    expect(leftOutMounts(before, withMounts(mount('films', ['gluster1'])))).toEqual([
      'web:/mnt/films',
      'web:/mnt/music',
    ]);
    expect(leftOutMounts(before, { ...before, clients: [], mounts: [] })).toEqual(['gluster1:/mnt/films']);
  });
});

test('nothing is mounted on, in or above a brick or a slot', () => {
  const places = ['/bricks/b1', '/bricks/b1/f/x', '/bricks', '/bricks/b2'];
  const declared = withMounts(...places.map((at) => mount('films', ['gluster1', 'web'], at)));
  expect(mountObstacles(declared, pool()).map(({ pointer, sentence }) => `${pointer} ${sentence}`)).toEqual([
    '/mounts/0/at on gluster1, /bricks/b1/f, a brick of films, and /bricks/b1 are nested',
    '/mounts/1/at on gluster1, /bricks/b1/f, a brick of films, and /bricks/b1/f/x are nested',
    '/mounts/2/at on gluster1, /bricks/b1/f, a brick of films, and /bricks are nested',
  ]);
});

test('what is mounted already is exported, where it can be declared', () => {
  const mounts = [
    sampleMount(),
    sampleMount({ mountPoint: '/mnt/part' as never, source: 'gluster1:/films/part' }),
    sampleMount({ mountPoint: '/mnt/ä' as never }),
    sampleMount({ mountPoint: '/mnt/known' as never }),
  ];
  const cluster = pool('started', (report) =>
    onServer('gluster1', () => ({ mounts: { kind: 'seen', seenAt: 1, value: mounts } }))(
      onServer('gluster3', () => ({
        mounts: { kind: 'seen', seenAt: 1, value: [sampleMount({ source: 'fd00::1:/films' })] },
      }))(report),
    ),
  );
  const known = mount('films', ['gluster1'], '/mnt/known', ['ro']);
  const exported = exportCluster(withMounts(known), cluster);
  expect(exported.cluster.mounts).toEqual([mount('films', ['gluster1', 'gluster3']), known]);
  expect(exported.omissions).toEqual([
    'the mount of gluster1:/films/part on gluster1:/mnt/part is left out: only a whole volume can be declared',
    'the mount of gluster1:/films on gluster1:/mnt/ä is left out: its path has other letters than A-Z a-z 0-9 . _ : + @ -',
  ]);
  expect(declarationProblems(exported.cluster)).toEqual([]);
});

test('an export keeps the options of each host, and leaves out bind mounts of a directory', () => {
  const byHost: Record<string, Parameters<typeof sampleMount>[0]> = {
    gluster1: { flags: ['acl', 'ro'] },
    gluster2: { isReadOnly: true },
    gluster3: { isBoundPart: true },
  };
  const cluster = pool('started', (report) =>
    onServer(report.server, () => ({
      mounts: { kind: 'seen', seenAt: 1, value: [sampleMount(byHost[report.server])] },
    }))(report),
  );
  expect(exportCluster(withMounts(), cluster).cluster.mounts).toEqual([
    mount('films', ['gluster1'], '/mnt/films', ['acl', 'ro']),
    mount('films', ['gluster2'], '/mnt/films', ['ro']),
  ]);
});
