// Creates a filesystem on a blank disk and mounts it, now and at each boot. It only changes disks that agent.toml or the signed bundle
// declares, or that an operator has named for the place of a dead one, and only while judge-disk.ts finds them blank or partly
// formatted by Mortar.

import { Value } from 'typebox/value';
import { AssertionError } from '../../../../shared/lib/assert.ts';
import { formatSizes } from '../../../../shared/lib/bytes.ts';
import { describeError } from '../../../../shared/lib/errors.ts';
import { mountUnitName } from '../../../../shared/lib/mount-unit-name.ts';
import { hasSerial } from '../../../../shared/lib/serial-number.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { PlainPath } from '../../../../shared/model/report/disk.ts';
import { vacancyPath } from '../../../../shared/model/report/lost-disk.ts';
import { isThere } from '../../../../shared/runtime/files.ts';
import { type DeclaredDisk, type DiskEdges, findDeclared } from '../../disks/disk-edges.ts';
import { type DiskJudgement, judgeDisk, partitionPath } from '../../disks/judge-disk.ts';
import { writeMountUnit } from '../../disks/mount-unit.ts';
import { describeSignatures, readSignatures } from '../../disks/read-signatures.ts';
import type { Applied, Verb } from '../verb.ts';

type FormatDisk = StepOf<'format-disk'>;

/** Partition table, device node, filesystem, mount, and a final check. More turns would mean an endless loop. */
const mostTurns = 6;
/** mkfs.xfs writes a few MiB per TiB and discards nothing. systemd waits for a device for 90 s. */
const limits = { timeoutMs: 100_000, maxOutputBytes: 64 * 1024 };
/** udev creates device names within milliseconds, but may have a backlog. */
const nameLimitMs = 10_000;

export const formatDisk: Verb<'format-disk'> = {
  async isDone(step, { disks }) {
    const declared = await findPermitted(step, disks);
    return declared !== null && isMounted(await judgeDisk(declared, disks));
  },

  async apply(step, edges): Promise<Applied> {
    const declared = await findPermitted(step, edges.disks);
    if (declared === null) {
      const message = `the disk ${step.device} is not declared for ${step.mountPoint} on this server`;
      return { kind: 'refused', message };
    }
    const found = await judgeDisk(declared, edges.disks);
    const reason = whyNot(step, declared, found);
    if (reason !== null) return { kind: 'refused', message: reason };
    try {
      return await carryOn(declared, found, edges.disks);
    } catch (error) {
      if (error instanceof AssertionError) throw error;
      return { kind: 'unknown', message: describeError(error) };
    }
  },
};

async function findPermitted(step: FormatDisk, disks: DiskEdges): Promise<DeclaredDisk | null> {
  const { mountPoint, isUndeclared } = step;
  if (!isUndeclared) return findDeclared(step, disks);
  const isPlain = [mountPoint, step.device].every((path) => Value.Check(PlainPath, path));
  return isPlain && (await isThere(disks.filesystem, vacancyPath(mountPoint, disks.unitDirectory)))
    ? step
    : null;
}

function isMounted(found: DiskJudgement): found is Extract<DiskJudgement, { kind: 'mounted' }> {
  return found.kind === 'mounted' && found.unit.kind === 'own' && found.unit.isEnabled;
}

function whyNot(step: FormatDisk, declared: DeclaredDisk, found: DiskJudgement): string | null {
  if (found.kind === 'refused') return found.sentence;
  const { device } = found;
  if (found.kind === 'mounted' && found.unit.kind !== 'own') {
    return `${device.path} is mounted on ${step.mountPoint} already, and not by Mortar`;
  }
  if (declared.device === null && device.path !== step.device) {
    return `the disk is ${device.path} now, and the step was written for ${step.device}`;
  }
  if (device.sizeBytes !== step.sizeBytes) {
    const [own, wanted] = formatSizes(device.sizeBytes, step.sizeBytes);
    return `${device.path} has ${own}, and the step was written for ${wanted}`;
  }
  if (step.serial !== null && !hasSerial(device.serials, step.serial)) {
    return `${device.path} does not have the serial number ${step.serial}, for which the step was written`;
  }
  return null;
}

/**
 * Each turn performs one action and then checks the disk again, so the next turn can continue after a crash: unit with a new UUID →
 * partition table with that UUID → filesystem with that UUID → enabled → mounted. After a crash right after the first action, the unit is
 * unused, and the next attempt writes another one.
 */
