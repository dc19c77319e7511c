// Checks the time after which the coordinator considers an order ended. It must be at least the sum of the time limits of all commands, for
// every kind of step.
import { expect, test } from 'vitest';
import { holdLimitsMs } from '../../../agent/privileged/work/hold/holds.ts';
import { longestRunMs } from '../../../coordinator/core/execution/latest-possible-end.ts';
import type { PlanId } from '../../../shared/model/names.ts';
import { isAdding } from '../../../shared/model/plan/step.ts';
import { signAsCoordinator } from '../../../shared/protocol/signing.ts';
import { createCrashWorld, self, signingKeys } from './crash-world.ts';
import { verbExamples } from './verb-examples.ts';

const examples = Object.values(verbExamples).flat();

test.each(examples)('to $name takes no longer than an order is waited for', async ({ prepare }) => {
  const world = await createCrashWorld();
  const step = await prepare(world);
  const run = world.start();
  const answers = await world.resultOf(run, run.answers);
  const server = world.pool.server(self);
  const { runCommand } = server;
  let limitMs = 0;
  const waitMs = isAdding(step) ? holdLimitsMs.arm + holdLimitsMs.end : 0;
  const counted: typeof runCommand = (command) => {
    if (command.signal === undefined) limitMs += command.timeoutMs;
    return runCommand(command);
  };
  Object.assign(server, { runCommand: counted });
  const [issuedAt, plan] = [world.now(), 'grow-vol1-20261121T000000Z' as PlanId];
  const order = { id: '1.x.0.1', epoch: 1, plan, stepIndex: 0, server: self, issuedAt, step };
  const signed = signAsCoordinator(
    { ...order, ticket: answers!.ticket(), deadline: issuedAt + 600_000 },
    signingKeys,
  );
  expect(await world.resultOf(run, answers!.obey(signed))).not.toBeNull();
  expect(limitMs + waitMs).toBeLessThanOrEqual(longestRunMs);
});
