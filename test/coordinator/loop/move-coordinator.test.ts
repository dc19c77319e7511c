// The new address of a coordinator that moves: told only once it is kept.
import { expect, test } from 'vitest';
import { createMoving } from '../../../coordinator/loop/move-coordinator.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { alikeServers, buildState } from '../../support/clusters/cluster-builder.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

const place = { host: '10.0.0.1', joinPort: 7481, natsPort: 7482 };
const authority = { place, isMoved: false, isHere: (host: string) => host === place.host };
const view = () => buildState({ servers: {}, volumes: {} });

test('a move that is given up is taken back with the present address, also after a restart', async () => {
  const kept: string[] = [];
  const moving = createMoving({
    ...{ authority, live: { view }, clock: createManualClock(), ask() {} },
    store: { keepSecret: (_, text) => void kept.push(text) },
  });
  expect(await moving.moveTo('10.0.0.2')).toEqual({ isHere: false, untold: [] });
  expect(await moving.moveTo('10.0.0.1')).toEqual({ isHere: true, untold: [] });
  expect(moving.place()).toEqual(place);
  // Servers may have noted the other address, so they are told this one from now on.
  expect(JSON.parse(kept.at(-1) ?? '')).toEqual({ ...place, isMoved: true });
});

test('while nothing can be saved, no server is told a new address', async () => {
  let isFull = true;
  let asked = 0;
  const moving = createMoving({
    authority,
    live: { view },
    clock: createManualClock(),
    store: {
      keepSecret() {
        if (isFull) throw new MortarError('store-unavailable', 'the disk is full');
      },
    },
    ask() {
      asked += 1;
    },
  });
  await expect(moving.moveTo('10.0.0.2')).rejects.toThrow('the disk is full');
  expect([moving.place(), asked]).toEqual([null, 0]);
  isFull = false;
  await moving.moveTo('10.0.0.2');
  expect([moving.place()?.host, asked]).toEqual(['10.0.0.2', 1]);
});

test('servers that do not answer are waited for no longer when the clock is set back meanwhile', async () => {
  const clock = createManualClock();
  const moving = createMoving({
    ...{ authority, clock, store: { keepSecret() {} } },
    live: { view: () => buildState({ servers: alikeServers(1, { b1: {} }), volumes: {} }) },
    ask() {},
  });
  const moved = moving.moveTo('10.0.0.2');
  clock.set(0);
  await clock.advance(10_000);
  expect(clock.pending()).toBe(0);
  expect(await moved).toMatchObject({ untold: ['gluster1'] });
});
