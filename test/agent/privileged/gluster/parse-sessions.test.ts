// The geo-replication sessions in the `info` file of a volume.
import { expect, test } from 'vitest';
import { parseSessions } from '../../../../agent/privileged/gluster/parse-store.ts';

const uuid = '3f76bd6e-ae3c-4db1-93c9-e52c9f4b0cc4';

test.each([
  [`secondary1=${uuid}:ssh://backup1::copy:${uuid}`, { user: 'root', host: 'backup1', volume: 'copy' }],
  [`slave2=${uuid}:ssh://geo@backup1.lan::my-copy`, { user: 'geo', host: 'backup1.lan', volume: 'my-copy' }],
])('%s is a session', (line, other) => {
  expect(parseSessions(`type=2\n${line}\nbrick-0=a:-b\n`)).toEqual([{ creator: uuid, ...other }]);
});

test('a volume without a session has none', () => {
  expect(parseSessions('type=2\nvolume-id=x\n')).toEqual([]);
});
