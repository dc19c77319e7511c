// Parses fstab(5). PURE.
import { normalize } from 'node:path';
import { unescapeOctal } from '../lib/unescape-octal.ts';

export interface FstabLine {
  /** The source of the mount: `UUID=…`, a device, `alpha:/films`. */
  spec: string;
  /** Without slashes at the end or doubled ones, which mount and systemd accept. */
  where: string;
  type: string;
  options: string[];
}

/** Returns all lines of `text` that mount something. */
export function parseFstab(text: string): FstabLine[] {
  return text.split('\n').flatMap((line) => {
    const [spec = '', where = '', type = '', options = ''] = line.trim().split(/\s+/);
    if (spec === '' || spec.startsWith('#')) return [];
    const place = normalize(unescapeOctal(where)).replace(/(?<=.)\/$/, '');
    return [{ spec: unescapeOctal(spec), where: place, type, options: options.split(',') }];
  });
}
