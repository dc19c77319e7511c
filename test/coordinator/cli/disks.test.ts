// `mortar disks` and `mortar disk add`, up to the declaration. test/browser/manage.test.ts has the disks formatted.
import { expect, onTestFinished, test } from 'vitest';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import {
  alikeServers,
  buildState,
  GiB,
  morning,
  rootFilesystem,
  seenValue,
} from '../../support/clusters/cluster-builder.ts';
import { reportingDisks, seenDisk } from '../../support/clusters/seen-disks.ts';
import { cluster } from '../../support/plans/decided-growth.ts';
import { serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const link = '/dev/disk/by-id/nvme-eui.01' as AbsolutePath;
const heldBy = (name: string) => ({ isBlank: false, holders: [`/dev/${name}` as AbsolutePath] });
const disks = [
  seenDisk('sda', {}, '/'),
  seenDisk('sdb', { ...heldBy('md0'), smart: { health: 'passed', detail: null } }),
  seenDisk('sdc', heldBy('md0')),
  seenDisk('md0', { ...heldBy('dm-0'), serials: [] }),
  seenDisk('dm-0', { serials: [] }, '/bricks/b1'),
  seenDisk('sdd', {}, '/bricks/b2'),
  seenDisk('sde'),
  seenDisk('sdf', { isBlank: false, sentence: '/dev/sdf is not blank: it has ext4' }),
  seenDisk('sdg', { smart: { health: 'failing', detail: '8 pending sectors' } }),
  seenDisk('sdh', { isBlank: null, sentence: 'cannot check /dev/sdh' }),
  seenDisk('sdi', { sizeBytes: 1024 ** 2 }),
  seenDisk('nvme0n1', { serials: ['TWIN'], links: [link] }),
  seenDisk('nvme0n2', { serials: ['TWIN'] }),
];

function withSpare({ sections, ...report }: Report): Report {
  const spare = {
    ...rootFilesystem,
    mountPoint: '/srv/spare' as AbsolutePath,
    deviceNumber: '9:9',
    isRoot: false,
  };
  const locked = {
    ...spare,
    mountPoint: '/srv/locked' as AbsolutePath,
    deviceNumber: '9:8',
    isReadOnly: true,
  };
  const value = [...seenValue(sections.filesystems), spare, locked];
  return { ...report, sections: { ...sections, filesystems: { kind: 'seen', seenAt: morning, value } } };
}

async function serve() {
  const state = buildState(
    { ...cluster(90), servers: alikeServers(4, { b1: {}, b2: {} }) },
    {
      change: (report) =>
        withSpare(reportingDisks({ gluster1: disks, gluster2: disks, gluster4: disks })(report)),
      silentMs: { gluster4: 600_000 },
    },
  );
  const { served, url } = await serveOnPort(state);
  onTestFinished(() => served.api.close());
  return {
    mortar: (line: string, answer?: string) => runMortar(line.split(' '), { url, answer }),
    declared: async () => (await served.api.inject('/v1/cluster/declared')).json().cluster,
  };
}

test('the list shows the use of each disk, also through RAID and LVM', async () => {
  const { mortar } = await serve();
  const { stdout } = await mortar('disks gluster1');
  expect(stdout).toMatch(/^gluster1 +\/dev\/sdb +WD-sdb +100 GiB +bricks +passed +\/bricks\/b1 +vol1/m);
  for (const row of [
    /sda .* system/,
    /sdd .* slot/,
    /sde .* blank/,
    /sdf .* other .* ext4/,
    /failing .* 8 pending/,
  ])
    expect(stdout).toMatch(row);
  expect(stdout).not.toMatch(/dm-0|gluster2/);
  expect((await mortar('slots --server gluster1')).stdout).toMatch(/b1 .* ok .* WD-sdb, WD-sdc$/m);
  expect((await mortar('slots -o csv')).stdout).toMatch(/^server,slot,size,free,bricks,tags,state,/);
});

test('the list names unknown and outdated data', async () => {
  const { stdout, stderr } = await (await serve()).mortar('disks');
  expect(stderr).toContain('the disks of gluster3 are unknown');
  expect(stdout).toMatch(/^gluster4 .* the server is offline$/m);
});

test('nothing is declared without consent to the formatting', async () => {
  const { mortar, declared } = await serve();
  const warning = '/dev/sde on gluster1 (100 GiB, serial WD-sde) will be formatted for /bricks/disk1';
  const { stdout } = await mortar('disk add gluster1:sde --dry-run');
  expect(stdout).toContain(warning);
  expect(await mortar('disk add gluster1:sde', 'n')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining(warning),
  });
  const shown = /--shown \w+/.exec(stdout)?.[0];
  expect((await mortar(`disk add gluster1:nvme0n1 ${shown}`)).stderr).toContain(
    'no longer those of the preview',
  );
  expect(await declared()).toBeNull();
  expect((await mortar(`disk add gluster1:sde ${shown}`)).code).toBe(0);
});

