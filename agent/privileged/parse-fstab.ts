// Parses fstab(5). PURE.
import { normalize } from 'node:path';
import { unescapeOctal } from './unescape-octal.ts';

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
      : [{ spec: unescapeOctal(spec), where: normalize(unescapeOctal(where)).replace(/(?<=.)\/$/, '') }];
  });
}
