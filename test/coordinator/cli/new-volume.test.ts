// What users assume wrongly about a new volume: that it has its disks to itself, and that any client can resolve its servers.
import { expect, onTestFinished, test } from 'vitest';
import type { Report } from '../../../shared/model/report/report.ts';
import { seen } from '../../../shared/model/report/section.ts';
import {
  alikeServers,
  buildState,
  GiB,
  morning,
  type StateSpec,
} from '../../support/clusters/cluster-builder.ts';
import { declare } from '../../support/clusters/declare.ts';
import { reportingDisks, seenDisk } from '../../support/clusters/seen-disks.ts';
import { serveOnPort } from '../api/served-state.ts';
import { runMortar, spawnMortar } from './run-mortar.ts';

const films = {
  kind: 'replicate' as const,
  members: 3,
  bricks: [1, 2, 3].map((n) => `gluster${n}:b1/films`),
};
const b1 = { freePercent: 60 };
const full = alikeServers(3, { b1 });

async function printed(
  line: string,
  spec: StateSpec = {},
  servers = full,
  declaration = {},
): Promise<string> {
  const { served, url } = await serveOnPort({
    ...buildState({ servers, volumes: { films } }, spec),
    ...declaration,
  });
  onTestFinished(() => served.api.close());
  return (await runMortar(line.split(' '), { url })).stdout;
}

const create = 'volume create scratch --size 10GiB --dry-run';
const blank = [seenDisk('sdx', { sizeBytes: 100 * GiB }), seenDisk('sdy', { sizeBytes: 100 * GiB })];
const withBlank = (gluster3 = blank) => ({
  change: reportingDisks({ gluster1: blank, gluster2: blank, gluster3 }),
});

test('the preview names the volume on the same disks, and the blank disks that avoid it', async () => {
  const text = await printed(create, withBlank());
  expect(text).toContain('scratch shares 3 disks with films (gluster1:/bricks/b1, gluster2:/bricks/b1 and');
  expect(text).toContain(': mortar disk add gluster1:/dev/sdx gluster2:/dev/sdx gluster3:/dev/sdx\n');
});

test('they are also named while the other volume is almost empty', async () => {
  const text = await printed(create, withBlank(), alikeServers(3, { b1: { freePercent: 99 } }));
  expect(text).toContain(': mortar disk add gluster1:/dev/sdx gluster2:/dev/sdx gluster3:/dev/sdx\n');
});

test('a server with a free slot needs no blank disk', async () => {
  const text = await printed(create, withBlank(), { ...full, gluster3: { b1, b2: {} } });
  expect(text).toContain('scratch shares 2 disks with films');
  expect(text).toContain(': mortar disk add gluster1:/dev/sdx gluster2:/dev/sdx\n');
});

test.each([
  ['missing', []],
  ['too small', [seenDisk('sdx', { sizeBytes: 2 * GiB })]],
])('no blank disk is named if the third one is %s', async (_, disks) => {
  const text = await printed(create, withBlank(disks));
  expect(text).toContain('scratch shares 3 disks');
  expect(text).not.toContain('disk add');
});

test('a volume on empty slots shares nothing', async () => {
  expect(await printed(create, withBlank(), alikeServers(3, { b1, b2: {} }))).not.toMatch(/shares|disk add/);
});

test('the preview of a declaration says it too', async () => {
  const { served, url } = await serveOnPort(buildState({ servers: full, volumes: { films } }));
  onTestFinished(() => served.api.close());
  const { stdout: exported } = await runMortar(['export'], { url });
  const input = `${exported}\n[[volumes]]\nname = "scratch"\ntype = "replica 3"\nsize = "10GiB"\n`;
  const { stdout, stderr } = await spawnMortar(['apply', '--dry-run', '-f', '-'], { url, input });
  expect(stdout + stderr).toMatch(/^\* .*; scratch shares 3 disks with films /m);
});

/** The servers resolve gluster1 to what `addressesOn` returns for each. */
const resolving = (addressesOn: (server: string) => string[]) => ({
  change(report: Report): Report {
    const value = (seen(report.sections.names) ?? []).map((answer) =>
      answer.name === 'gluster1' ? { ...answer, addresses: addressesOn(report.server) } : answer,
    );
    return { ...report, sections: { ...report.sections, names: { kind: 'seen', seenAt: morning, value } } };
  },
});

test.each(['volume show films', 'share create photos --volume films --size 1GiB --no-wait'])(
  'mortar %s prints the hosts of the whole pool before the mount command',
  async (line) => {
    expect(await printed(line, {}, alikeServers(4, { b1 }))).toMatch(
      /glusterfs-client\n.*\/etc\/hosts:\n( {2}10\.0\.0\.(\d) gluster\2\n){4}To mount it/,
    );
  },
);

test.each<[string, (server: string) => string[], string]>([
  ['its own loopback', (server) => [server === 'gluster1' ? '127.0.1.1' : '10.0.0.1'], '10.0.0.1 gluster1\n'],
  ['one wrong answer', (server) => [server === 'gluster1' ? '10.9.9.9' : '10.0.0.1'], '10.0.0.1 gluster1\n'],
  ['no answer', () => [], '# address unknown: gluster1\n'],
])('the line of a server with %s', async (_, addressesOn, line) => {
  expect(await printed('volume show films', resolving(addressesOn))).toContain(
    `hosts:\n  ${line}  10.0.0.2 `,
  );
});

test('a declaration supplies an unknown address, and its firewall is named', async () => {
  const firewall = { manage: true, allow: [], nats_on: [], nats_port: 4222 };
  const declaration = { cluster: { ...declare({ gluster1: '10.0.0.1' }), firewall }, changedAt: morning };
  const text = await printed(
    'volume show films',
    resolving(() => []),
    full,
    { declaration },
  );
  expect(text).toMatch(/ {2}10\.0\.0\.1 gluster1\n.*allow under \[firewall\]/s);
});

test('a large pool needs -o wide for all its lines', async () => {
  const servers = alikeServers(22, { b1 });
  expect(await printed('volume show films', {}, servers)).toContain('To show 2 more lines, add: -o wide');
  expect((await printed('volume show films -o wide', {}, servers)).match(/^ {2}10\.0\.0\./gm)).toHaveLength(
    22,
  );
});
