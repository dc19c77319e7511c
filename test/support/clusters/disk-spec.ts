// The disk of a described server: the state of its slot and, for a whole disk, the data from the privileged process.

import type { AbsolutePath } from '../../../shared/model/names.ts';
import type { SlotDisk } from '../../../shared/model/report/disk.ts';
import type { Slot } from '../../../shared/model/report/slot.ts';

export interface DiskSpec {
  sizeGiB?: number;
  /** Size of the disk itself; not reported by default. */
  deviceGiB?: number;
  freePercent?: number;
  freeInodesPercent?: number;
  /** Names in the slot besides the bricks; null if it cannot be read. */
  entries?: string[] | null;
  problem?: Slot['problem'];
  isMounted?: boolean;
  /** Whether it is a whole disk that must be formatted first; `sizeGiB` is the size of the disk then. */
  isBlank?: boolean;
  isReadOnly?: boolean;
  /** Of the filesystem; `xfs` by default. */
  type?: string;
  /** Mount options besides `rw`. */
  options?: string[];
  /** Only if it is not 512. */
  sectorBytes?: number;
  isRoot?: boolean;
  isDown?: boolean;
  /** The disk that shares its filesystem with this slot; by default each has its own. */
  sameAs?: string;
  tags?: string[];
}

/** Returns the declared disk of the slot `name`: blank, or formatted and mounted. */
export function slotDiskOf(
  server: string,
  name: string,
  { isBlank, sizeGiB = 100, sectorBytes }: DiskSpec,
): SlotDisk {
  return {
    device: `/dev/disk/by-id/${server}-${name}` as AbsolutePath,
    hasPartition: false,
    state: isBlank === true ? 'blank' : 'mounted',
    sentence: isBlank === true ? 'nothing is on it' : 'it is mounted',
    deviceNumber: `8:${name.charCodeAt(name.length - 1)}`,
    sizeBytes: sizeGiB * 1024 ** 3,
    serial: `${server}-${name}`,
    ...(sectorBytes && { sectorBytes }),
  };
}
