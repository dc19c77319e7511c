// `mortar usage --refresh` never shows old figures as new ones.
import { expect, test } from 'vitest';
import type { UsageView } from '../../../coordinator/api/views/usage-view.ts';
import { awaitUsage } from '../../../coordinator/cli/await-usage.ts';
import type { Client } from '../../../coordinator/cli/client.ts';

type Refreshes = NonNullable<UsageView['refreshes']>;
const ended = (brick: string, more = {}): Refreshes[number] => ({
  brick,
  askedAt: 5,
  isRunning: false,
  ...more,
});

/** The last answer is repeated. */
function awaitAnswers(...answers: Refreshes[]): Promise<UsageView> {
  const client = {
    send: async () => ({ askedAt: 5, bricks: ['a', 'b'] }),
    get: async () => ({ refreshes: answers.length > 1 ? answers.shift() : answers[0] }),
  };
  return awaitUsage(client as unknown as Client, '/v1/volumes/vol1/usage', 0);
}

test('it waits until each brick has ended this request, however long that takes', async () => {
  const earlier = [ended('a'), ended('b', { askedAt: 4, problem: 'past' })];
  const running: Refreshes[] = Array(100).fill([ended('a'), ended('b', { isRunning: true })]);
  const refreshes = [ended('a'), ended('b')];
  expect(await awaitAnswers([], earlier, ...running, refreshes)).toEqual({ refreshes });
});

test.each([
  [[ended('a'), ended('b', { problem: 'I/O error' })], 'cannot scan b: I/O error'],
  [[ended('a')], 'b does not report its scan'],
])('it fails for %j', async (refreshes, sentence) => {
  await expect(awaitAnswers(refreshes)).rejects.toThrow(sentence);
});
