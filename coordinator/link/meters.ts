// Prometheus metrics of this process: memory, event loop, activation times and bus messages. Metrics of the cluster are in
// api/views/cluster-metrics.ts.
import { Counter, collectDefaultMetrics, Gauge, Histogram, Registry } from 'prom-client';
import type { Bus } from '../../shared/runtime/bus.ts';
import type { DroppedMessages } from '../../shared/runtime/dropped-messages.ts';

/** From a pool of three servers up to and beyond the limit for the largest pool. */
const durationBuckets = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5];

/** Gauges of prom-client with names that end in `_total`, which Prometheus reserves for counters. */
const misnamed = ['handles', 'requests', 'resources'].map((kind) => `nodejs_active_${kind}_total`);

/** Returns the meters of this process, and `bus` wrapped to count its messages. */
export function createMeters(bus: Bus, dropped: Pick<DroppedMessages, 'total'>) {
  const registry = new Registry();
  const registers = [registry];
  collectDefaultMetrics({ register: registry });
  for (const name of misnamed) registry.removeSingleMetric(name);
  const activations = new Histogram({
    name: 'mortar_activation_duration_seconds',
    help: 'How long it took to draw all conclusions from what is known, and to save them',
    buckets: durationBuckets,
    registers,
  });
  const received = new Counter({
    name: 'mortar_messages_received_total',
    help: 'Messages of the agents',
    labelNames: ['kind'],
    registers,
  });
  const sent = new Counter({
    name: 'mortar_messages_sent_total',
    help: 'Messages to the agents; an order is said again until its outcome comes',
    labelNames: ['kind'],
    registers,
  });
  new Counter({
    name: 'mortar_messages_dropped_total',
    help: 'Messages that were not understood or were too many',
    registers,
    collect() {
      this.reset();
      this.inc(dropped.total());
    },
  });
  new Gauge({
    name: 'mortar_bus_connected',
    help: 'Whether the bus is there',
    registers,
    collect() {
      this.set(Number(bus.isConnected()));
    },
  });

  return {
    activated: (tookMs: number): void => activations.observe(tookMs / 1000),
    /** Returns all metrics in the Prometheus text format. */
    expose: (): Promise<string> => registry.metrics(),
    bus: {
      publish(subject, data) {
        bus.publish(subject, data);
        sent.inc({ kind: kindOf(subject) });
      },
      subscribe(pattern, handler) {
        const kind = kindOf(pattern);
        return bus.subscribe(pattern, (message) => {
          received.inc({ kind });
          handler(message);
        });
      },
      isConnected: () => bus.isConnected(),
      onStatus: (handler) => bus.onStatus(handler),
      flush: () => bus.flush(),
      close: () => bus.close(),
    } satisfies Bus,
  };
}

/** Returns `beat` for `mortar.v1.beat.*`. There are as many kinds as subjects in subjects.ts. */
function kindOf(subject: string): string {
  return subject.split('.')[2] ?? '';
}
