// `mortar repair` as an operator types it, with its mistakes.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { inNeedOfRepairs } from '../../support/clusters/in-need-of-repairs.ts';
import { type ServedState, serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

let served: ServedState;
let url: string;
beforeAll(async () => {
  ({ served, url } = await serveOnPort(buildState(inNeedOfRepairs)));
});
afterAll(() => served.api.close());

const mortar = (line: string) => runMortar(line.split(' '), { url });

test('lists what can be repaired', async () => {
  expect((await mortar('repair')).stdout).toMatch(
    /^critical +brick-down +gluster2:\/bricks\/b1\/films +- +Start the brick$/m,
  );
  expect((await mortar('repair -o name --filter code=reserve-off')).stdout).toBe(
    'reserve-off films\nreserve-off music\n',
  );
});

test('shows the details and asks for a missing choice', async () => {
  const { code, stdout } = await mortar('repair quota-full');
  expect(code).toBe(2);
  expect(stdout).toMatch(/^10 GiB +10 GiB .*\n\nChoices:\n {2}New limit: --size SIZE$/m);
  const chosen = await mortar('repair quota-full music --size 20GiB --dry-run');
  expect(chosen.stdout).toMatch(/1\. set the quota of music to 20 GiB.*Nothing was changed\.\n$/s);
});

test.each([
  ['repair brick-dwon', /brick-down/],
  ['repair mode-forced', /there is no finding mode-forced/],
  ['repair reserve-off', /name one of films and music/],
  ['repair reserve-off flims', /no finding reserve-off of flims, only of films and music/],
  ['repair brick-down --size 1GiB', /--size.* is not a choice for the repair of brick-down/],
  ['repair quota-full --size much', /--size: /],
  ['repair quota-full --size 0', /--size/],
  ['repair brick-down -o csv', /only for lists/],
  ['repair --wait', /--wait requires the code/],
])('refuses "%s"', async (line, error) => {
  expect(await mortar(line)).toMatchObject({ code: 1, stdout: '', stderr: expect.stringMatching(error) });
  expect((await mortar('plans -o name')).stdout).toBe('');
});

test('repairs a muted finding after the approval, and journals that', async () => {
  await mortar('mute brick-down');
  const { stdout } = await mortar('repair brick-down');
  expect(stdout).toContain('outdated copies');
  expect((await mortar('repair brick-down')).stdout).toBe(stdout);
  const [, approval = '', id = ''] = /mortar (plan approve (\S+) --hash \S+)/.exec(stdout) ?? [];
  expect((await mortar('repair')).stdout).toContain(id);
  expect((await mortar(approval)).code).toBe(0);
  await served.settle();
  expect((await mortar(`plan show ${id}`)).stdout).toMatch(
    /1 +in progress +1 +start gluster2:.*approved by/s,
  );
});
