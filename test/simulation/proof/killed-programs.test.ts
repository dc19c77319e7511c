// Runs a whole expansion with the coordinator or an agent killed right before and right after each of its actions. The approved plan must
// be carried out once, or end as its operator requested.
import { describe, expect, test } from 'vitest';
import type { CrashPoint } from '../crash-points/deed-gate.ts';
import { playGrowth, type Story, stories } from '../crash-points/growth-world.ts';
import { type Tap, tapAgents, tapCoordinator } from '../crash-points/tap-deeds.ts';

describe.each(stories)('with an operator who %s', (story) => {
  // Stories with operator actions only use one side, because the plain expansion covers both.
  const sides = story === 'approves' ? (['before', 'after'] as const) : (['before'] as const);

  test('the end is the same, wherever the coordinator is killed', async () => {
    await killEverywhere(story, tapCoordinator, sides);
  });
});

test('a growth comes to the same end, wherever an agent is killed', async () => {
  await killEverywhere('approves', tapAgents, ['before', 'after']);
});

async function killEverywhere(story: Story, tap: Tap, sides: readonly ('before' | 'after')[]): Promise<void> {
  const calm = await play(story, tap, null);
  expect(calm.kills).toBe(0);
  expect(calm.deeds.length).toBeGreaterThan(10);
  for (const point of pointsOf(calm.deeds, sides)) {
    const where = `killed ${point.side} deed ${point.deed}: ${calm.deeds[point.deed]}`;
    const end = await play(story, tap, point);
    expect(end.bugs, where).toEqual([]);
    expect(end.kills, where).toBe(1);
    expect(end.plans, where).toBe(1);
    expect(end.record.status, where).toBe(calm.record.status);
    expect(end.record.plan.hash, where).toBe(end.approvedHash);
    expect(end.accepted, where).toEqual(calm.accepted);
    expect(end.acceptedAfterCancel, where).toEqual([]);
    expect(end.volumes.map(withoutTasks), where).toEqual(calm.volumes.map(withoutTasks));
    expect(end.epochs, where).toEqual([...new Set(end.epochs)].sort((one, other) => one - other));
  }
}

/** Repeated messages do not lead to a new state. */
function pointsOf(deeds: readonly string[], sides: readonly ('before' | 'after')[]): CrashPoint[] {
  return deeds.flatMap((words, deed) =>
    words === deeds[deed - 1] && words !== 'save' ? [] : sides.map((side) => ({ deed, side })),
  );
}

async function play(story: Story, tap: Tap, point: CrashPoint | null) {
  let deeds: readonly string[] = [];
  const end = await playGrowth(story, (cluster) => {
    deeds = tap(cluster, point);
  });
  return { ...end, deeds };
}

/** A task has a different ID in each run. */
function withoutTasks(volumes: unknown): unknown {
  return JSON.parse(JSON.stringify(volumes), (key, value: unknown) => (key === 'task' ? undefined : value));
}
