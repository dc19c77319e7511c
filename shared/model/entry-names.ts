// The two ways to name a file or a directory of a volume.
import { Type } from 'typebox';

/** Four characters for each of 4,096 bytes. */
export const longestEntryPath = 16_384;

/** As `pathText` writes it. */
export const EntryPath = Type.String({
  minLength: 1,
  maxLength: longestEntryPath,
  pattern: '^[^/\\u0000-\\u001f\\u007f][^\\u0000-\\u001f\\u007f]*$',
  description:
    'A path below the root of the volume, which is ".". Unusual bytes are a backslash and three octal digits.',
});

export const Gfid = Type.String({ pattern: '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$' });

export const rootGfid = '00000000-0000-0000-0000-000000000001';
