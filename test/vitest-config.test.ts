// What vitest makes of vitest.config.ts.
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { UserWorkspaceConfig } from 'vitest/config';
import { createVitest } from 'vitest/node';
import config from '../vitest.config.ts';

// Vitest refuses to run them otherwise.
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

test('each project installs its programs before anything else', async () => {
  const root = join(import.meta.dirname, '..');
  const vitest = await createVitest({ root, watch: false, reporters: [] });
  onTestFinished(() => vitest.close());
  const first = vitest.projects.map((project) => [project.config.globalSetup].flat()[0]);
  expect(new Set(first)).toEqual(new Set([join(root, 'test/support/programs/provide-programs.ts')]));
  expect(vitest.getRootProject().config.globalSetup).toEqual([]);
});
