// Ed25519 signatures of orders and bundles. The signed text itself is sent, so both sides need not produce identical JSON. Keys are in PEM
// format.
import { createPrivateKey, createPublicKey, generateKeyPairSync, sign, verify } from 'node:crypto';
import type { Bundle } from '../model/configuration/bundle.ts';
import type { Dismissal } from '../model/configuration/retired-server.ts';
import type { Order } from '../model/plan/order.ts';
import { mostSuccessions, type SignedOrder, type Succession } from './messages.ts';

export interface SigningKeys {
  /** PKCS #8 PEM. It never leaves the coordinator. */
  privatePem: string;
  /** SPKI PEM. Every privileged process trusts only this key. */
  publicPem: string;
  /** The signatures that link this key to earlier ones. */
  successions?: Succession[];
}

export function generateSigningKeys(): SigningKeys {
  const pair = generateKeyPairSync('ed25519');
  return {
    privatePem: pair.privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
    publicPem: pair.publicKey.export({ type: 'spki', format: 'pem' }).toString(),
  };
}

/** Generates the successor of `keys`, signed by `keys`. */
export function nextSigningKeys(keys: SigningKeys): SigningKeys {
  const next = generateSigningKeys();
  const succession = signText(JSON.stringify({ kind: 'key', publicPem: next.publicPem }), keys.privatePem);
  return { ...next, successions: [...(keys.successions ?? []), succession].slice(-mostSuccessions) };
}

/** Signs an order, a bundle or a dismissal. Includes the successions for servers that still trust an earlier key. */
export function signAsCoordinator(
  body: Order | Bundle | Dismissal,
  { privatePem, successions }: SigningKeys,
): SignedOrder {
  const signed = signText(JSON.stringify(body), privatePem);
  return successions === undefined ? signed : { ...signed, successions };
}

/** Returns the key that signed `signed` if it is `trustedPem` or one of its successors. Otherwise returns null. */
export function signerOf(signed: SignedOrder, trustedPem: string): string | null {
  let key = trustedPem;
  for (const succession of signed.successions ?? []) {
    if (isSignedBy(signed, key)) return key;
    if (isSignedBy(succession, key)) key = readSuccessor(succession) ?? key;
  }
  return isSignedBy(signed, key) ? key : null;
}

/** Signs a notice that announces the current key to all servers. */
export function signNotice(keys: SigningKeys): SignedOrder {
  const signed = signText(JSON.stringify({ kind: 'key', publicPem: keys.publicPem }), keys.privatePem);
  return { ...signed, successions: keys.successions ?? [] };
}

/** Whether `signed` is a notice of the key `publicPem`. */
export function isNotice(signed: SignedOrder, publicPem: string): boolean {
  return isSignedBy(signed, publicPem) && readSuccessor(signed) !== null;
}

/** Returns the announced key. Null for any other signed text. */
function readSuccessor({ payload }: Succession): string | null {
  if (!payload.startsWith('{"kind":"key",')) return null;
  const { publicPem } = JSON.parse(payload);
  return typeof publicPem === 'string' ? publicPem : null;
}

function signText(payload: string, privatePem: string): SignedOrder {
  const signature = sign(null, Buffer.from(payload), createPrivateKey(privatePem));
  return { payload, signature: signature.toString('base64') };
}

/** Whether the private key of `publicPem` signed `signed`. Returns false for a malformed signature. */
export function isSignedBy(signed: Succession, publicPem: string): boolean {
  const signature = Buffer.from(signed.signature, 'base64');
  if (signature.length !== 64) return false;
  return verify(null, Buffer.from(signed.payload), createPublicKey(publicPem), signature);
}
