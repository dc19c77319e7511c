// However many requests come at one moment, the coordinator decides between them.
import fastify from 'fastify';
import { expect, test } from 'vitest';
import { createTurns, inLongTurn, takeTurns } from '../../../coordinator/api/take-turns.ts';
import type { Api } from '../../../coordinator/api/typed-instance.ts';

test('no more requests are looked at in one turn than fit into 20 ms', async () => {
  const api = fastify();
  let time = 0;
  let inThisTurn = 0;
  const turns: number[] = [];
  takeTurns(
    api as unknown as Api,
    createTurns(() => time),
  );
  // Each request takes 5 ms.
  api.addHook('onRequest', (_request, _reply, done) => {
    time += 5;
    if (inThisTurn === 0) {
      setImmediate(() => {
        turns.push(inThisTurn);
        inThisTurn = 0;
      });
    }
    inThisTurn += 1;
    done();
  });
  api.get('/', async () => 'answer');
  const answers = await Promise.all(Array.from({ length: 250 }, () => api.inject('/')));
  expect(answers.every(({ statusCode }) => statusCode === 200)).toBe(true);
  expect(Math.max(...turns)).toBeLessThanOrEqual(4);
});

test('of requests that continue after a pause, each has a turn of its own', async () => {
  const { enqueue, next } = createTurns(() => 0);
  let turn = 0;
  let isOver = false;
  const count = (): void => {
    turn += 1;
    if (!isOver) setImmediate(count);
  };
  setImmediate(count);
  const turns = await Promise.all(
    Array.from(
      { length: 10 },
      () => new Promise<number>((resolve) => enqueue(() => void next().then(() => resolve(turn)))),
    ),
  );
  isOver = true;
  expect(new Set(turns).size).toBe(10);
});

test('after long work, the next one rests for as long', async () => {
  const spans = await Promise.all(
    [1, 2, 3].map(() =>
      inLongTurn(() => {
        const from = performance.now();
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
        return { from, to: performance.now() };
      }),
    ),
  );
  for (const at of [1, 2]) expect(spans[at]!.from - spans[at - 1]!.to).toBeGreaterThan(45);
});
