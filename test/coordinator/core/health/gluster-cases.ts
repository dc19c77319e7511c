// What each finding about GlusterFS itself, and about the clocks that it works by, follows from.
import type { Gluster } from '../../../../shared/model/report/gluster.ts';
import type { Volume } from '../../../../shared/model/volume/volume.ts';
import { buildState, morning, onServer, seenValue } from '../../../support/clusters/cluster-builder.ts';
import { freePorts, tlsProblem } from '../../../support/reports/section-changes.ts';
import { clusterWith, type findingCases, found, seen, withChange } from './finding-cases.ts';

/** What is found where the glusterd of gluster2 says something else. */
const foundWith = (other: Partial<Gluster>) =>
  found(withChange('gluster2', ({ gluster }) => ({ gluster: seen({ ...seenValue(gluster), ...other }) })));

const foundAfter = (rebalance: Partial<Volume['rebalance']>) => {
  const cluster = clusterWith();
  return found(buildState({ ...cluster, volumes: { vol1: { ...cluster.volumes.vol1!, rebalance } } }));
};

/** What is found in a volume with these options after three files were moved to another subvolume. */
const foundAfterMove = (
  options: Record<string, string>,
  task: Partial<Volume['rebalance']> = { files: 3 },
) => {
  const cluster = clusterWith();
  const { bricks, ...vol1 } = cluster.volumes.vol1!;
  const second = bricks.map((brick) => String(brick).replaceAll('b1', 'b2'));
  const rebalance = { taskId: 'task-1', status: 'completed', ...task } as const;
  const volumes = { vol1: { ...vol1, bricks: [...bricks, ...second], options, rebalance } };
  return found(buildState({ ...cluster, volumes }));
};

/** What is found where the messages of these servers were written so many ms before they came. */
const foundLate = (lateMs: Record<string, number>) => {
  const state = buildState(clusterWith());
  const servers = [...state.servers].map(([name, server]) => {
    const sentAt = morning - (lateMs[name] ?? 0);
    return [
      name,
      { ...server, report: { ...server.report, sentAt }, beat: { ...server.beat!, sentAt } },
    ] as const;
  });
  return found({ ...state, servers: new Map(servers) });
};

