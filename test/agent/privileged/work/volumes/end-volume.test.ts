// The last look for clients, right before a volume is stopped for its deletion.
import { expect, test } from 'vitest';
import { parseClientList } from '../../../../../agent/privileged/gluster/parse-client-list.ts';
import { runStep } from '../../../../../agent/privileged/orders/run-step.ts';
import type { VerbEdges } from '../../../../../agent/privileged/orders/table.ts';
import type { Step } from '../../../../../shared/model/plan/step.ts';
import { clientList } from '../../../../simulation/gluster/brick-status.ts';

const listOf = (...names: string[]): string => clientList('films', names).stdout;
const withoutRows = 'Client connections for volume films\n\ntotal clients for volume films : 0 \n';

test.each([
  ['no connection', 'done', listOf()],
  ['only daemons', 'done', listOf('glustershd', 'quotad')],
  ['a mount', 'failed', listOf('glustershd', 'fuse')],
  ['a program without a mount', 'failed', listOf('gfapi.qemu')],
  ['a client without a name', 'failed', listOf('unknown')],
  ['no connection, not even of a daemon', 'done', withoutRows],
  ['no brick that responds', 'busy', withoutRows, false],
  ['a list that is cut off', 'busy', listOf('glustershd', 'fuse').split('fuse')[0]!],
])('with %s, the stop is %s', async (_, kind, list, hasOnlineBrick = true) => {
  const volume = { id: 'id', status: 'started' };
  const gluster = {
    readVolume: async () => volume,
    readClients: async () => parseClientList(list, hasOnlineBrick),
    async change() {
      volume.status = 'stopped';
      return { kind: 'accepted' };
    },
  };
  const step = { kind: 'stop-volume', volume: 'films', volumeId: 'id', mustBeUnused: true } as Step;
  expect((await runStep(step, { gluster } as unknown as VerbEdges)).kind).toBe(kind);
  expect(volume.status).toBe(kind === 'done' ? 'stopped' : 'started');
});
