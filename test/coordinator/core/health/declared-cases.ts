// Cases of collect-findings.test.ts about what is declared of Gluster and cannot be made so, and about clones.
import {
  alikeServers,
  buildState,
  morning,
  onServer,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { found, seen } from './finding-cases.ts';

const bare = { servers: alikeServers(2, { b1: {} }), volumes: {}, pools: [] };
const declared = declare({ gluster1: '10.0.0.1', gluster2: '10.0.0.2' });

export const declaredCases: [string, () => [string, string, string][], [string, string, string][]][] = [
  [
    'a pool that cannot be formed yet',
    () => found(buildState(bare, { ...declaring(declared), silentMs: {}, change: (report) => report })),
    [
      [
        'not-as-declared',
        'pool',
        'gluster2 is not in the pool of gluster1; the pool cannot be formed now: gluster1 has not applied its configuration yet',
      ],
    ],
  ],
  [
    'two servers of one identity',
    () => {
      const first = seenValue(buildState(bare).servers.values().next().value!.report.sections.gluster);
      const clone = onServer('gluster2', ({ gluster }) => ({
        gluster: seen({ ...seenValue(gluster), uuid: first.uuid }),
      }));
      return found(buildState(bare, { change: clone }), morning);
    },
    [
      [
        'cloned-glusterd',
        'gluster1,gluster2',
        'glusterd has the same UUID 00000000-0000-4000-8000-000000000001 on gluster1 and gluster2: one is a clone of the other',
      ],
    ],
  ],
];
