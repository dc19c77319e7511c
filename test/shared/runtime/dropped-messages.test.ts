// Counted for each sender, logged once for each, within limits.
import { expect, test } from 'vitest';
import { createDroppedMessages } from '../../../shared/runtime/dropped-messages.ts';
import { recordLog } from '../../support/runtime/log-recorder.ts';

test('each sender is logged once and counted, with its newest problem', () => {
  const { log, records } = recordLog();
  let now = 0;
  const dropped = createDroppedMessages(log, () => ++now);
  dropped.drop('mortar.v1.beat.gluster1', 'not JSON');
  dropped.drop('mortar.v1.beat.gluster1', 'protocol 2');
  dropped.drop('mortar.v1.beat.gluster2', 'too many', 'limit');
  expect(dropped.lately()).toEqual([
    { sender: 'mortar.v1.beat.gluster2', reason: 'limit', count: 1, problem: 'too many', droppedAt: 3 },
    {
      sender: 'mortar.v1.beat.gluster1',
      reason: 'not-understood',
      count: 2,
      problem: 'protocol 2',
      droppedAt: 2,
    },
  ]);
  expect(dropped.total()).toBe(3);
  expect(records.map((record) => record.fields)).toEqual([
    { sender: 'mortar.v1.beat.gluster1', problem: 'not JSON' },
    { sender: 'mortar.v1.beat.gluster2', problem: 'too many' },
  ]);
});

test('above a thousand senders the rest is counted as one, and logged once', () => {
  const { log, records } = recordLog();
  const dropped = createDroppedMessages(log, () => 1);
  for (let index = 0; index < 5_000; index += 1) dropped.drop(`sender${index}`, 'not JSON');
  expect(dropped.lately()).toHaveLength(1_001);
  expect(dropped.lately().at(-1)).toMatchObject({ sender: '(everyone else)', count: 4_000 });
  expect(records).toHaveLength(1_001);
});

test('an hour after a flood of made-up senders the next one is told by its name again', () => {
  let now = 0;
  const dropped = createDroppedMessages(recordLog().log, () => now);
  for (let index = 0; index < 1_500; index += 1) dropped.drop(`sender${index}`, 'not JSON');
  now = 3_600_000;
  dropped.drop('gluster1', 'protocol 2');
  expect(dropped.lately()).toMatchObject([{ sender: 'gluster1', count: 1 }]);
});

test('a sender that has behaved for an hour is not told of any more', () => {
  let now = 0;
  const dropped = createDroppedMessages(recordLog().log, () => now);
  dropped.drop('gluster1', 'not JSON');
  now = 3_599_999;
  expect(dropped.lately()).toHaveLength(1);
  now = 3_600_000;
  expect([dropped.lately(), dropped.total()]).toEqual([[], 1]);
});

test('a sender from before the clock was set back is not told of for ever', () => {
  let now = 1_000 * 3_600_000;
  const dropped = createDroppedMessages(recordLog().log, () => now);
  dropped.drop('gluster1', 'not JSON');
  now = 0;
  expect(dropped.lately()).toEqual([]);
});

test('what comes from outside is cut to what a report may carry', () => {
  const dropped = createDroppedMessages(recordLog().log, () => 0);
  dropped.drop('s'.repeat(5_000), 'p'.repeat(5_000));
  expect(dropped.lately()).toMatchObject([{ sender: 's'.repeat(512), problem: 'p'.repeat(1_024) }]);
});
