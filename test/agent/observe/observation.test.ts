// Observers that see, fail, hang and answer nonsense, and what becomes of their sections.
import { describe, expect, test } from 'vitest';
import { createObservation } from '../../../agent/observe/observation.ts';
import type { Observer, Observers } from '../../../agent/observe/observer.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import type { NameResolution } from '../../../shared/model/report/network.ts';
import type { SectionName } from '../../../shared/model/report/report.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

const name = (text: string): NameResolution => ({
  name: text,
  addresses: [],
  error: null,
  isLocal: false,
  isLoopback: false,
});

/** All observers see nothing at once, but `names` does what the test says. */
function observe(look: () => Promise<unknown>, limitMs = 10_000) {
  const clock = createManualClock(1_000);
  const nothing = { limitMs, look: async () => [] };
  const observers = {
    filesystems: nothing,
    slots: nothing,
    gluster: nothing,
    bricks: nothing,
    ports: nothing,
    names: { limitMs, look },
  } as unknown as Observers;
  const changes: string[] = [];
  const observation = createObservation(observers, clock, (section, now) =>
    changes.push(`${section} ${now.kind}`),
  );
  return { clock, observation, changes, names: () => observation.sections().names };
}

/** An observer that answers when the test says so. */
function slow() {
  const calls: PromiseWithResolvers<unknown>[] = [];
  const look: Observer<SectionName>['look'] = () => {
    const call = Promise.withResolvers<unknown>();
    calls.push(call);
    return call.promise as Promise<never>;
  };
  return { calls, look };
}

describe('a section', () => {
  test('has failed before the first look', () => {
    const { names } = observe(async () => []);
    expect(names()).toMatchObject({ kind: 'failed', code: 'not-yet-seen', lastSeenAt: null });
  });

  test('carries what was seen, when the look began, and when it ended', async () => {
    const { calls, look } = slow();
    const { clock, observation, names } = observe(look);
    const done = observation.look(['names']);
    await clock.advance(700);
    calls[0]!.resolve([name('a')]);
    await done;
    expect(names()).toEqual({ kind: 'seen', seenAt: 1_000, value: [name('a')] });
    expect(observation.lookedAt('names')).toBe(1_700);
  });

  test('that fails says why, and when it was last seen', async () => {
    let error: Error | null = null;
    const { clock, observation, names } = observe(async () => {
      if (error) throw error;
      return [];
    });
    await observation.look(['names']);
    error = new MortarError('privileged-unavailable', 'no response');
    await clock.advance(5_000);
    await observation.look(['names']);
    expect(names()).toEqual({
      kind: 'failed',
      failedAt: 6_000,
      code: 'privileged-unavailable',
      message: 'no response',
      lastSeenAt: 1_000,
    });
    error = null;
    await observation.look(['names']);
    expect(names()).toMatchObject({ kind: 'seen', seenAt: 6_000 });
  });

  test.each([
    ['something else', { not: 'a list' }],
    ['a field too few', [{ name: 'a' }]],
    ['a name that is far too long', [name('x'.repeat(300))]],
    ['nothing', undefined],
  ])('of which an observer sees %s has failed, so that the rest of the report is good', async (_, value) => {
    const { observation, names } = observe(async () => value);
    await observation.look(['names']);
    expect(names()).toMatchObject({ kind: 'failed', code: 'bad-output' });
  });

  test('with an endless error message is cut to what a report may hold', async () => {
    const { observation, names } = observe(async () => {
      throw new Error('x'.repeat(100_000));
    });
    await observation.look(['names']);
    expect(names()).toMatchObject({ kind: 'failed', code: 'internal', message: 'x'.repeat(2048) });
  });
});

describe('an observer that hangs', () => {
  test('fails its section at its limit, and keeps no other waiting', async () => {
    const { look } = slow();
    const { clock, observation, changes, names } = observe(look);
    const done = observation.look(['names', 'ports']);
    await clock.advance(0);
    expect(changes).toEqual(['ports seen']);
    await clock.advance(10_000);
    await done;
    expect(names()).toMatchObject({ kind: 'failed', code: 'timed-out', message: 'no response within 10s' });
  });

  test('runs once however many callers there are, and each of them gets a response at once', async () => {
    const { calls, look } = slow();
    const { clock, observation } = observe(look);
    void observation.look(['names']);
    await clock.advance(10_000);
    for (let turn = 0; turn < 5; turn += 1) await observation.look(['names']);
    expect(calls).toHaveLength(1);
  });

  test('is asked again a while after it has answered at last, because its answer is old', async () => {
    const { calls, look } = slow();
    const { clock, observation, names } = observe(look);
    void observation.look(['names']);
    await clock.advance(60_000);
    calls[0]!.resolve([name('old')]);
    await clock.advance(0);
    expect(names().kind).toBe('failed');
    await clock.advance(30_000);
    calls[1]!.resolve([name('new')]);
    await clock.advance(0);
    expect(names()).toEqual({ kind: 'seen', seenAt: 91_000, value: [name('new')] });
  });

  test('rests when it always takes a little longer than it may, however often it is asked', async () => {
    let calls = 0;
    let busyMs = 0;
    const { clock, observation } = observe(async () => {
      calls += 1;
      await new Promise<void>((resolve) => clock.after(11_000, resolve));
      busyMs += 11_000;
      return [];
    });
    for (let second = 0; second < 600; second += 1) {
      if (second % 10 === 0) void observation.look(['names']);
      await clock.advance(1_000);
    }
    expect(calls).toBeLessThanOrEqual(15);
    expect(busyMs).toBeLessThan(600_000 / 3);
  });
});

test('an observer that fails slowly rests before the next look, and callers get the failure at once', async () => {
  let calls = 0;
  const { clock, observation, names } = observe(async () => {
    calls += 1;
    await new Promise<void>((resolve) => clock.after(9_000, resolve));
    throw new MortarError('command-timed-out', 'no answer');
  });
  let isTold = false;
  void observation.look(['names']).then(() => {
    isTold = true;
  });
  await clock.advance(8_000);
  void observation.look(['names']);
  await clock.advance(1_000);
  expect(isTold).toBe(true);
  expect(names()).toMatchObject({ kind: 'failed', code: 'command-timed-out' });
  await clock.advance(9_000);
  expect(calls).toBe(1);
  await clock.advance(1_000);
  expect(calls).toBe(2);
});

test('a look that is asked for during another is done after it, once', async () => {
  const { calls, look } = slow();
  const { clock, observation, names } = observe(look);
  let isDone = false;
  void observation.look(['names']);
  void observation.look(['names']);
  void observation.look(['names']).then(() => {
    isDone = true;
  });
  await clock.advance(0);
  expect(calls).toHaveLength(1);
  calls[0]!.resolve([name('before')]);
  await clock.advance(0);
  expect(isDone).toBe(false);
  calls[1]!.resolve([name('after')]);
  await clock.advance(0);
  expect(isDone).toBe(true);
  expect(names()).toMatchObject({ value: [name('after')] });
  expect(calls).toHaveLength(2);
});

test('a caller does not wait for the looks that others ask for later', async () => {
  const { calls, look } = slow();
  const { clock, observation } = observe(look);
  let isDone = false;
  void observation.look(['names']).then(() => {
    isDone = true;
  });
  for (const turn of [0, 1]) {
    void observation.look(['names']);
    calls[turn]!.resolve([]);
    await clock.advance(0);
  }
  expect([calls.length, isDone]).toEqual([3, true]);
});
