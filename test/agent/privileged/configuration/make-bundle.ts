// Bundles for tests: signed ones for gluster1, of which a test changes what it is about.
import type { Bundle, BundleContent, HostsEntry } from '../../../../shared/model/configuration/bundle.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { SignedBundle } from '../../../../shared/protocol/messages.ts';
import { generateSigningKeys, signAsCoordinator } from '../../../../shared/protocol/signing.ts';

export const keys = generateSigningKeys();
export const self = 'gluster1' as ServerName;

/** `hosts` in few words: `'10.0.0.1 alpha gluster1'` for each entry. */
export function entries(...lines: string[]): HostsEntry[] {
  return lines.map((line) => {
    const [address = '', ...names] = line.split(' ');
    return { address, names: names as ServerName[] };
  });
}

export const two = entries('10.0.0.1 alpha gluster1', '10.0.0.2 beta');

export function makeBundle(fields: Partial<Bundle> = {}, content: Partial<BundleContent> = {}): Bundle {
  return {
    kind: 'bundle',
    server: self,
    epoch: 1,
    generation: 1,
    content: { drift: 'repair', hosts: two, ...content },
    ...fields,
  };
}

export function signed(bundle: Bundle): SignedBundle {
  return signAsCoordinator(bundle, keys);
}
