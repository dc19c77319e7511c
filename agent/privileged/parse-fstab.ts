// Parses fstab(5). PURE.
import { normalize } from 'node:path';

export interface FstabLine {
  /** The source of the mount: `UUID=…`, a device, `alpha:/films`. */
  spec: string;
  /** Without slashes at the end or doubled ones, which mount and systemd accept. */
  where: string;
}

/** Returns all lines of `text` that mount something. */
export function parseFstab(text: string): FstabLine[] {
  return text.split('\n').flatMap((line) => {
    const [spec = '', where = ''] = line.trim().split(/\s+/);
    return spec === '' || spec.startsWith('#')
      ? []
      : [{ spec: unescaped(spec), where: normalize(unescaped(where)).replace(/(?<=.)\/$/, '') }];
  });
}

/** Decodes the escapes of fstab(5), /proc/swaps and getfattr: three octal digits, such as \040 for a space. */
export function unescaped(text: string): string {
  return text.replaceAll(/\\([0-7]{3})/g, (_, digits: string) =>
    String.fromCharCode(Number.parseInt(digits, 8)),
  );
}
