// What a new client needs before a printed mount command of GlusterFS works.
import { counted } from '../../shared/lib/counted.ts';
import { unbroken } from './fold.ts';
import { printable } from './table.ts';

/** More would push the mount command off the screen. */
const mostLines = 20;

export function renderClientSetup(hostsLines: readonly string[] = [], isWide = false): string {
  const install = 'A new client needs: apt install glusterfs-client\n';
  if (hostsLines.length === 0) return install;
  const shown = isWide ? hostsLines : hostsLines.slice(0, mostLines);
  const rest = hostsLines.length - shown.length;
  return [
    `${install}Unless DNS has these names, add to its /etc/hosts:\n`,
    ...shown.map((line) => `  ${unbroken(printable(line))}\n`),
    rest === 0 ? '' : `To show ${counted(rest, 'more line')}, add: ${unbroken('-o wide')}\n`,
  ].join('');
}
