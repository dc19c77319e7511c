// Which disks are mounted after the boot, and when their bricks are started. The lab has the same with systemd and GlusterFS.

import { expect, test } from 'vitest';
import { boot, mount, start, type usual, uuid } from './late-boot.ts';

test.each<[string, Partial<typeof usual>, string[]]>([
  ['is mounted, and its brick is started once', {}, [mount, start]],
  ['leaves its brick to a glusterd that starts later', { glusterdAt: 0 }, [mount]],
  ['is left alone if it was mounted since the boot', { mountedAt: 5 }, []],
  ['is left alone if its unit is disabled', { isEnabled: false }, []],
  ['starts no stopped volume', { isStopped: true }, [mount]],
  ['makes no brick of another directory', { volumeId: uuid.replace('1', '2') }, [mount]],
  ['starts no stopped brick', { other: { isUp: false, hasDirectory: true } }, [mount]],
  ['does not wait for another missing disk', { other: { isUp: false, hasDirectory: false } }, [mount, start]],
])('a disk that is half an hour late %s', async (_, differences, expected) => {
  const { host, changes, runAfter } = await boot(differences);
  await runAfter(1_800_000);
  expect(changes).toEqual([]);
  host.isThere = true;
  for (let run = 0; run < 4; run += 1) await runAfter(5_000);
  expect(changes).toEqual(expected);
});

test.each([
  [5_000, [mount, start]],
  [1_800_000, [mount]],
  [3_600_000, []],
])('a brick whose disk was missing %d ms ago allows %j', async (ms, expected) => {
  const { host, changes, runAfter } = await boot({ other: { isUp: false, hasDirectory: false } });
  Object.assign(host, { isThere: true, other: { isUp: false, hasDirectory: true } });
  await runAfter(ms);
  await runAfter(5_000);
  expect(changes).toEqual(expected);
});
