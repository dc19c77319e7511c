// The form of a write in the shared log: compressed JSON with the number of its format.
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import { formatBytes } from '../../shared/lib/bytes.ts';
import { MortarError } from '../../shared/lib/errors.ts';
import { upgradeChange } from '../store/older-forms.ts';
import type { StoreWrite } from '../store/writes.ts';

/** A release that adds a kind of write or a part of a change, or migrates stored data, takes the next number. */
export const newestFormat = 3;

/** etcd refuses requests above 1.5 MiB. */
export const mostEntryBytes = 1024 ** 2;
/** Each step rewrites its whole plan, with the messages of all earlier steps. */
const mostProposalBytes = mostEntryBytes / 4;
/** The default takes seconds for the configurations of a large pool. */
const fast = { params: { [constants.BROTLI_PARAM_QUALITY]: 4 } };

/** Throws MortarError('store-unavailable') if it is too large. */
export function encodeEntry(write: StoreWrite): Uint8Array {
  const change = write.kind === 'save' ? write.change : {};
  const bytes = brotliCompressSync(JSON.stringify({ format: newestFormat, write }), fast);
  const limit = change.plans?.some(({ status }) => status === 'proposed')
    ? mostProposalBytes
    : mostEntryBytes;
  if (bytes.length <= limit) return bytes;
  throw new MortarError(
    'store-unavailable',
    `the change has ${formatBytes(bytes.length)} after compression, but the coordinators can share at most ${formatBytes(limit)}: make it in smaller parts`,
  );
}

/** Throws MortarError('unsupported') for a newer format: applying only the known parts would lose the others. */
export function decodeEntry(bytes: Uint8Array): StoreWrite {
  const { format, write } = JSON.parse(brotliDecompressSync(bytes).toString());
  // A coordinator that was offline replays them after the migration of its database.
  if (format < 3 && write.kind === 'save') return { ...write, change: upgradeChange(write.change) };
  if (format <= newestFormat) return write;
  throw new MortarError(
    'unsupported',
    'a newer version of Mortar wrote the next change: upgrade this coordinator',
  );
}
