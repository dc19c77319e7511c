// Tests a lab beside bridges and disks that have no record here: their lab's directory was deleted, or is in a chroot or container.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { present } from '../../../shared/lib/assert.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { clearLab } from '../machinery/host/clear-lab.ts';
import {
  type LabRecord,
  labRoot,
  readRecord,
  serverDirectory,
  writeRecord,
} from '../machinery/host/lab-record.ts';
import { bridgeName } from '../machinery/host/network.ts';
import { mustRunSync } from '../machinery/host/run-command.ts';
import { tracesOf } from '../machinery/host/traces.ts';
import { createLab, type Lab } from '../machinery/lab.ts';

const name = 'test-unrecorded';

async function startLab(): Promise<{ lab: Lab; record: LabRecord }> {
  const lab = createLab({ name, servers: 1, disks: 1 });
  onTestFinished(() => lab.stop());
  await lab.start();
  return { lab, record: present(readRecord(name), 'the record') };
}

/** Attaches a formatted disk in another root directory, with the path of the lab's first disk. Returns its device. */
function attachNamesake({ isDeleted }: { isDeleted: boolean }): string {
  const file = join(labRoot(), serverDirectory(name, 1), 'disks/disk1.img');
  const script = `mount -t tmpfs tmpfs "$1"; mkdir -p "$(dirname "$2")"; truncate -s 300M "$2"; mkswap "$2" >&2
    losetup --find --show "$2"; ${isDeleted ? 'rm "$2"' : ''}`;
  return mustRunSync(['unshare', '--mount', 'sh', '-ec', script, 'sh', labRoot(), file]).trim();
}

describeLab('a lab beside parts without a record', () => {
  test('avoids their bridge, and keeps it', async () => {
    const first = await startLab();
    await first.lab.stop();
    const bridge = bridgeName(first.record.subnet);
    mustRunSync(['ip', 'link', 'add', bridge, 'type', 'bridge']);
    onTestFinished(() => void mustRunSync(['ip', 'link', 'delete', bridge]));

    const { lab, record } = await startLab();
    await lab.stop();
    expect(record.subnet).not.toBe(first.record.subnet);
    expect(existsSync(`/sys/class/net/${bridge}`)).toBe(true);
  });

  test('keeps its network when an old record with the same subnet is cleared', async () => {
    const { record } = await startLab();
    const before = tracesOf(record);
    writeRecord({ ...record, name: 'test-old', owner: { ...record.owner, startTicks: 0 } });
    clearLab('test-old');
    expect(tracesOf(record)).toEqual(before);
  });

  test('neither uses nor detaches a disk with the same path', async () => {
    const device = attachNamesake({ isDeleted: false });
    onTestFinished(() => void mustRunSync(['losetup', '--detach', device]));
    const { lab } = await startLab();
    await lab.server(1).formatDisk(1, '/bricks/one');
    await lab.stop();
    expect(mustRunSync(['losetup', device])).toContain(`(${serverDirectory(name, 1)}/`);
  });

  test('does not use a deleted disk with the same path, and detaches it', async () => {
    attachNamesake({ isDeleted: true });
    const { lab } = await startLab();
    await lab.server(1).formatDisk(1, '/bricks/one');
    await lab.stop();
    expect(mustRunSync(['losetup', '--list'])).not.toContain(name);
  });
});
