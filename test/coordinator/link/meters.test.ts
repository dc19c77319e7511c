// What the process says of itself: each message by its kind, what was dropped, how long activations took.
import { expect, test } from 'vitest';
import { createMeters } from '../../../coordinator/link/meters.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { everyServer, subjects } from '../../../shared/protocol/subjects.ts';
import { createMemoryBus } from '../../support/bus/memory-bus.ts';

test('messages are counted by kind, activations by how long they took', async () => {
  const memory = createMemoryBus();
  const client = memory.connect();
  const meters = createMeters(client, { total: () => 7 });
  const heard: string[] = [];
  const end = meters.bus.subscribe(everyServer.beat, ({ subject }) => void heard.push(subject));
  const agent = memory.connect();
  const [one, two] = ['gluster1', 'gluster2'] as ServerName[] as [ServerName, ServerName];
  for (const server of [one, two, two]) agent.publish(subjects.beat(server), new Uint8Array());
  await agent.flush();
  end();
  agent.publish(subjects.beat(one), new Uint8Array());
  meters.bus.publish(subjects.order(one), new Uint8Array());
  await agent.flush();
  meters.activated(30);
  client.setConnected(false);

  expect(heard).toHaveLength(3);
  const lines = (await meters.expose()).split('\n');
  expect(lines).toEqual(
    expect.arrayContaining([
      'mortar_messages_received_total{kind="beat"} 3',
      'mortar_messages_sent_total{kind="order"} 1',
      'mortar_messages_dropped_total 7',
      'mortar_bus_connected 0',
      'mortar_activation_duration_seconds_bucket{le="0.025"} 0',
      'mortar_activation_duration_seconds_bucket{le="0.05"} 1',
      'mortar_activation_duration_seconds_sum 0.03',
    ]),
  );
  expect(lines.some((line) => line.startsWith('nodejs_eventloop_lag_p99_seconds '))).toBe(true);
});
