// The findings that concern each brick on a disk. Their subject is its server and mount point: `gluster1:/bricks/b1`.
import type { FindingCode } from './finding.ts';

const codes: readonly FindingCode[] = [
  'disk-failed',
  'disk-not-answering',
  'disk-read-only',
  'slot-unmounted',
];

export function isAboutDisk(code: FindingCode): boolean {
  return codes.includes(code);
}
