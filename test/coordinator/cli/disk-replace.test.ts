// `mortar disk replace`: what it approves, and what needs more consent.
import { expect, onTestFinished, test } from 'vitest';
import type { LostDisk } from '../../../shared/model/report/lost-disk.ts';
import { buildState, type ClusterSpec } from '../../support/clusters/cluster-builder.ts';
import { lostSubject, reportingLost, withLostDisk, withoutSlots } from '../../support/clusters/lost-disks.ts';
import { bricksOn } from '../../support/plans/replacement-cases.ts';
import { serveOnPort, stored } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const single: ClusterSpec['volumes'] = {
  vol3: { kind: 'distribute', members: 1, bricks: ['gluster3:b1/vol3-1'] },
};

async function replace(line: string, state: LostDisk['state'], answer?: string, volumes = {}) {
  const known = bricksOn('gluster3', { lastKnown: { pendingHeals: 0, files: 10, otherData: [] } }).change!;
  const { served, url } = await serveOnPort(
    buildState(withLostDisk({}, volumes), {
      change: (report) => known(withoutSlots(reportingLost(state)(report))),
    }),
  );
  onTestFinished(() => served.api.close());
  const again = () => runMortar(['disk', 'replace', ...line.split(' ')], { url, answer });
  const ended = await again();
  await served.settle();
  return { ...ended, again, orders: served.orders.map(({ step }) => step.kind), ...stored(served.store) };
}

test.each(['/dev/sdx', 'sdx', 'gluster3:/dev/sdx', 'WD-2'])('swaps a failed disk for %s', async (device) => {
  expect(await replace(`${lostSubject} ${device}`, 'failed')).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('/dev/sdx on gluster3 (100 GiB, serial WD-2) will be formatted'),
    stdout: expect.stringContaining('mortar plan wait repair-'),
    orders: ['release-disk'],
  });
});

test.each<[string, string, LostDisk['state'], string | undefined, object, boolean]>([
  ['a yes', '', 'failed', 'y', {}, true],
  ['a no', '', 'failed', 'n', {}, false],
  ['a script, if the old disk may be usable', '', 'missing', undefined, {}, false],
  ['--yes, if the old disk may be usable', ' --yes', 'missing', undefined, {}, true],
  ['--yes, if it has an only copy', ' --yes', 'missing', undefined, single, false],
  ['a yes, if it has an only copy', '', 'missing', 'y', single, true],
])('with %s', async (_, option, state, answer, volumes, isStarted) => {
  const ended = await replace(`${lostSubject} /dev/sdx${option}`, state, answer, volumes);
  expect(ended).toMatchObject(
    isStarted
      ? { code: 0, orders: ['release-disk'] }
      : { code: 1, orders: [], stderr: expect.stringMatching(/mortar plan approve \S+ --hash/) },
  );
});

test.each([
  [`${lostSubject} /dev/sdx --dry-run`, 0, 'Nothing was changed'],
  [`${lostSubject} sdy`, 2, 'gluster3 has no disk /dev/sdy; blank there: /dev/sdx'],
  ['gluster1:/bricks/b1 /dev/sdx', 1, `only of ${lostSubject}`],
  ['/bricks/b1 /dev/sdx', 1, 'expected SERVER:MOUNT'],
])('"%s" creates no plan', async (line, code, words) => {
  const ended = await replace(line, 'failed');
  expect(ended).toMatchObject({ code, plans: [] });
  expect(ended.stdout + ended.stderr).toContain(words);
  expect(ended.stdout).not.toContain('--device');
});

test('a repeated command names the plan that is in progress', async () => {
  const { again } = await replace(`${lostSubject} sdx`, 'failed');
  expect(await again()).toMatchObject({
    code: 2,
    stdout: expect.stringMatching(/^blocked: .*: repair-\S+ is already repairing it\n$/),
  });
});
