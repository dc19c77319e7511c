// `mortar usage` counts each subvolume once, and says what it does not know.
import { expect, onTestFinished, test } from 'vitest';
import { scannedState } from '../../support/reports/scanned-state.ts';
import { serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

async function usage(unscanned: string[] = []) {
  const { served, url } = await serveOnPort(scannedState(unscanned));
  onTestFinished(() => served.api.close());
  return (await runMortar(['usage', 'vol1'], { url })).stdout.replaceAll(/ +/g, ' ');
}

test('files, directories, disks and leftovers', async () => {
  const text = await usage();
  expect(text).toMatch(
    /^The lists are as of the scan.* usage vol1 --refresh\nScanned: .* ago\nFiles: 60 GiB in 200 files\nSince scan: 10 GiB more on its disks, .*\nDeleted but open: none\nOrphans: 1 GiB in 1 file\n/,
  );
  expect(text).toContain('/films 40 GiB 120\n/films/2026 4 GiB 20\n/<b>logs at least 5 GiB 1\n');
  expect(text).toContain('/films/long.mkv 9 GiB\n/<b>logs/a?[2J 5 GiB\n');
  expect(text).toContain('gluster1:/bricks/b1 50 GiB 31 GiB - 10 GiB 4 GiB 5 GiB\n');
  expect(text).toContain('gluster2:/bricks/b1/old 10 GiB a deleted volume\n');
});

test('directories and owners add up to the total', async () => {
  const text = await usage();
  expect(text).toContain('/<b>logs at least 5 GiB 1\n(all other files) 15 GiB 79\n');
  expect(text).toContain('1001 40 GiB 120\n0 at least 10 GiB 40\n(all other files) 10 GiB 40\n');
});

test('one scanned brick of each subvolume is enough', async () => {
  expect(await usage(['gluster1', 'gluster4'])).toContain('Files: 60 GiB');
});

test('a subvolume without a scan is unknown, not empty', async () => {
  const text = await usage(['gluster3', 'gluster4']);
  expect(text).toMatch(/^No complete scan yet of 1 subvolume.* mortar volume usage vol1 --refresh\n/);
  expect(text).toContain('Files: unknown');
  expect(text).toContain('/films at least 20 GiB');
});
