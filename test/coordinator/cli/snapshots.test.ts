// The commands for snapshots, up to the approval of their plans. test/lab/disks/snapshots.test.ts carries them out.
import { expect, onTestFinished, test } from 'vitest';
import {
  type SnapshotSpec,
  snapshotFrom,
  stateWithSnapshots,
} from '../../support/clusters/volume-snapshots.ts';
import { serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const snapshots = [snapshotFrom(5, { name: 'upgrade', isScheduled: false, isActive: true }), snapshotFrom(0)];
const scheduled = snapshotFrom(0).name;

async function mortar(line: string, spec?: SnapshotSpec) {
  const { served, url } = await serveOnPort(stateWithSnapshots(snapshots, spec));
  onTestFinished(() => served.api.close());
  return runMortar(line.split(' '), { url });
}

test('the list has the newest first, and for people the schedule', async () => {
  expect((await mortar('snapshots -o name')).stdout).toBe(`${scheduled}\nupgrade\n`);
  expect((await mortar('snapshots vol1')).stdout).toMatch(
    /^upgrade .* no +yes\n\nSchedule: every 1h, keeping 2\n/m,
  );
  expect((await mortar('snapshots vol1 --no-headers')).stdout).not.toContain('Schedule');
});

test('unknown snapshots are not shown as none', async () => {
  const { stdout, stderr } = await mortar('snapshots', { change: (report) => report });
  expect(stdout).toContain('No known snapshots.');
  expect(stderr).toContain('the snapshots of vol1 are unknown');
});

test('only an inactive snapshot is activated before it is mounted', async () => {
  expect((await mortar(`snapshots vol1 ${scheduled}`)).stdout).toContain(`snapshot activate ${scheduled}\n`);
  const { stdout } = await mortar('snapshots vol1 upgrade');
  expect(stdout).toContain('mount -t glusterfs -o ro gluster1:/snaps/upgrade/vol1 /mnt/snapshot-upgrade\n');
  expect(stdout).not.toContain('snapshot activate');
});

const thick = { pool: { freeGiB: 40, disks: [] } };
const short = { pool: { freeGiB: 1 } };

test.each<[line: string, code: number, words: RegExp, spec: SnapshotSpec]>([
  ['snapshots vol1', 0, /Cannot create a snapshot: .* thin volumes of LVM, and gluster1:/, thick],
  ['snapshots vol1 upgrad', 1, /vol1 has no snapshot upgrad\b.*upgrade/, {}],
  ['snapshots vol9', 1, /no server reports a volume called vol9/, {}],
  ['snapshot create vol1 --dry-run', 0, /create the snapshot vol1-\d{8}-\d{6} of vol1/, {}],
  ['snapshot create vol1', 2, /thin volumes of LVM/, thick],
  ['snapshot create vol1', 2, /a snapshot could fill its pool/, short],
  ['snapshot create vol1 upgrade', 2, /already has a snapshot called upgrade/, {}],
  ['snapshot create vol1 a/b', 1, /invalid snapshot name "a\/b": use up to 200 letters/, {}],
  ['snapshot create vol1 all', 1, /GlusterFS reserves this word/, {}],
  ['snapshot delete vol1 all', 1, /vol1 has no snapshot all/, {}],
  ['snapshot delete vol1 upgrade --dry-run', 0, /files that exist only in it are lost/, short],
  ['snapshot delete vol1 upgrade', 2, /no recent data/, { silentMs: { gluster2: 600_000 } }],
])('mortar %s exits with %i and says %s', async (line, expected, words, spec) => {
  const { code, stdout, stderr } = await mortar(line, spec);
  expect(stdout + stderr).toMatch(words);
  expect(code).toBe(expected);
});
