// The limits that `gluster volume quota` sets on directories: `limit-usage` for their bytes, and `limit-objects` for their files.
import { type Static, Type } from 'typebox';
import { pathBytes } from '../../lib/path-text.ts';
import { Nullable, OneOf } from '../schema.ts';

/** The maximum for a volume. */
export const mostDirectoryQuotas = 1_000;
export const longestQuotaPath = 4096;

/** Directories count as files, including the limited one. */
export const QuotaUnit = OneOf(['bytes', 'files'] as const);
export type QuotaUnit = Static<typeof QuotaUnit>;

const Amount = Nullable(Type.Integer({ minimum: 0 }));

/** One limit, as stored on one brick. */
export const BrickDirectoryQuota = Type.Object({
  /** From the root of the volume, as `pathText` writes it. */
  path: Type.String({ maxLength: longestQuotaPath }),
  unit: QuotaUnit,
  /** For the whole volume. Null if this brick has none. */
  limit: Amount,
  /** On this brick, without directories. Null until it is counted. */
  used: Amount,
  /** Only for files. Each subvolume has all directories. */
  directories: Type.Optional(Type.Integer({ minimum: 0 })),
});
export type BrickDirectoryQuota = Static<typeof BrickDirectoryQuota>;

/** The argument for `gluster` that means the reported `path`; null if it has a control character, invalid UTF-8, `.` or `..`. */
export function quotaArgument(path: string): string | null {
  const text = new TextDecoder().decode(pathBytes(path));
  return /^(?!\/)|[\p{Cc}\ufffd]|\/\.\.?(\/|$)/u.test(text) ? null : text;
}