async function carryOn(declared: DeclaredDisk, first: DiskJudgement, disks: DiskEdges): Promise<Applied> {
  let found = first;
  for (let turn = 0; turn < mostTurns; turn += 1) {
    if (isMounted(found)) {
      return {
        kind: 'applied',
        message: `formatted ${found.device.path} and mounted it on ${declared.mountPoint}`,
      };
    }
    const problem = await doNext(declared, found, disks);
    if (problem !== null) return problem;
    found = await judgeDisk(declared, disks);
  }
  return {
    kind: 'failed',
    message: `cannot finish the disk for ${declared.mountPoint}: it is ${found.kind}`,
  };
}

/** Performs the next action; null on success. */
async function doNext(
  declared: DeclaredDisk,
  found: DiskJudgement,
  disks: DiskEdges,
): Promise<Applied | null> {
  switch (found.kind) {
    case 'refused':
      return { kind: 'failed', message: found.sentence };
    case 'blank': {
      const uuid = disks.newUuid();
      const { hasPartition } = declared;
      const { path } = found.device;
      const writer = await disks.devices.writerOf(path);
      if (writer !== null) return { kind: 'refused', message: `${path} is open for writing by ${writer}` };
      await writeMountUnit({ ...declared, device: declared.device ?? path, uuid }, disks);
      return hasPartition ? makeTable(path, uuid, disks) : makeFilesystem(path, uuid, [], disks);
    }
    case 'begun': {
      const { target, filesystem, unit } = found;
      if (target === null) return announcePartition(found.device.path, disks);
      if (filesystem === 'made') return mount(declared, unit.uuid, disks);
      // Forced only over its own incomplete filesystem, which the kernel refuses to mount.
      return makeFilesystem(target.path, unit.uuid, filesystem === 'half-made' ? ['-f'] : [], disks);
    }
    case 'mounted':
      return systemctl(['enable', mountUnitName(declared.mountPoint)], disks);
  }
}

async function makeTable(path: string, uuid: string, disks: DiskEdges): Promise<Applied | null> {
  // Writing the unit may take seconds on a busy system disk. Unlike mkfs.xfs, sgdisk replaces whatever was created in the meantime.
  const found = describeSignatures(await readSignatures(path, disks.runCommand));
  if (found !== '') return { kind: 'failed', message: `${path} is no longer blank: it has ${found}` };
  const words = [
    '--new=1:0:0',
    '--typecode=1:8300',
    `--disk-guid=${uuid}`,
    `--partition-guid=1:${disks.newUuid()}`,
  ];
  return run('/usr/sbin/sgdisk', [...words, path], disks);
}

/**
 * sgdisk asks the kernel to read the partition table again. partx passes the table to the kernel, which works even if another process has
 * the device open.
 */
async function announcePartition(path: string, disks: DiskEdges): Promise<Applied | null> {
  return (
    (await run('/usr/bin/partx', ['--update', path], disks)) ?? (await awaitName(partitionPath(path), disks))
  );
}

/** Without -f mkfs.xfs refuses a disk that is not blank, which is a last check right before the change. */
function makeFilesystem(
  path: string,
  uuid: string,
  force: readonly string[],
  disks: DiskEdges,
): Promise<Applied | null> {
  // Inodes of 512 bytes have room for Gluster's extended attributes. -K, because discarding a large disk may take minutes.
  return run(
    '/usr/sbin/mkfs.xfs',
    ['-q', '-K', ...force, '-i', 'size=512', '-m', `uuid=${uuid}`, path],
    disks,
  );
}

async function mount({ mountPoint }: DeclaredDisk, uuid: string, disks: DiskEdges): Promise<Applied | null> {
  const unit = mountUnitName(mountPoint);
  return (
    (await awaitName(`${disks.byUuidDirectory}/${uuid}`, disks)) ??
    (await systemctl(['daemon-reload'], disks)) ??
    (await systemctl(['enable', unit], disks)) ??
    (await systemctl(['start', unit], disks))
  );
}

async function awaitName(path: string, disks: DiskEdges): Promise<Applied | null> {
  if (await disks.devices.appears(path, nameLimitMs)) return null;
  return {
    kind: 'failed',
    message: `${path} has not appeared within ${nameLimitMs / 1000}s; is udev running?`,
  };
}

function systemctl(words: readonly string[], disks: DiskEdges): Promise<Applied | null> {
  return run('/usr/bin/systemctl', ['--quiet', ...words], disks);
}

async function run(
  file: string,
  args: readonly string[],
  { runCommand }: DiskEdges,
): Promise<Applied | null> {
  const result = await runCommand({ file, args, ...limits });
  if (result.isTimedOut) return { kind: 'unknown', message: `${file} did not end within 100s` };
  if (result.code === 0) return null;
  const words = result.stderr.trim() || result.stdout.trim() || `it ended with ${result.code}`;
  return { kind: 'failed', message: `${file} ${args.join(' ')}: ${words.slice(0, 1000)}` };
}
