// Waits for a bus, which connects in the background.
import type { Bus } from '../../../shared/runtime/bus.ts';

/** Resolves when `bus` is connected, or disconnected if `wanted` is false. */
export function whenConnected(bus: Bus, wanted = true): Promise<void> {
  return new Promise((resolve) => {
    if (bus.isConnected() === wanted) resolve();
    bus.onStatus((isConnected) => isConnected === wanted && resolve());
  });
}
