// The simulated reader answers from the state of its machine, and fails as the real one does.
import { expect, test } from 'vitest';
import { present } from '../../../shared/lib/assert.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';
import { volumeIdAttribute } from './bricks.ts';
import { createRandom } from './create-random.ts';
import { directoryAt, type Machine, mountOf } from './machine.ts';
import { createSimulatedPool } from './pool.ts';

const brick = '/b/b/vol1';
const volumeId = '11111111-2222-4333-8444-555555555555';

async function describeAfter(change: (machine: Machine) => void) {
  const clock = createManualClock();
  const filesystems = [{ mountPoint: '/b/b', sizeBytes: 400 * 1024 ** 2, device: '/dev/vdb' }];
  const pool = createSimulatedPool({
    clock,
    random: createRandom(7),
    servers: [{ name: 'one', filesystems }],
  });
  const { makeDirectory, daemon, runTask } = pool.server('one');
  makeDirectory(brick);
  present(directoryAt(daemon.machine, brick), brick).node.xattrs.set(volumeIdAttribute, volumeId);
  change(daemon.machine);
  const query = { brick, volumeId, places: ['.', 'missing'], attributes: '' };
  const outcome = runTask('describe', query, { timeoutMs: 1_000 }).catch(({ code }) => code);
  for (let turn = 0; turn < 2; turn += 1) await clock.advance(1_000);
  return outcome;
}

test('it describes the root of a brick, and null for what is missing', async () => {
  expect(await describeAfter(() => {})).toMatchObject([
    { path: '.', attributes: { [volumeIdAttribute]: '11111111222243338444555555555555' } },
    null,
  ]);
});

test.each([
  ['failed', 'command-failed'],
  ['hanging', 'command-timed-out'],
] as const)('on a %s disk, a task ends with %s', async (state, code) => {
  const outcome = await describeAfter((machine) => {
    mountOf(machine, brick).disk.state = state;
  });
  expect(outcome).toBe(code);
});

test('a task fails in a directory that is no brick of the volume', async () => {
  const outcome = await describeAfter((machine) => directoryAt(machine, brick)?.node.xattrs.clear());
  expect(outcome).toBe('command-failed');
});
