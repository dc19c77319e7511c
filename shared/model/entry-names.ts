// The two ways to name a file or a directory of a volume.
import { Type } from 'typebox';

/** As `pathText` writes it, with up to four characters for each of 4,096 bytes. */
export const EntryPath = Type.String({
  minLength: 1,
  maxLength: 16_384,
  pattern: '^[^/\\u0000-\\u001f\\u007f][^\\u0000-\\u001f\\u007f]*$',
  description:
    'A path below the root of the volume, which is ".". Unusual bytes are a backslash and three octal digits.',
});

export const Gfid = Type.String({ pattern: '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$' });

export const rootGfid = '00000000-0000-0000-0000-000000000001';
