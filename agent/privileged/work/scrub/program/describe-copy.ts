// What is compared of an entry: as a short line for the first round, and in full for closer looks. PURE.
import { hash } from 'node:crypto';
import { constants } from 'node:fs';
import type { ScrubCopy } from '../../../../../shared/model/report/scrub.ts';
import { anyOf, attribute, isLinkFile, msOf, numberIn, timesIn } from '../../../brick/attributes.ts';
import { type Entry, isFile, noAttributes } from '../../../brick/entry.ts';
import { asUuid } from '../../../brick/handles.ts';
import { isShort } from './find-aspects.ts';
import type { Look } from './judge-name.ts';

/** Each server has its own labels and seals. */
const compared = /^(user\.|system\.posix_acl_|security\.(?!selinux$|evm$))/;
export const listedAttributes = anyOf(
  compared,
  attribute.fragmentVersion,
  attribute.fragmentSize,
  attribute.linkTo,
  attribute.shardSize,
);

/** In place of the fields of a line: its content, or the entry itself, could not be read. */
export const [unreadContent, unlisted] = ['?', '!'];

/** The last field is what an arbiter lacks. A short fragment counts as unread, so that equal lines do not prove it. */
export function lineOf(entry: Entry, whole: string, neededFragments: number): string {
  const { mode, uid, gid } = entry.status;
  const [version, size] = [versionOf(entry), isFile(entry) ? entry.status.size : 0];
  const doubt = isShort({ size, version }, neededFragments) ? `/${unreadContent}` : '';
  const rest = `${attributesOf(entry)}/${version}/${size}:${whole}${doubt}`;
  return `${entry.name}/${entry.gfid ?? ''}/${mode}/${uid}/${gid}/${rest}`;
}

/** `lines` are joined by NUL. */
export function withoutData(lines: string): string {
  return lines.replace(/\/\d+:[0-9a-f]*(?=\0|$)/g, '');
}

/** `fields` follow the name in a line. They have no times, so they never prove that a copy is unchanged. */
export function lookOfLine(fields: string): Look {
  if (fields === unreadContent || fields === unlisted) return { copy: null, isUnreadable: true };
  const [gfid, mode, uid, gid, attributes = '', version, size, whole] = fields.split(/[/:]/);
  const copy: ScrubCopy = {
    ...{ ...typeAndMode(Number(mode)), gfid: gfid ? asUuid(gfid) : null, size: Number(size) },
    ...{ uid: Number(uid), gid: Number(gid), attributes, digest: null, mtime: 0, ctime: 0 },
    ...(version && { version }),
  };
  return whole ? { copy, whole } : { copy };
}

export function copyOf(entry: Entry, digest: string | null): ScrubCopy {
  const { mode, uid, gid, size, mtimeMs, ctimeMs } = entry.status;
  const version = versionOf(entry);
  const fileSize = numberIn(
    entry.attributes[attribute.shardSize] ?? entry.attributes[attribute.fragmentSize],
  );
  const times = timesIn(entry.attributes);
  return {
    ...{ ...typeAndMode(mode), gfid: entry.gfid && asUuid(entry.gfid), size: isFile(entry) ? size : 0 },
    ...{ uid, gid, attributes: attributesOf(entry), digest, ctime: ctimeMs },
    mtime: (times && msOf(times.mtime)) || mtimeMs,
    ...(version && { version }),
    // A damaged attribute can hold any number.
    ...(fileSize !== null && fileSize >= 0 && Number.isSafeInteger(fileSize) && { fileSize }),
    ...(isLinkFile(entry) && { isLinkFile: true }),
  };
}

const types = new Map<number, ScrubCopy['type']>([
  [constants.S_IFREG, 'file'],
  [constants.S_IFDIR, 'directory'],
  [constants.S_IFLNK, 'link'],
]);

function typeAndMode(mode: number): Pick<ScrubCopy, 'type' | 'mode'> {
  return { type: types.get(mode & constants.S_IFMT) ?? 'special', mode: mode & 0o7777 };
}

function attributesOf({ attributes, target, status }: Entry): string {
  const isSpecial = !types.has(status.mode & constants.S_IFMT);
  if (attributes === noAttributes && target === null && !isSpecial) return '';
  const values = isSpecial ? [`${status.mode & constants.S_IFMT} ${status.device}`] : [];
  if (target !== null) values.push(target);
  for (const [name, value] of Object.entries(attributes))
    if (compared.test(name)) values.push(`${name}=${value}`);
    else if (name === attribute.shardSize && !isSpecial) values.push(value.slice(0, 16));
  return values.length === 0 ? '' : hash('sha256', values.sort().join('\0')).slice(0, 32);
}

/** GlusterFS takes a missing attribute for zero. */
function versionOf({ attributes }: Entry): string {
  if (attributes === noAttributes) return '';
  const version = (attributes[attribute.fragmentVersion] ?? '').padStart(32, '0').slice(0, 32);
  const both = version + (attributes[attribute.fragmentSize] ?? '').padStart(16, '0').slice(0, 16);
  return /[^0]/.test(both) ? both : '';
}
