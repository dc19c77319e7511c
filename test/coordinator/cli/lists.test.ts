// Every list takes the same options: its order, rows, columns and format.

import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import type { PlanSummary } from '../../../coordinator/api/views/plan-view.ts';
import { standing } from '../../../coordinator/api/views/standing.ts';
import { planList } from '../../../coordinator/cli/commands/plans.ts';
import { chooseItems } from '../../../coordinator/cli/list/choose.ts';
import type { Field } from '../../../coordinator/columns/field.ts';
import { planWords } from '../../../shared/model/plan/plan-statuses.ts';
import { alikeServers, buildState, policyWith } from '../../support/clusters/cluster-builder.ts';
import { type ServedState, serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const bricksOf = (name: string, disk: string) => [1, 2, 3].map((n) => `gluster${n}:${disk}/${name}`);
const state = buildState(
  {
    servers: alikeServers(10, { b1: { freePercent: 10 }, b2: { freePercent: 60 } }),
    volumes: {
      films: { kind: 'replicate', members: 3, bricks: bricksOf('films', 'b1') },
      archive: { kind: 'replicate', members: 3, bricks: bricksOf('archive', 'b2') },
    },
  },
  { policies: { films: policyWith({ mode: 'off' }) }, silentMs: { gluster7: 3_600_000 } },
);
const slots = '/bricks/b1\n'.repeat(3);
let served: ServedState;
let url: string;
beforeAll(async () => {
  ({ served, url } = await serveOnPort(state));
});
afterAll(() => served.api.close());

test.each<[string, string[], string]>([
  ['names', ['volumes', '-o', 'name'], 'archive\nfilms\n'],
  ['another order', ['volumes', '--sort', '-volume', '-o', 'name'], 'films\narchive\n'],
  ['the column of the names', ['volumes', '--sort', '-name', '-o', 'name'], 'films\narchive\n'],
  [
    'exact values',
    ['volumes', '--columns', 'volume,free', '-o', 'csv'],
    'volume,free\narchive,64424509440\nfilms,10737418240\n',
  ],
  ['a percentage of the size', ['volumes', '--filter', 'free<20%', '-o', 'name'], 'films\n'],
  ['a size', ['volumes', '--filter', 'free>=20GiB', '-o', 'name'], 'archive\n'],
  ['a part of a text', ['volumes', '--filter', 'volume~ARCH', '-o', 'name'], 'archive\n'],
  ['several conditions', ['volumes', '--filter', 'free<20%', '--filter', 'policy!=off', '-o', 'name'], ''],
  ['an age', ['servers', '--filter', 'last-seen>10m', '-o', 'name'], 'gluster7\n'],
  [
    'no titles',
    ['servers', '--columns', 'server', '--no-headers', '--filter', 'bricks-up=100%'],
    'gluster1\ngluster2\ngluster3\n',
  ],
  [
    'a part as the table shows it',
    ['servers', '--filter', 'bricks-up==2/2', '-o=name'],
    'gluster1\ngluster2\ngluster3\n',
  ],
  ['an empty result', ['servers', '--filter', 'role=client'], 'No matching rows.\n'],
  ['a word that no row has now', ['volumes', '--filter', 'decision=growing'], 'No matching rows.\n'],
  ['a word as the table shows it', ['plans', '--filter', 'status=Pending approval'], 'No plans.\n'],
  [
    'an option as the table shows it',
    ['plans', '--status', 'pending approval'],
    'No plans with this status.\n',
  ],
  [
    'a text instead of a number',
    ['top', '--filter', 'full-in=no forecast', '-o', 'name'],
    'archive\nfilms\n',
  ],
  ['rows without a number', ['volumes', '--filter', 'free=-'], 'No matching rows.\n'],
  ['a server without findings', ['findings', '--filter', 'subject=gluster2'], 'No matching rows.\n'],
  [
    'one of several values',
    ['slots', '--filter', 'bricks=films', '--no-headers', '--columns', 'slot'],
    slots,
  ],
  ['a volume without plans', ['plans', '--volume', 'films'], 'No plans.\n'],
  ['a volume without events', ['journal', '--filter', 'volume=films'], 'No matching events.\n'],
  ['an unknown name for programs', ['bricks', '--filter', 'volume=x', '--json'], '{\n  "items": []\n}\n'],
  ['options before the command', ['-o', 'name', '--filter', 'state=offline', 'servers'], 'gluster7\n'],
  [
    'no old figures of an offline server',
    ['servers', '--filter', 'state=offline', '--no-headers', '--columns', 'peers,slots-ok'],
    'unknown  unknown\n',
  ],
  ['the singular', ['server', '--filter', 'state=offline', '-o', 'name'], 'gluster7\n'],
  ['a group without a subcommand', ['tokens', '-o', 'name'], ''],
])('%s', async (_, args, stdout) => {
  expect(await runMortar(args, { url })).toEqual({ code: 0, stdout, stderr: '' });
});

test('a table has offline servers first, then names in their natural order', async () => {
  const { stdout } = await runMortar(['servers', '--columns', 'server'], { url });
  const numbers = stdout.match(/\d+/g)?.map(Number);
  expect(numbers).toEqual([7, 1, 2, 3, 4, 5, 6, 8, 9, 10]);
});

test('--json is the response of the API, and -o yaml has the same values', async () => {
  const { items } = (await served.api.inject('/v1/volumes')).json();
  const json = await runMortar(['volumes', '--json'], { url });
  expect(json.stdout).toBe(`${JSON.stringify({ items }, null, 2)}\n`);
  expect(await runMortar(['volumes', '-o', 'json'], { url })).toEqual(json);
  const yaml = await runMortar(['volumes', '-o', 'yaml'], { url });
  expect(parse(yaml.stdout, { version: '1.1' })).toEqual({ items });
  // Readers of YAML 1.1 take a bare "off" for false.
  expect(yaml.stdout).toContain('mode: "off"\n');
});

test.each([
  [['volumes', '--sort', 'fre'], 'unknown column "fre"; did you mean free?\nmortar: columns: volume, kind, '],
  [['volumes', '--filter', 'free<5 foo'], '--filter free: invalid size "5 foo"'],
  [
    ['servers', '--filter', 'state=offlin'],
    '--filter state: unknown value "offlin"; did you mean offline?\n',
  ],
  [
    ['volumes', '--filter', 'policy!=manual'],
    '--filter policy: unknown value "manual"; use off, plan, auto\n',
  ],
  [
    ['plans', '--filter', 'status=runing'],
    '--filter status: unknown value "runing"; did you mean running?\n',
  ],
  [
    ['journal', '--filter', 'event=decidd'],
    '--filter event: unknown value "decidd"; did you mean decided?\n',
  ],
  [
    ['slots', '--filter', 'state=broken'],
    '--filter state: unknown value "broken"; use ok, stale, full, or state~broken to search the text\n',
  ],
  [['mounts', '--filter', 'state=foo'], '--filter state: unknown value "foo"; use answers, silent, '],
  [['volumes', '--filter', 'decision=grow'], '--filter decision: unknown value "grow"; '],
  [['servers', '--filter', 'gluster=9'], 'the list has no 9'],
  [['df', '--filter', 'name=fims'], 'the list has no fims; did you mean films?\n'],
  [['findings', '--filter', 'subject=gluster99'], 'nothing is called gluster99; did you mean gluster9?\n'],
  [
    ['findings', '--filter', 'subject=elsewhere'],
    'no server, volume, share or finding is called elsewhere\n',
  ],
  [['servers', '--filter', 'server='], 'invalid filter "server=": the value is empty; '],
  [['volumes', '--filter', 'volume=flims'], 'no server reports a volume called flims; did you mean films?\n'],
  [['mounts', '--filter', 'volume=flims'], 'no server reports a volume called flims; did you mean films?\n'],
  [
    ['slots', '--filter', 'server!=gluser1'],
    'no server called gluser1 has reported; did you mean gluster1?\n',
  ],
  [['findings', '--filter', 'code=brick-dwn'], 'code is unknown: "brick-dwn"; did you mean brick-down?\n'],
  [['findings', 'brick-down', 'gluster99'], 'nothing is called gluster99; did you mean gluster9?\n'],
  [
    ['policy', 'films', '--set', 'placement.excludeServers=gluster99'],
    'placement.excludeServers: no server called gluster99 has reported; did you mean gluster9?\nmortar: To exclude ',
  ],
  [['policy', '--set', 'placement.allowTags=sdd'], 'placement.allowTags: no slot has the tag sdd'],
  [
    ['policy', '--set', 'placement.excludeServers=x9'],
    'placement.excludeServers: no server called x9 has reported',
  ],
  [
    ['config', 'gluser1'],
    'unknown server gluser1: it is not declared and has not reported; did you mean gluster1?\n',
  ],
  [
    ['token', 'create', ''],
    'name must be a word of letters, digits, ".", "_" and "-", such as alice (found "")\n',
  ],
  [['servers', '--zone', 'rack9'], 'no server is in the zone rack9'],
  [['volumes', '--filter', 'free'], 'invalid filter "free": use for example "free<20%"'],
  [['volumes', 'films', '-o', 'csv'], '-o csv is only for lists\n'],
  [['volumes', 'films', '--sort', 'free'], '--sort is only for lists\n'],
  [['volumes', '--columns', 'free', '--json'], '--columns is only for tables and csv\n'],
  [['journal', '--since', 'noon'], 'invalid time "noon": use 2h, 3d, 2026-12-20 or "2026-12-20 18:30"\n'],
])('mortar %j is refused with the correct form', async (args, message) => {
  const { code, stdout, stderr } = await runMortar(args, { url });
  expect([code, stdout]).toEqual([1, '']);
  expect(stderr.slice(0, `mortar: ${message}`.length)).toBe(`mortar: ${message}`);
});

test.each([
  ['seen<1h', [90, -30]],
  ['created<1h', [90, -30]],
  ['created>1h ago', [7200]],
  ['created<1970-01-02', [7200]],
  ['created<today', [7200]],
  ['created>yesterday', [7200, 90, -30]],
])('%s: a duration means the same for ages and for dates', (condition, found) => {
  const now = 86_400_000 + 3_600_000;
  const fields: Field<number>[] = [
    { title: 'SEEN', kind: 'duration', value: (age) => 1000 * Math.abs(age) },
    { title: 'CREATED', kind: 'time', value: (age) => now - 1000 * age },
  ];
  expect(chooseItems({ fields }, [7200, 90, -30], { filter: [condition] }, now)).toEqual(found);
});

test('a terminal says how to see the columns that it leaves out', async () => {
  await runMortar(['share', 'create', 'photos', '--volume', 'films', '--size', '1GiB', '--no-wait'], { url });
  const advice = 'To show the mount command, add: -o wide\n';
  expect((await runMortar(['shares'], { url, width: 80 })).stdout).toContain(advice);
  expect((await runMortar(['shares', '-o', 'wide'], { url, width: 80 })).stdout).toContain(
    ' mount -t glusterfs ',
  );
  expect((await runMortar(['shares'], { url })).stdout).not.toContain(advice);
});

test('df adds up volumes and free slots', async () => {
  const { stdout } = await runMortar(['df'], { url });
  expect(stdout).toMatch(/^all volumes +volumes +200 GiB +130 GiB +70 GiB +\[#######---\] +65% +-$/m);
  expect(stdout).toMatch(/^all slots +slots .* 14$/m);
});

test('df and the capacity count a filesystem with two slots once', async () => {
  const servers = alikeServers(2, { b1: {}, b2: { sameAs: 'b1' } });
  const { served, url } = await serveOnPort(buildState({ servers, volumes: {} }));
  onTestFinished(() => served.api.close());
  expect((await runMortar(['df'], { url })).stdout).toMatch(/^all slots +slots +200 GiB /m);
  expect((await served.api.inject('/v1/capacity')).json().emptySlots.freeBytes).toBe(190 * 1024 ** 3);
});

test('top has a line for each volume, the fullest first without a trend', async () => {
  const { stdout } = await runMortar(['top'], { url });
  expect(stdout.match(/^\w+ +no forecast/gm)).toEqual(['films    no forecast', 'archive  no forecast']);
});

test('describe has all that concerns a volume', async () => {
  const { stdout } = await runMortar(['describe', 'films'], { url });
  expect(stdout).toMatch(/^films: replicate, started/);
  for (const title of ['Findings', 'Mounts', 'Policy', 'Volume options', 'Last events'])
    expect(stdout).toContain(`\n\n${title}\n`);
  expect(stdout).toMatch(/^mode +off$/m);
  expect(stdout).not.toContain('Options:');
});

test('a period limits the journal', async () => {
  const since = (time: string) => runMortar(['journal', '--since', time, '--json'], { url });
  await runMortar(['freeze'], { url });
  const all = JSON.parse((await runMortar(['journal', '--json'], { url })).stdout).items;
  expect(all.length).toBeGreaterThan(0);
  expect(JSON.parse((await since('2026-11-21')).stdout).items).toEqual(all);
  expect(JSON.parse((await since('2026-11-21 10:01')).stdout).items).toEqual([]);
  expect(JSON.parse((await since('2026/11/21 12:01 +02')).stdout).items).toEqual([]);
  expect(JSON.parse((await since('2026-11-21 10:01+01')).stdout).items).toEqual(all);
  for (const wrong of ['2026-02-30', '2026-11-21 (backup)', '2026-11-21 25:00', '2026-11-21 10:01 +99'])
    expect((await since(wrong)).stderr).toMatch(/invalid time/);
  const until = await runMortar(['journal', '--until', '2026-11-21 09:59'], { url });
  expect(until.stdout).toBe('No matching events.\n');
});

test.each([
  ['status=pending approval', ['proposed']],
  ['status=proposed', ['proposed']],
  ['status!=Pending Approval', ['running']],
  ['status~approval', ['proposed']],
  ['status~propos', ['proposed']],
])('%s: a status has its name in the API and the one in the table', (condition, found) => {
  const plans = (['proposed', 'running'] as const).map(
    (status) => ({ status, standing: standing(planWords[status], 'busy') }) as PlanSummary,
  );
  expect(chooseItems(planList, plans, { filter: [condition] }, 0).map(({ status }) => status)).toEqual(found);
});

test('severities are compared by their rank', () => {
  const field: Field<string> = {
    ...{ title: 'SEVERITY', words: ['info', 'warning', 'critical'], isRanked: true },
    value: (severity) => severity,
  };
  const choose = (choice: object) =>
    chooseItems({ fields: [field] }, ['critical', 'info', 'warning'], choice, 0);
  expect(choose({ filter: ['severity>=warning'] })).toEqual(['critical', 'warning']);
  expect(choose({ sort: 'severity' })).toEqual(['info', 'warning', 'critical']);
});
