// The server of the backtest must pass every gate, or the bench would measure a rule that never acts.
import { expect, test } from 'vitest';
import { backtest } from './backtest.ts';
import { mortarRule } from './mortar-rule.ts';
import { makeTrace, stepMs } from './traces.ts';

test('a volume that fills steadily is expanded before it is full', () => {
  const { growths, full } = backtest(makeTrace('steady', 1), mortarRule, stepMs);
  expect(growths).toBeGreaterThan(0);
  expect(full).toBe(0);
});
