// Refused hosts, from lines of the log of a real brick.
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createRefusalReader } from '../../../../agent/privileged/observers/refused-hosts.ts';
import { dayMs } from '../../../../shared/lib/time.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';

const log = await readFile(
  join(import.meta.dirname, '../../../fixtures/gluster/10.3/brick-log-refusals.txt'),
  'utf8',
);
const at = Date.parse('2027-01-05T15:57Z');
const refused = ['/', '/shares/a'].map((directory) => ({ address: '10.77.1.3', directory, at }));

async function logging(text: string) {
  const logDirectory = await mkdtemp(join(tmpdir(), 'mortar-refused-'));
  onTestFinished(() => rm(logDirectory, { recursive: true }));
  await mkdir(join(logDirectory, 'bricks'));
  const write = (content: string) => writeFile(join(logDirectory, 'bricks/b-v.log'), content);
  await write(text);
  const clock = { time: at, now: () => clock.time };
  const read = createRefusalReader({ filesystem: systemFilesystem, clock, logDirectory });
  const look = async () =>
    (await read([{ path: '/b/v' }, { path: '/b/w' }] as Brick[])).map((brick) => brick.refused);
  return { write, clock, look };
}

test('each refused host is reported once for each directory, and no accepted one', async () => {
  expect(await (await logging(log + log)).look()).toEqual([refused, undefined]);
});

test('a refusal outlasts the rotation of the log, but not a day', async () => {
  const { write, clock, look } = await logging(log);
  await look();
  await write('');
  expect(await look()).toEqual([refused, undefined]);
  clock.time += dayMs;
  expect(await look()).toEqual([undefined, undefined]);
});

test('a multiplexed brick gets its refusals from the log of the first', async () => {
  expect(await (await logging(log.replaceAll('/b/v', '/b/w'))).look()).toEqual([undefined, refused]);
});

test('only the newest of many hosts are reported', async () => {
  const many = Array.from({ length: 50 }, (_, n) =>
    log.replaceAll('10.77.1.3', `10.1.0.${n}`).replaceAll('15:57', `15:${10 + n}`),
  );
  const [list] = await (await logging(many.join(''))).look();
  expect([list?.length, list?.[0]?.address]).toEqual([16, '10.1.0.49']);
});