test('the preview says when Mortar begins to manage the names on a server', async () => {
  const { mortar } = await serve();
  await mortar('disk add gluster1:sde');
  const { stdout } = await mortar('disk add gluster1:nvme0n1 gluster2:sde --dry-run');
  expect(stdout.match(/\/etc\/hosts of \w+/g)).toEqual(['/etc/hosts of gluster2']);
});

test('each disk is declared once, by its most lasting name, beside earlier ones', async () => {
  const { mortar, declared } = await serve();
  await mortar('disk add gluster1:/dev/sde gluster2:WD-sde --mount /srv/new/', 'y');
  await mortar('disk add gluster1:nvme0n1 gluster1:nvme0n2');
  expect((await mortar('disk add gluster1:sde')).stderr).toContain('already belongs to the slot /srv/new');
  const first = { serial: 'WD-sde', mount: '/srv/new' };
  expect((await declared()).servers).toMatchObject([
    {
      name: 'gluster1',
      disks: [
        first,
        { device: link, mount: '/bricks/disk1' },
        { device: '/dev/nvme0n2', size: 100 * GiB, mount: '/bricks/disk2' },
      ],
    },
    { name: 'gluster2', disks: [first] },
  ]);
});

test('a mounted filesystem becomes a slot without formatting, and only once', async () => {
  const { mortar, declared } = await serve();
  const added = await mortar('disk add gluster1:/srv/spare/', 'n');
  expect(added).toMatchObject({ code: 0, stdout: expect.not.stringContaining('formatted') });
  const [server] = (await declared()).servers;
  expect(server).toMatchObject({ name: 'gluster1', slots: ['/srv/spare'] });
  expect(server.disks ?? []).toEqual([]);
  expect((await mortar('disk add gluster1:/srv/spare')).stderr).toContain('already belongs to the slot');
});

test.each([
  ['disk add gluster1:/bricks/b2', /already belongs to the slot \/bricks\/b2/],
  ['disk add gluster1:/srv/spare --mount /srv/other', /mounted already/],
  ['disk add gluster1:/', /root filesystem/],
  ['disk add gluster1:/srv/locked', /read-only/],
  ['disk add gluster4:/srv/spare', /offline/],
  ['disk add gluster1:/srv/spare/bricks', /no filesystem for bricks mounted on/],
  ['disks gluster9', /gluster9/],
  ['disk add /dev/sde', /expected SERVER:DEVICE/],
  ['disk add gluster9:sde', /gluster9/],
  ['disk add gluster1:sdz', /has no disk sdz; blank there: \/dev\/sde/],
  ['disk add gluster1:sda', /only blank disks, and \/dev\/sda is mounted on \//],
  ['disk add gluster1:sdb', /already belongs to the slot \/bricks\/b1/],
  ['disk add gluster1:sde gluster1:sdf', /it has ext4/],
  ['disk add gluster1:sdg', /fails its SMART check/],
  ['disk add gluster1:sdh', /cannot check/],
  ['disk add gluster1:sdi', /XFS requires 302 MiB/],
  ['disk add gluster1:TWIN', /use the path/],
  ['disk add gluster1:sde gluster1:WD-sde', /listed twice/],
  ['disk add gluster3:sde', /disks of gluster3 are unknown/],
  ['disk add gluster4:sde', /offline/],
  ['disk add gluster1:sde --mount /bricks/b2', /\/bricks\/b2 is in use/],
  ['disk add gluster1:sde --mount /bricks', /is in use/],
  ['disk add gluster1:sde --mount /etc/new', /no disk can be mounted/],
  ['disk add gluster1:sde --mount new', /mount/],
])('mortar %s is refused', async (line, words) => {
  const { mortar, declared } = await serve();
  expect(await mortar(line)).toMatchObject({ code: 1, stderr: expect.stringMatching(words) });
  expect(await declared()).toBeNull();
});
