// Reads the fill of the thin pools from the kernel, and the room of the volume groups from LVM. Neither waits for LVM's lock or for a
// full pool.
import { MortarError } from '../../../shared/lib/errors.ts';
import { mostImages, type ThinPoolStatus } from '../../../shared/model/report/thin-pool.ts';
import type { LookValue } from '../../../shared/protocol/privileged.ts';
import { onOneLine, type RunCommand } from '../../../shared/runtime/run-command.ts';

const limits = { timeoutMs: 25_000, maxOutputBytes: 1024 * 1024 };
const sectorBytes = 512;
const metadataBlockBytes = 4096;
const modes: Readonly<Record<string, ThinPoolStatus['mode']>> = {
  rw: 'writable',
  out_of_data_space: 'out-of-space',
  ro: 'read-only',
};

export async function lookAtThinPools(runCommand: RunCommand): Promise<LookValue<'thinPools'>> {
  const text = await read('/usr/sbin/dmsetup', ['status', '--noflush', '--target', 'thin-pool'], runCommand);
  return [...text.matchAll(/^(\S+): \d+ (\d+) thin-pool (.*)$/gm)].map(
    ([, name = '', sectors, rest = '']) => ({
      name,
      status: parseStatus(rest, Number(sectors) * sectorBytes),
    }),
  );
}

export async function lookAtVolumeGroups(runCommand: RunCommand): Promise<LookValue<'volumeGroups'>> {
  const format = [
    '--noheadings',
    '--nosuffix',
    '--units=b',
    '--options=vg_name,vg_free,vg_extent_size,pv_free',
  ];
  const text = await read('/usr/sbin/vgs', ['--nolocking', ...format], runCommand);
  // There is a line for each disk.
  const lines = text.matchAll(/^ *(\S+) +(\d+) +(\d+)(?: +(\d+))? *$/gm);
  return [...Map.groupBy(lines, ([, name = '']) => name)].map(([name, disks]) => {
    const [, , free, extent] = disks[0] ?? [];
    const byDisk = disks.flatMap(([, , , , bytes]) => (bytes === undefined ? [] : Number(bytes)));
    const freeByDisk = byDisk.sort((a, b) => b - a).slice(0, mostImages);
    return {
      name,
      room: {
        freeBytes: Number(free),
        extentBytes: Number(extent),
        ...(byDisk.length > 0 && { freeByDisk }),
      },
    };
  });
}

/** The fractions are the used blocks of the metadata and of the data (Documentation/admin-guide/device-mapper/thin-provisioning.rst). */
function parseStatus(text: string, sizeBytes: number): ThinPoolStatus {
  const fields = /^\d+ (\d+)\/(\d+) (\d+)\/([1-9]\d*) \S+ (\S+)/.exec(text);
  if (fields === null) return { mode: text.startsWith('Fail') ? 'damaged' : 'unknown', fill: null };
  const [usedBlocks = 0, blocks = 0, usedChunks = 0, chunks = 1] = fields.slice(1, 5).map(Number);
  return {
    mode: text.includes('needs_check') ? 'damaged' : (modes[fields[5] ?? ''] ?? 'unknown'),
    fill: {
      data: { sizeBytes, freeBytes: (chunks - usedChunks) * Math.floor(sizeBytes / chunks) },
      metadata: {
        sizeBytes: blocks * metadataBlockBytes,
        freeBytes: (blocks - usedBlocks) * metadataBlockBytes,
      },
    },
  };
}

async function read(file: string, args: readonly string[], runCommand: RunCommand): Promise<string> {
  const { code, stdout, stderr } = await runCommand({ file, args, ...limits });
  if (code === 0) return stdout;
  throw new MortarError('command-failed', `${file}: ${onOneLine(stderr, 500) || 'no response'}`);
}