export const glusterCases: typeof findingCases = [
  [
    'auth.allow with a directory, and without the servers',
    () => foundAfterMove({ 'auth.allow': '/a(web1)' }, { taskId: null, status: 'not-started' }),
    [
      [
        'allow-list-incomplete',
        'vol1',
        "auth.allow of vol1 has directories and does not list all servers, so an expansion would crash its bricks. To list them: gluster volume set vol1 auth.allow '/a(web1),/(gluster1|gluster2|gluster3)'",
      ],
    ],
  ],
  [
    'a volume that any host can mount',
    () => foundAfterMove({ 'auth.allow': '*' }, { taskId: null, status: 'not-started' }),
    [['volume-open', 'vol1', 'any host can mount vol1']],
  ],
  [
    'a list that Mortar keeps, without a new server',
    () => {
      const options = { 'auth.allow': 'gluster1,gluster2', 'user.mortar-hosts': 'gluster1,gluster2' };
      return foundAfterMove(options, { taskId: null, status: 'not-started' });
    },
    [
      [
        'allow-list-behind',
        'vol1',
        'the list of hosts that may mount vol1 does not match its servers and declared mounts yet',
      ],
    ],
  ],
  [
    'who may mount a volume, of which each glusterd has another list',
    () => {
      const { vol1 } = clusterWith().volumes;
      const options = { 'auth.allow': '10.0.0.*,gluster2,gluster3' };
      const state = buildState(
        { ...clusterWith(), volumes: { vol1: { ...vol1!, options } } },
        {
          change: onServer('gluster2', ({ gluster }) => {
            const value = seenValue(gluster);
            const own = { 'auth.allow': '10.0.0.*,gluster1,gluster3' };
            const volumes = value.volumes.map((volume) => ({
              ...volume,
              options: { ...volume.options, ...own },
              checksum: 5,
            }));
            return { gluster: seen({ ...value, volumes }) };
          }),
        },
      );
      return found(state);
    },
    [
      [
        'allow-lists-differ',
        'vol1',
        "auth.allow of vol1 differs between the servers: the peers will reject the next server on which glusterd restarts. Run first: gluster volume set vol1 auth.allow '10.0.0.*,gluster2,gluster3,gluster1'",
      ],
    ],
  ],
  [
    'a glusterd that does not answer',
    () =>
      found(
        withChange('gluster2', () => ({
          gluster: {
            ...{ kind: 'failed', failedAt: morning, code: 'command-failed', lastSeenAt: null },
            message: 'get-state: Connection failed',
          },
        })),
      ),
    [['glusterd-down', 'gluster2', 'glusterd on gluster2 does not respond: get-state: Connection failed']],
  ],
  [
    'an update that has left a server out',
    () => foundWith({ version: '9.6', opVersion: 90_000 }),
    [
      [
        'gluster-versions-differ',
        'servers',
        'the servers run different versions of GlusterFS: 10.3 (op-version 100000) on gluster1 and gluster3; 9.6 (op-version 90000) on gluster2',
      ],
    ],
  ],
  [
    'a certificate that expires',
    () => foundWith({ tlsProblems: [tlsProblem({ isUsable: true, sentence: 'it expires' })] }),
    [['tls-expires', 'gluster2', 'new TLS connections to vol1 on gluster2 will fail: it expires']],
  ],
  [
    'two sets of unusable TLS files',
    () =>
      foundWith({
        tlsProblems: [
          tlsProblem(),
          tlsProblem({ volumes: [], isOfGlusterd: true, sentence: 'b.key is missing' }),
        ],
      }),
    [
      [
        'tls-unusable',
        'gluster2',
        'new TLS connections to vol1 and glusterd on gluster2 fail: a.pem is missing and b.key is missing',
      ],
    ],
  ],
  [
    'a range of brick ports that is used up',
    () => found(withChange('gluster2', freePorts(0))),
    [
      [
        'no-free-port',
        'gluster2',
        'all brick ports of gluster2 are in use, so no other brick can start there',
      ],
    ],
  ],
  ['nothing of the last free port', () => found(withChange('gluster2', freePorts(1))), []],
  [
    'a release that loses files',
    () => foundWith({ version: '11.0' }).slice(1),
    [['rebalance-unsafe', 'servers', 'a rebalance may lose files: GlusterFS 11.0 runs on gluster2']],
  ],
  [
    'a rebalance without a process',
    () => foundAfter({ status: 'started', isProcessGone: true }),
    [
      [
        'rebalance-stuck',
        'vol1',
        'a rebalance or removal of vol1 is shown as running on gluster1, gluster2 and gluster3, but its process has ended',
      ],
    ],
  ],
  [
    'a rebalance that waits',
    () => foundAfter({ status: 'started', isProcessIdle: true }),
    [
      [
        'rebalance-idle',
        'vol1',
        'a rebalance or removal of vol1 is shown as running on gluster1, gluster2 and gluster3, but it makes no progress there',
      ],
    ],
  ],
  [
    'a rebalance that loops',
    () => foundAfter({ status: 'started', isProcessLooping: true }),
    [
      [
        'rebalance-looping',
        'vol1',
        'a rebalance or removal of vol1 cannot finish the move of a sparse file on gluster1, gluster2 and gluster3',
      ],
    ],
  ],
  [
    'a rebalance that failed',
    () => foundAfter({ status: 'failed', failures: 3 }),
    [
      [
        'rebalance-failed',
        'vol1',
        'the last rebalance of vol1 has failed on gluster1 (3 failures), gluster2 (3 failures) and gluster3 (3 failures)',
      ],
    ],
  ],
  [
    'files that were moved while clients rely on the layout',
    () => foundAfterMove({}),
    [
      [
        'files-hidden',
        'vol1',
        'files of vol1 were moved, and cluster.lookup-optimize is on: clients may not find some of them',
      ],
    ],
  ],
  [
    'moved files whose number the replacement of a brick has erased',
    () => foundAfterMove({}, { isReset: true }),
    [
      [
        'files-hidden',
        'vol1',
        'files of vol1 were moved, and cluster.lookup-optimize is on: clients may not find some of them',
      ],
    ],
  ],
  ['nothing of a fix-layout before a replacement', () => foundAfterMove({}, { isReset: true, files: 0 }), []],
  [
    'nothing of files that were moved after that option was turned off',
    () => foundAfterMove({ 'cluster.lookup-optimize': 'off' }),
    [],
  ],
  ['nothing of one that is done', () => foundAfter({ status: 'completed', skipped: 5 }), []],
  [
    'a clock that is behind',
    () => foundLate({ gluster2: 4_000 }),
    [['clock-differs', 'gluster2', 'the clock of gluster2 is 4s behind the others']],
  ],
  [
    'the clock of the coordinator, which is the only one that is wrong',
    () => foundLate({ gluster1: -60_000, gluster2: -60_010, gluster3: -59_990 }),
    [['clock-differs', 'coordinator', 'the clock of the coordinator host is 1m behind the others']],
  ],
  ['nothing of messages that take their time', () => foundLate({ gluster1: 900, gluster2: 20 }), []],
];
