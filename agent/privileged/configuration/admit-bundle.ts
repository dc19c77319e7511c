// Decides whether a configuration bundle may be applied. PURE. As in admit.ts, only content signed by the pinned key for this server is
// trusted. A bundle describes a desired state, so it has no deadline; outdated bundles are refused by generation.

import { whyUnreachable } from '../../../shared/lib/ip-address.ts';
import { formatNetwork, parseNetwork } from '../../../shared/lib/ip-network.ts';
import { Compile } from '../../../shared/model/compile.ts';
import { Bundle, type BundleMount, hashOfContent } from '../../../shared/model/configuration/bundle.ts';
import { Dismissal } from '../../../shared/model/configuration/retired-server.ts';
import { whyNotMountOption, whyNotMountPoint } from '../../../shared/model/declared/mount-rules.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { whyNotPushed } from '../../../shared/model/report/offered-slot.ts';
import type { SignedBundle } from '../../../shared/protocol/messages.ts';
import { isSignedBy } from '../../../shared/protocol/signing.ts';
import { parseIfValid, parseOrExplain } from '../../../shared/protocol/valid-json.ts';

const validBundle = Compile(Bundle);
const validDismissal = Compile(Dismissal);

export type VerifiedBundle = { ok: true; bundle: Bundle } | { ok: false; sentence: string };

/** Returns the bundle in `signed` if it was signed with the key of `publicPem` for this server, else one sentence with the reason. */
export function verifyBundle(signed: SignedBundle, publicPem: string, server: ServerName): VerifiedBundle {
  if (!isSignedBy(signed, publicPem)) {
    return { ok: false, sentence: 'the signature is not of the pinned coordinator key' };
  }
  const read = readBundle(signed.payload);
  const sentence = read.ok ? whyInvalid(read.bundle, server) : null;
  return sentence === null ? read : { ok: false, sentence };
}

/** Returns the dismissal in `signed` if it was signed with the key of `publicPem` for this server, else null. */
export function verifyDismissal(
  signed: SignedBundle,
  publicPem: string,
  server: ServerName,
): Dismissal | null {
  const dismissal = parseIfValid(validDismissal, signed.payload);
  return dismissal?.retired.server === server && isSignedBy(signed, publicPem) ? dismissal : null;
}

function whyInvalid({ server: addressee, content }: Bundle, server: ServerName): string | null {
  if (addressee !== server) return `the bundle is for ${addressee}, but this server is ${server}`;
  for (const { address, names } of content.hosts) {
    const problem = names.some((name) => name.startsWith('localhost'))
      ? 'localhost is the name of every host for itself'
      : whyUnreachable(address);
    if (problem !== null) return `in the hosts of the bundle: ${problem}`;
  }
  const { firewall, nfs, s3 } = content;
  const allowed = [firewall?.allow, firewall?.nfs, firewall?.s3?.allow].flatMap((texts) => texts ?? []);
  const noNetwork = whyNotCanonical(allowed);
  if (noNetwork !== null) return `in the firewall of the bundle: ${noNetwork}`;
  const noSlot = whyNotPushed(content.slots ?? []);
  if (noSlot !== null) return `in the slots of the bundle: ${noSlot}`;
  for (const mount of content.mounts ?? []) {
    const problem = whyNoMount(mount);
    if (problem !== null) return `in the mounts of the bundle: ${problem}`;
  }
  const shares = [...(nfs?.exports ?? []), ...(s3?.shares ?? [])];
  const noHost = whyNotCanonical([...shares.flatMap(({ allow }) => allow), ...(nfs?.floating?.peers ?? [])]);
  return noHost === null ? null : `in the shares of the bundle: ${noHost}`;
}

function whyNotCanonical(networks: readonly string[]): string | null {
  const wrong = networks.find((text) => {
    const network = parseNetwork(text);
    return network === null || formatNetwork(network) !== text;
  });
  return wrong === undefined ? null : `${wrong} is not a network in canonical form`;
}

/** Values that go into a systemd unit are also checked by the code that writes the unit. */
function whyNoMount({ at, options, servers, waits }: BundleMount): string | null {
  const place = whyNotMountPoint(at);
  if (place !== null) return `nothing can be mounted on ${at}: ${place}`;
  for (const option of options) {
    const problem = whyNotMountOption(option);
    if (problem !== null) return `${option}: ${problem}`;
  }
  return waits === null && servers.length === 0 ? `no server is given for the mount on ${at}` : null;
}

/** Parses `payload` as a bundle, or returns why it is invalid. */
export function readBundle(payload: string): VerifiedBundle {
  const parsed = parseOrExplain('the bundle', validBundle, payload);
  return parsed.ok ? { ok: true, bundle: parsed.value } : parsed;
}

/** Returns why `bundle` may not replace `known` when `highestEpoch` has been obeyed; null if it may. */
export function whyNotTaken(bundle: Bundle, known: Bundle | null, highestEpoch: number): string | null {
  if (bundle.epoch < highestEpoch) {
    return `epoch ${bundle.epoch} is outdated: this server has accepted epoch ${highestEpoch}`;
  }
  if (known === null || bundle.generation > known.generation) return null;
  if (bundle.generation < known.generation) {
    return `generation ${bundle.generation} is outdated: this server has accepted generation ${known.generation}`;
  }
  if (hashOfContent(bundle.content) === hashOfContent(known.content)) return null;
  return `this server has accepted generation ${bundle.generation} with different content`;
}
