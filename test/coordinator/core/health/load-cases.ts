// What is found in the load of disks and processes, and what only looks similar.
import type { DiskRates } from '../../../../shared/model/report/load.ts';
import {
  buildState,
  GiB,
  morning,
  onServer,
  type VolumeSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { type LoadSpec, loaded, working } from '../../../support/reports/loaded-state.ts';
import { sampleMount } from '../../../support/reports/sample-mount.ts';
import { clusterWith, type findingCases, found, seen } from './finding-cases.ts';

type Found = ReturnType<typeof found>;
const mountPid = 900;

function foundWith(spec: LoadSpec, volume: Partial<VolumeSpec> = {}, now = morning): Found {
  const { servers, volumes } = clusterWith();
  const mount = sampleMount({ connections: { glusterd: '10.0.0.1', brick: '10.0.0.1', pid: mountPid } });
  const change = onServer('gluster3', () => ({ mounts: seen([mount]) }));
  const state = buildState({ servers, volumes: { films: { ...volumes.vol1!, ...volume } } }, { change, now });
  return found(loaded(state, spec), now).filter(
    ([code]) => code === 'disk-slow' || code === 'memory-running-out',
  );
}

/** The disk of gluster3 differs from the others. */
const third = (own: (minute: number) => DiskRates | null, others = working(10, 4)): LoadSpec => ({
  disk: (server, minute) => (server === 'gluster3' ? own(minute) : others),
});
const failing = third(() => working(10, 80));

const slow = (server: string, took = 'write took 80'): Found[number] => [
  'disk-slow',
  `${server}/sdb`,
  `the disk sdb of ${server} slows down films: in the last 15 minutes, a ${took} ms (4 ms on sdb of gluster1)`,
];

/** The mount of gluster3, or its brick, has that many GiB. */
const growing = (hours: number, sizeAt: (hour: number) => number, isMount = true): LoadSpec => ({
  minutes: hours * 60,
  process: (server, minute, pid) =>
    server === 'gluster3' && (pid === mountPid) === isMount ? { memoryBytes: sizeAt(minute / 60) * GiB } : {},
});
const fast = growing(1, (hour) => 1.75 + 6 * hour);

const leak = (kind: string, path: string, [size, rate, rest, time]: string[]): Found[number] => [
  'memory-running-out',
  `gluster3:${path}`,
  `the process of ${kind} ${path} on gluster3 uses ${size} and grows by ${rate} an hour: the remaining ${rest} of memory last about ${time}`,
];
const fastLeak = leak('mount', '/mnt/films', ['7.8 GiB', '6 GiB', '8 GiB', '1h 20m']);
const cacheOf = (size: string) => ({ options: { 'performance.cache-size': size } });

const cases: [string, Parameters<typeof foundWith>, ...Found][] = [
  ['a slow disk', [failing], slow('gluster3')],
  ['a slow disk without copies', [failing, { kind: 'distribute', members: 1 }], slow('gluster3')],
  ['a slow disk with a gap', [third((minute) => (minute === 15 ? null : working(10, 80)))], slow('gluster3')],
  [
    'slow reads',
    [third(() => working(10, 4, 5, 90), working(10, 4, 5, 4))],
    slow('gluster3', 'read took 90'),
  ],
  [
    'a disk that hardly moves',
    [third(() => working(0.2, 5000), working(0.2, 4))],
    slow('gluster3', 'write took 5000'),
  ],
  [
    'a second slow disk',
    [{ disk: (server) => working(10, server === 'gluster1' ? 4 : 80) }],
    slow('gluster2'),
    slow('gluster3'),
  ],
  ['nothing of a burst', [third((minute) => working(10, minute > 12 ? 900 : 4))]],
  ['nothing of a disk that has recovered', [third((minute) => working(10, minute < 13 ? 80 : 4))]],
  ['nothing of an idle disk', [third(() => working(0.1, 900), working(0.1, 4))]],
  ['nothing beside idle partners', [third(() => working(10, 80), working(0, 0))]],
  ['nothing of a disk with more work', [third(() => working(200, 80))]],
  ['nothing of the only disk that reads', [third(() => working(10, 4, 10, 80))]],
  ['nothing of fast disks that differ', [third(() => working(500, 2), working(500, 0.1))]],
  ['nothing of a slow arbiter', [failing, { kind: 'arbiter' }]],
  ['nothing beside a fast arbiter', [third(() => working(10, 1), working(10, 80)), { kind: 'arbiter' }]],
  ['nothing in old samples', [{ ...fast, ...failing }, {}, morning + 120_000]],
  ['a fast leak of a mount', [fast], fastLeak],
  [
    'a slow leak of a brick',
    [growing(24, (hour) => 3.75 + hour / 8, false)],
    leak('brick', '/bricks/b1/vol1-1', ['6.8 GiB', '128 MiB', '9 GiB', '3d']),
  ],
  ['a cache that is larger than the memory', [fast, cacheOf('32GB')], fastLeak],
  ['a mount that has outgrown its cache', [fast, cacheOf('512MB')], fastLeak],
  ['nothing of a cache that fits', [fast, cacheOf('10GB')]],
  ['nothing of a cache that warms up', [growing(0.6, (hour) => 14 * (1 - Math.exp(-2 * hour)))]],
  ['nothing of a process that has stopped growing', [growing(1, (hour) => Math.min(14, 16 * hour))]],
  ['nothing of one jump', [growing(1, (hour) => (hour > 0.9 ? 14 : 1 + hour / 100))]],
  ['nothing of growth that has room for weeks', [growing(24, (hour) => 2 + hour / 50)]],
  [
    'nothing of a restarted process',
    [{ ...fast, process: (...args) => ({ ...fast.process?.(...args), start: args[1] > 50 ? 2 : 1 }) }],
  ],
];

export const loadCases: typeof findingCases = cases.map(([title, given, ...expected]) => [
  title,
  () => foundWith(...given),
  expected,
]);
