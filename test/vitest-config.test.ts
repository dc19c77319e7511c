// Vitest refuses to run projects of one group that have different numbers of workers.
import { expect, test } from 'vitest';
import type { UserWorkspaceConfig } from 'vitest/config';
import config from '../vitest.config.ts';

test('the projects of a group have the same number of workers on any machine', () => {
  const groups = new Map<unknown, unknown>();
  for (const { test: project = {} } of (config.test?.projects ?? []) as UserWorkspaceConfig[]) {
    const workers = project.fileParallelism === false ? 1 : project.maxWorkers;
    const group = project.sequence?.groupOrder;
    expect(workers, `${project.name}`).toEqual(groups.get(group) ?? expect.any(Number));
    groups.set(group, workers);
  }
  expect(groups.size).toBeGreaterThan(1);
});
