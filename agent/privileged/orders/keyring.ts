// The coordinator's public key that the privileged process trusts: the key pinned when the server joined, or its newest successor. Older
// keys are rejected once a successor is known.

import { Type } from 'typebox';
import { MortarError } from '../../../shared/lib/errors.ts';
import type { SignedOrder } from '../../../shared/protocol/messages.ts';
import { signerOf } from '../../../shared/protocol/signing.ts';
import { readTextFile } from '../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';
import { openStateFile } from '../host/state-file.ts';

/** The PEM of an Ed25519 key has 113 bytes; some files have a comment above it. */
const maxKeyBytes = 16 * 1024;

/** The successor is only valid while the key it followed is still pinned; joining again pins a new key. */
const Followed = Type.Object({ pinned: Type.String(), newest: Type.String() });
const stateFile = { name: 'coordinator-key', schema: Followed, ifDamaged: 'throw' } as const;

/**
 * The returned function finds the key to verify `signed` with. It reads the files each time, because a server can join while this process
 * runs, and orders are rare. Throws MortarError('order-refused') if no key is pinned.
 */
export function createKeyring(
  filesystem: Filesystem,
  pinnedPath: string,
  stateDirectory: string,
): (signed: SignedOrder) => Promise<string> {
  return async (signed) => {
    const pinned = await readPinned(filesystem, pinnedPath);
    const file = openStateFile({ filesystem, stateDirectory }, stateFile);
    const followed = await file.read().catch((cause: unknown) => {
      throw new MortarError('order-refused', `cannot read ${file.path}; join this server again`, { cause });
    });
    const trusted = followed?.pinned === pinned ? followed.newest : pinned;
    const signer = signerOf(signed, trusted);
    if (signer === null || signer === trusted) return trusted;
    // Stored before it is used, so the older key stays invalid after a crash.
    await file.write({ pinned, newest: signer });
    return signer;
  };
}

async function readPinned(filesystem: Filesystem, path: string): Promise<string> {
  try {
    return await readTextFile(filesystem, path, { maxBytes: maxKeyBytes });
  } catch (cause) {
    throw new MortarError('order-refused', 'no coordinator key is pinned on this server', { cause });
  }
}
