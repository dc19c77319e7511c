// Cases of collect-findings.test.ts about volumes that are mounted, or should be.

import { cutOffLimitMs } from '../../../../coordinator/core/clients/cut-off-clients.ts';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import type { MountsState } from '../../../../shared/model/configuration/configuration-state.ts';
import type { GlusterMount } from '../../../../shared/model/report/gluster-mount.ts';
import { buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { withClients } from '../../../support/reports/pool-clients.ts';
import { sampleMount } from '../../../support/reports/sample-mount.ts';
import { connectedTo } from '../../../support/reports/section-changes.ts';
import { clusterWith, found, seen, withChange } from './finding-cases.ts';

const mounted = (over: Partial<GlusterMount>): State =>
  withChange('gluster2', () => ({ mounts: seen([sampleMount(over)]) }));

function declared(state: MountsState['mounts'][number]['state'], reason: string | null): State {
  const mount = { at: '/mnt/films', volume: 'films', state, reason };
  const part = { state: 'applied', problem: null, difference: [], repaired: null, mounts: [mount] };
  const value = { generation: 1, hash: null, parts: { mounts: part as unknown as MountsState } };
  return withChange('gluster2', () => ({ configuration: seen(value) }));
}

const subject = 'gluster2:/mnt/films';

export const mountCases: [string, () => [string, string, string][], [string, string, string][]][] = [
  ['a mount that answers', () => found(mounted({ isOwn: true })), []],
  [
    'a container that keeps a dead mount',
    () => found(mounted({ deadContainers: [{ pid: 20, program: 'nginx', mountPoint: '/data' }] })),
    [
      [
        'mount-not-answering',
        subject,
        `the mount of films on ${subject} works, but an earlier one is dead in the container of nginx (PID 20, on /data)`,
      ],
    ],
  ],
  [
    'a client without a glusterd',
    () => found(buildState(clusterWith(), { change: withClients(['192.0.2.1']) })),
    [
      [
        'client-stranded',
        'vol1',
        '192.0.2.1 is not connected to any glusterd of the pool, and can lose writes if the bricks of vol1 change',
      ],
    ],
  ],
  [
    'clients that miss a brick',
    () => {
      const clients = ['192.0.2.1', '192.0.2.2'];
      const [change, now] = [connectedTo(clients, clients, []), morning - cutOffLimitMs];
      const { cutOffSince = {} } = reconcile(buildState(clusterWith(), { change, now }), now);
      return found(buildState(clusterWith(), { change, rest: { cutOffSince } }));
    },
    [
      [
        'client-cut-off',
        'vol1',
        'clients of vol1 do not reach all bricks: 192.0.2.1 and 192.0.2.2 are not connected to gluster3:/bricks/b1/vol1-1',
      ],
    ],
  ],
  [
    'a line of fstab that is not mounted',
    () => found(withChange('gluster2', () => ({ unmounted: seen([{ ...sampleMount(), hasFiles: true }]) }))),
    [
      [
        'fstab-unmounted',
        subject,
        `films on ${subject} is in /etc/fstab, but not mounted, and the directory has local files`,
      ],
    ],
  ],
  [
    'a mount over local files',
    () => found(mounted({ isOwn: true, hidesFiles: true })),
    [
      [
        'mount-hides-files',
        subject,
        `the mount on ${subject} hides local files, which are not in the volume`,
      ],
    ],
  ],
  [
    'a mount with older options',
    () => found(declared('mounted', 'it is mounted without ro')),
    [
      [
        'mount-outdated',
        subject,
        `films on ${subject} does not have its declared options: it is mounted without ro`,
      ],
    ],
  ],
  [
    'a mount that hangs',
    () => found(mounted({ answer: 'silent', error: 'it does not answer', isOwn: true })),
    [
      [
        'mount-not-answering',
        subject,
        'the mount of films on gluster2:/mnt/films has not responded since 2026-11-21 09:59:00Z',
      ],
    ],
  ],
  [
    'an undeclared mount that is disconnected',
    () => found(mounted({ answer: 'disconnected', error: 'Transport endpoint is not connected' })),
    [
      [
        'mount-not-answering',
        subject,
        'the mount of films on gluster2:/mnt/films has been disconnected since 2026-11-21 09:59:00Z (not mounted by Mortar): Transport endpoint is not connected',
      ],
    ],
  ],
  [
    'a mount that responds late',
    () => found(mounted({ isSlow: true })),
    [['mount-slow', subject, 'the mount of films on gluster2:/mnt/films responds slowly (more than 5s)']],
  ],
  [
    'a mount that was remounted',
    () => found(mounted({ mended: { at: morning - 60_000, reason: 'its client had ended' } })),
    [
      [
        'mount-mended',
        subject,
        'the mount of films on gluster2:/mnt/films was mounted again at 2026-11-21 09:59:00Z: its client had ended',
      ],
    ],
  ],
  [
    'a mount that waits for its volume',
    () => found(declared('waiting', 'there is no volume films yet')),
    [
      [
        'mount-waiting',
        subject,
        'the mount of films on gluster2:/mnt/films waits: there is no volume films yet',
      ],
    ],
  ],
  [
    'a mount that fails',
    () => found(declared('failing', 'mounting films ends with timeout')),
    [
      [
        'mount-missing',
        subject,
        'films on gluster2:/mnt/films is not mounted: mounting films ends with timeout',
      ],
    ],
  ],
  [
    'a mount that another unit has, whether it is mounted or not',
    () => found(declared('refused', 'there is a unit /etc/fstab, which is not Mortar’s')),
    [
      [
        'mount-missing',
        subject,
        'Mortar cannot mount films on gluster2:/mnt/films: there is a unit /etc/fstab, which is not Mortar’s',
      ],
    ],
  ],
  [
    'a mount that is not declared any more and is in use',
    () => found(declared('leaving', 'target is busy')),
    [
      [
        'mount-missing',
        subject,
        'films on gluster2:/mnt/films is still mounted but no longer declared: target is busy',
      ],
    ],
  ],
  ['a mount that is on its way', () => found(declared('starting', null)), []],
  [
    'a user with two IDs',
    () =>
      found(
        buildState(clusterWith(), {
          change: (report) => {
            const accounts = seen([{ name: 'alice', uid: report.server === 'gluster2' ? 1001 : 1000 }]);
            return { ...report, sections: { ...report.sections, accounts, mounts: seen([sampleMount()]) } };
          },
        }),
      ),
    [
      [
        'user-ids-differ',
        'alice',
        'the user alice has different IDs on machines that mount films: 1000 on gluster1 and gluster3, 1001 on gluster2',
      ],
    ],
  ],
];
