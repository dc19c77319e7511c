// Every text in every kind of step, misused by a caller with the coordinator's key: what is more than a name, a path or a
// value is refused before any verb sees it.
import { expect, test } from 'vitest';
import { verifyOrder } from '../../../../agent/privileged/orders/admit.ts';
import type { Order } from '../../../../shared/model/plan/order.ts';
import { signAsCoordinator } from '../../../../shared/protocol/signing.ts';
import { createCrashWorld, self, signingKeys } from '../../../simulation/crash-points/crash-world.ts';
import { verbExamples } from '../../../simulation/crash-points/verb-examples.ts';
import { makeOrder } from './make-order.ts';

/** What becomes of a text that is right. */
const hostile: Record<string, (text: string) => string> = {
  '..': () => '..',
  'a way up': (text) => `${text}/../etc`,
  'a second line': (text) => `${text}\nrm`,
  NUL: (text) => `${text}\0`,
  '-o': () => '-o',
  '--mode=script': () => '--mode=script',
  '64 KiB': (text) => text + 'x'.repeat(64 * 1024),
};

/** As the value of an option: Gluster's command takes only what begins with two dashes for an option of its own. */
const harmless = ['/value: ..', '/value: a way up', '/value: -o'];

test.each(Object.values(verbExamples).flat())('to $name takes no hostile text', async ({ prepare }) => {
  const step = await prepare(await createCrashWorld());
  expect(isTaken(step)).toBe(true);
  const taken = Object.entries(hostile).flatMap(([name, change]) =>
    changedIn(step, change)
      .filter(({ value }) => isTaken(value))
      .map(({ place }) => `${place}: ${name}`),
  );
  expect(taken).toEqual(step.kind === 'set-option' ? harmless : []);
});

function isTaken(step: unknown): boolean {
  const order = makeOrder({ server: self, step: step as Order['step'] });
  return verifyOrder(signAsCoordinator(order, signingKeys), signingKeys.publicPem, self).ok;
}

/** `value` with each of its texts changed, one at a time. */
function changedIn(
  value: unknown,
  change: (text: string) => string,
  place = '',
): { place: string; value: unknown }[] {
  if (typeof value === 'string') return [{ place, value: change(value) }];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, part]) =>
    changedIn(part, change, `${place}/${key}`).map((changed) => ({
      place: changed.place,
      value: Array.isArray(value)
        ? value.with(Number(key), changed.value)
        : { ...value, [key]: changed.value },
    })),
  );
}
