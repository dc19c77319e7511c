// Reads the quotas of directories without `gluster volume quota list`, which takes the lock of glusterd and mounts the volume. glusterd
// lists their GFIDs in a file, and each brick has their limits and its own use in extended attributes.
import { join, relative } from 'node:path';
import { Value } from 'typebox/value';
import { errorCodeOf, systemCodeOf } from '../../../shared/lib/errors.ts';
import { isWithin } from '../../../shared/lib/mount-table.ts';
import { pathText } from '../../../shared/lib/path-text.ts';
import {
  type BrickDirectoryQuota,
  longestQuotaPath,
  mostDirectoryQuotas,
  type QuotaUnit,
} from '../../../shared/model/report/directory-quota.ts';
import { mostShares, ShareName } from '../../../shared/model/share/share.ts';
import { readFileBytes } from '../../../shared/runtime/files.ts';
import type { QuotaNumbers } from '../brick/attributes.ts';
import { asUuid, gfidLink } from '../brick/handles.ts';
import { readQuotaNumbers } from '../brick/read-brick-attributes.ts';
import type { HostEdges } from '../host/host-edges.ts';

type Edges = Pick<HostEdges, 'filesystem' | 'runCommand' | 'storeDirectory'>;

/** The list keeps deleted directories, and has those of the shares. */
const mostListed = 2 * mostDirectoryQuotas + mostShares;
const maxListBytes = 4 * 1024 ** 2;
const gfidBytes = 16;
const tooDeep = Symbol('too deep');

interface DirectoryQuotas {
  readonly quotas: BrickDirectoryQuota[];
  /** Whether some are left out, because there are too many or their directories are too deep. */
  readonly isPartial: boolean;
}

/** Returns the limits on the brick at `path`, except those on the bytes of the root and of shares. Null, or an error, if they are unknown. */
export async function readDirectoryQuotas(
  volume: string,
  path: string,
  edges: Edges,
): Promise<DirectoryQuotas | null> {
  const listed = await readList(volume, edges);
  if (listed.length === 0) return { quotas: [], isPartial: false };
  const root = await edges.filesystem.realpath(path);
  const limits: { link: string; path: string; unit: QuotaUnit }[] = [];
  let isPartial = listed.length > mostListed;
  for (const { gfid, unit } of listed.slice(0, mostListed)) {
    const link = join(path, gfidLink(gfid));
    const directory = await directoryOf(link, root, edges);
    if (directory === tooDeep) isPartial = true;
    else if (directory !== null && !(unit === 'bytes' && isReadOtherwise(directory))) {
      if (limits.length === mostDirectoryQuotas) {
        isPartial = true;
        break;
      }
      limits.push({ link, path: directory, unit });
    }
  }
  if (limits.length === 0) return { quotas: [], isPartial };
  const links = new Set(limits.map(({ link }) => `${link}/`));
  const found = await readQuotaNumbers(path, [...links], edges.runCommand);
  if (found === null) return null;
  const quotas = limits.map(({ link, path, unit }) => ({ path, unit, ...amountsOf(unit, found.get(link)) }));
  return { quotas, isPartial };
}

/** After a line with the version, each limit has a GFID. Since version 1.2, a byte follows: 1 for bytes, and 2 for files. */
async function readList(
  volume: string,
  { filesystem, storeDirectory }: Edges,
): Promise<{ gfid: string; unit: QuotaUnit }[]> {
  const file = join(storeDirectory, 'vols', volume, 'quota.conf');
  const bytes = await readFileBytes(filesystem, file, { maxBytes: maxListBytes }).catch((error: unknown) => {
    if (errorCodeOf(error) === 'not-found') return Buffer.alloc(0);
    throw error;
  });
  const start = bytes.indexOf('\n') + 1;
  const hasUnits = !bytes.toString('latin1', 0, start).includes('v1.1');
  const size = gfidBytes + Number(hasUnits);
  return Array.from(
    { length: Math.min(mostListed + 1, Math.floor((bytes.length - start) / size)) },
    (_, index) => {
      const record = bytes.subarray(start + index * size).subarray(0, size);
      return {
        gfid: asUuid(record.toString('hex', 0, gfidBytes)),
        unit: record[gfidBytes] === 2 ? 'files' : 'bytes',
      };
    },
  );
}

/** The path in the volume of the directory to which `link` leads; null if the brick lacks it. Linux follows 40 links, one for each level. */
async function directoryOf(
  link: string,
  root: string,
  { filesystem }: Edges,
): Promise<string | typeof tooDeep | null> {
  const real = await filesystem.realpath(link).catch((error: unknown) => {
    const code = systemCodeOf(error);
    if (code === 'ENOENT' || code === 'ENOTDIR') return null;
    if (code === 'ELOOP' || code === 'ENAMETOOLONG') return tooDeep;
    throw error;
  });
  if (typeof real !== 'string') return real;
  if (!isWithin(real, root)) return null;
  const path = pathText(Buffer.from(`/${relative(root, real)}`));
  return path.length <= longestQuotaPath ? path : tooDeep;
}

function isReadOtherwise(path: string): boolean {
  return path === '/' || Value.Check(ShareName, /^\/shares\/(.*)$/.exec(path)?.[1]);
}

function amountsOf(
  unit: QuotaUnit,
  numbersOf: QuotaNumbers = () => [],
): Omit<BrickDirectoryQuota, 'path' | 'unit'> {
  const [bytes = null, files = null, directories = 0] = numbersOf('size');
  return unit === 'bytes'
    ? { limit: numbersOf('limit-set')[0] || null, used: bytes }
    : { limit: numbersOf('limit-objects')[0] || null, used: files, directories };
}
