// The form of a write in the shared log: compressed JSON with the number of its format.
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import { formatBytes } from '../../shared/lib/bytes.ts';
import { MortarError } from '../../shared/lib/errors.ts';
import type { StoreChange } from '../store/store.ts';
import type { StoreWrite } from '../store/writes.ts';

/** The format that introduced each kind of write and each part of a change. A new one gets the next number. */
const formats: Record<StoreWrite['kind'] | keyof StoreChange, number> = {
  ...{ save: 1, 'settle-order': 1, set: 1, 'add-token': 1, 'remove-token': 1, audit: 1, notify: 1 },
  ...{ plans: 1, orders: 1, policies: 1, intent: 1, declaration: 1, configurations: 1 },
  ...{ providedDisks: 1, sharing: 1, membership: 1, mutes: 1, journal: 1 },
  scrubs: 2,
};

export const newestFormat = Math.max(...Object.values(formats));

/** etcd refuses requests above 1.5 MiB. */
export const mostEntryBytes = 1024 ** 2;
/** Each step rewrites its whole plan, with the messages of all earlier steps. */
const mostProposalBytes = mostEntryBytes / 4;
/** The default takes seconds for the configurations of a large pool. */
const fast = { params: { [constants.BROTLI_PARAM_QUALITY]: 4 } };

/** Uses the oldest format that can hold `write`. Throws MortarError('store-unavailable') if it is too large. */
export function encodeEntry(write: StoreWrite): Uint8Array {
  const change = write.kind === 'save' ? write.change : {};
  const used = Object.entries(formats).filter(([name]) => name === write.kind || name in change);
  const format = Math.max(...used.map(([, since]) => since));
  const bytes = brotliCompressSync(JSON.stringify({ format, write }), fast);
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
  if (format <= newestFormat) return write;
  throw new MortarError(
    'unsupported',
    'a newer version of Mortar wrote the next change: upgrade this coordinator',
  );
}
