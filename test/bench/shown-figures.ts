// The figures that users ask about, in the order of the guide.

/** `bench` and `what` name a line of the baseline. Of several lines with different references, the first is shown. */
export type ShownFigure = readonly [label: string, bench: string, what: string];

export const shownFigures: readonly ShownFigure[] = [
  ['from a crossed threshold to new space', 'growth', 'from the crossed threshold to the new space in df'],
  ['freeing 30% of a subvolume, mixed files', 'balance', '30% of a subvolume is free, with mixed files'],
  ['freeing 30% of a subvolume, large files', 'balance', '30% of a subvolume is free, with large files'],
  [
    'takeover by a standby',
    'failover',
    'until a write after a power cut, of the leader, whose etcd also leads',
  ],
  ['etcd’s database, 50,000 changes', 'etcd', '50,000 changes of 3.4 kB, database'],
  ['its memory', 'etcd', '50,000 changes of 3.4 kB, memory'],
  ['needless expansions', 'forecast', 'beside a threshold of 20% free, needless expansions'],
  [
    'full disks despite a day of warning',
    'forecast',
    'beside node-mixin’s alerts, full disks despite a day of warning',
  ],
  ['full disks in bursts of hours', 'forecast', 'beside node-mixin’s alerts, full disks in bursts of hours'],
  ['data moved if only new files arrive', 'year', 'only new files, moved'],
  [
    'failed appends, rebalances approved after a day',
    'year',
    'appends, approval after a day, appends that failed',
  ],
  ['failed appends, rebalances never approved', 'year', 'appends, no approval, appends that failed'],
  ['fullest of 30 unequal servers', 'placement', '30 servers, unequal disks, fill of the fullest server'],
  ['noticing a dead server among 30', 'mesh', '30 servers, from the failure of a server to its finding'],
  ['probe traffic of an agent', 'mesh', '30 servers, bytes of messages and probes'],
  ['one health check', 'health', 'one health check, time'],
  ['its cluster-wide locks', 'health', 'one health check, cluster-wide locks, on all servers'],
  ['memory on a server', 'footprint', 'memory of both processes'],
  ['CPU on a server', 'footprint', 'CPU of both processes and their children'],
  ['throughput with the agent', 'throughput', 'a server under full load, with the agent'],
  ['installed size of the agent', 'packages', 'installed size, mortar-agent'],
  ['systemd exposure of the root process', 'packages', 'exposure, of 10, mortar-privileged'],
  ['memory of a new coordinator', 'packages', 'memory after the start, mortar-coordinator'],
  ['its CPU with 1,000 servers', 'scale', '1000 servers, CPU'],
  ['deciding on 1,000 volumes', 'activation', 'design size, idle, an activation'],
  ['deciding on 1,000 servers', 'activation', '1000 storage servers, an activation'],
  ['requests for `/v1/health`', 'api', '/v1/health with a token'],
  ['opening the dashboard', 'page', 'first view of overview'],
  ['`mortar status`', 'start', 'mortar status'],
];
