// Reads the clients of a brick from its state dump.
import { expect, test } from 'vitest';
import { clientsIn } from '../../../../../../agent/privileged/work/hold/program/watch-clients.ts';

test('a state dump shows the clients of one brick and their directories, also if it is multiplexed', () => {
  const connections = [
    ['/b/one', null],
    ['/b/one', '/shares//caf\xc3\xa9/'],
    ['/b/two', '/other'],
    ['/b/one', '/../outside'],
  ].map(
    ([brick, directory], at) =>
      `conn.${at}.id=CTX_ID:1\n${directory ? `conn.${at}.subdir=${directory}\n` : ''}conn.${at}.ref=1\nconn.${at}.bound_xl=${brick}\n`,
  );
  expect(clientsIn(connections.join('').repeat(2), '/b/one')).toEqual({
    count: 3,
    roots: ['.', 'shares/caf\xc3\xa9'],
  });
});
