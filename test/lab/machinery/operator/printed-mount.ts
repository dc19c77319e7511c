// Reads the commands for clients in an answer of `mortar share …`, so that a test can run them as they are printed.
import { present } from '../../../../shared/lib/assert.ts';

export interface PrintedMount {
  readonly command: string;
  readonly fstab: string;
}

/** Returns how `answer` mounts a share with filesystem `type`. Throws if it does not say so. */
export function printedMount(answer: string, type: 'glusterfs' | 'nfs4'): PrintedMount {
  const find = (line: string) =>
    present(new RegExp(`^ {2}(${line})$`, 'm').exec(answer)?.[1], `${type} in: ${answer}`);
  return { command: find(`mkdir .* mount -t ${type} .*`), fstab: find(`\\S+ /mnt/\\S+ ${type} .*`) };
}
