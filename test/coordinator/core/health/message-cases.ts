// What each finding about agents of other releases, and about what came over the bus and did not fit, follows from.
import { version } from '../../../../shared/lib/version.ts';
import { buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { clusterWith, type findingCases, found } from './finding-cases.ts';

export const messageCases: typeof findingCases = [
  [
    'agents of another release, for each of which there is one',
    () => {
      const state = buildState(clusterWith());
      const servers = [...state.servers].map(([name, server]) => {
        const agentVersion = name === 'gluster2' ? version : '99.1.0';
        return [name, { ...server, report: { ...server.report, agentVersion } }] as const;
      });
      return found({ ...state, servers: new Map(servers) });
    },
    [
      [
        'versions-differ',
        '99.1.0',
        `Mortar 99.1.0 runs on gluster1 and gluster3, but ${version} on the coordinator host`,
      ],
    ],
  ],
  [
    'messages that did not fit, and one server too many',
    () => {
      const wrong = { sender: 'gluster9', reason: 'not-understood' as const, count: 2, problem: 'not JSON' };
      const many = { sender: 'new servers', reason: 'limit' as const, count: 1, problem: 'one too many' };
      return found(buildState(clusterWith(), { rest: { dropped: [wrong, many] } }));
    },
    [
      ['limit-hit', 'new servers', '1 message from new servers was dropped; the last: one too many'],
      ['messages-dropped', 'gluster9', '2 messages from gluster9 were dropped; the last: not JSON'],
    ],
  ],
  [
    'a credential that cannot be renewed',
    () => {
      const state = buildState(clusterWith());
      const renewal = { validMs: 6 * 86_400_000, problem: 'no response from the coordinator' };
      const servers = [...state.servers].map(([name, server]) => {
        const report = name === 'gluster2' ? { ...server.report, sentAt: morning, renewal } : server.report;
        return [name, { ...server, report }] as const;
      });
      return found({ ...state, servers: new Map(servers) });
    },
    [
      [
        'credential-expires',
        'gluster2',
        'the credential of gluster2 for the bus expires at 2026-11-27 10:00:00Z and cannot be renewed: no response from the coordinator',
      ],
    ],
  ],
  [
    'a notification target that rejects everything',
    () => {
      const counts = { delivered: 0, failures: 3, dropped: 0, deliveredAt: null };
      const chat = { name: 'chat', address: 'https://chat.example', waiting: 2, ...counts };
      const stuck = { ...chat, failingSince: morning, problem: 'answered with status 500' };
      const mail = { ...chat, name: 'email', failingSince: null, problem: null };
      return found(buildState(clusterWith(), { rest: { notified: [stuck, mail] } }));
    },
    [
      [
        'notifications-stuck',
        'chat',
        'notifications to chat have failed since 2026-11-21 10:00:00Z (2 waiting): answered with status 500',
      ],
    ],
  ],
];
