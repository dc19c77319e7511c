// Which bundle may be taken, and why not.
import { expect, test } from 'vitest';
import { verifyBundle, whyNotTaken } from '../../../../agent/privileged/configuration/admit-bundle.ts';
import type { Bundle, BundleMount } from '../../../../shared/model/configuration/bundle.ts';
import type { AbsolutePath, ServerName } from '../../../../shared/model/names.ts';
import type { OfferedSlot } from '../../../../shared/model/report/offered-slot.ts';
import { generateSigningKeys, signAsCoordinator } from '../../../../shared/protocol/signing.ts';
import { makeOrder } from '../orders/make-order.ts';
import { entries, keys, makeBundle, self, signed } from './make-bundle.ts';

const mount = (over: object) =>
  ({
    volume: 'films',
    at: '/mnt/films',
    servers: ['alpha'],
    options: [],
    waits: null,
    ...over,
  }) as unknown as BundleMount;
const slot = (place: string, disk?: OfferedSlot['disk']): OfferedSlot => {
  const path = place as AbsolutePath;
  return { path, mountPoint: path, ...(disk === undefined ? {} : { disk }) };
};
const stranger = generateSigningKeys();
const verify = (bundle: unknown) => verifyBundle(signed(bundle as Bundle), keys.publicPem, self);

test('a bundle of the coordinator for this server is one, with parts that are not known here, too', () => {
  const bundle = makeBundle();
  expect(verify(bundle)).toEqual({ ok: true, bundle });
  const newer = { ...bundle, content: { ...bundle.content, unheardOf: { ports: [24007] } } };
  expect(verify(newer)).toEqual({ ok: true, bundle: newer });
});

const path = '/bricks/b1' as AbsolutePath;
const kernelNamed = {
  ...{ path, mountPoint: path },
  disk: { device: '/dev/sdb' as AbsolutePath, serial: null, sizeBytes: null, hasPartition: false },
};

test.each([
  ['of another key', signAsCoordinator(makeBundle(), stranger), /signature/],
  [
    'whose text was changed',
    { ...signed(makeBundle()), payload: JSON.stringify(makeBundle({ epoch: 9 })) },
    /signature/,
  ],
  ['that is an order', signAsCoordinator(makeOrder(), keys), /the bundle.*kind|the bundle must have/],
  [
    'for another server',
    signed(makeBundle({ server: 'gluster2' as ServerName })),
    /is for gluster2, but this server is gluster1/,
  ],
  ['without a generation', signed(makeBundle({ generation: 0 })), /generation/],
  ['with a name that is a line', signed(makeBundle({}, { hosts: entries('10.0.0.1 a\nb') })), /hosts/],
  [
    'with a disk that only has a name of the kernel',
    signed(makeBundle({}, { slots: [kernelNamed] })),
    /after a reboot/,
  ],
  [
    'with a disk on a directory of the system',
    signed(
      makeBundle(
        {},
        { slots: [slot('/usr', { device: null, serial: 'S1', sizeBytes: null, hasPartition: false })] },
      ),
    ),
    /no bricks can be on \/usr: \/usr belongs to the system/,
  ],
  [
    'with a slot on a directory of the system',
    signed(makeBundle({}, { slots: [slot('/var/lib/mortar')] })),
    /no bricks can be on \/var\/lib\/mortar/,
  ],
  [
    'with a slot in a slot',
    signed(makeBundle({}, { slots: [slot('/b'), slot('/b/c')] })),
    /the slot \/b\/c lies below \/b/,
  ],
  ['with the loopback', signed(makeBundle({}, { hosts: entries('127.0.0.1 alpha') })), /is the loopback/],
  [
    'with a network that is more than that to nft',
    signed(makeBundle({}, { firewall: { allow: ['10.0.0.7/24'], gluster: true, natsPort: null } })),
    /is not a network in canonical form/,
  ],
  [
    'with an NFS gateway whose address is none',
    signed(
      makeBundle(
        {},
        {
          nfs: {
            exports: [],
            floating: { address: '10.0.5.100/24', own: '10.0.0.1', peers: ['10.0.0.256'], priority: 200 },
          },
        },
      ),
    ),
    /10.0.0.256 is not a network in canonical form/,
  ],
  [
    'with a mount on a directory of the system',
    signed(makeBundle({}, { mounts: [mount({ at: '/etc' })] })),
    /nothing can be mounted on \/etc: \/etc belongs to the system/,
  ],
  [
    'with a mount that writes a file of its own',
    signed(makeBundle({}, { mounts: [mount({ options: ['log-file=x'] })] })),
    /log-file=x: it must be one of/,
  ],
  [
    'with a mount that is a line',
    signed(makeBundle({}, { mounts: [mount({ at: '/mnt/a\nb' })] })),
    /mounts\/0\/at/,
  ],
  [
    'with a mount without a source',
    signed(makeBundle({}, { mounts: [mount({ servers: [] })] })),
    /no server is given/,
  ],
  [
    'with localhost',
    signed(makeBundle({}, { hosts: entries('10.0.0.1 localhost') })),
    /the name of every host/,
  ],
])('a bundle %s is refused', (_, given, sentence) => {
  expect(verifyBundle(given, keys.publicPem, self)).toEqual({
    ok: false,
    sentence: expect.stringMatching(sentence),
  });
});

const known = makeBundle({ generation: 5, epoch: 3 });

test.each([
  ['the first', makeBundle(), null, 0, null],
  ['a newer generation', makeBundle({ generation: 6, epoch: 3 }), known, 3, null],
  ['the same again', known, known, 3, null],
  ['the same of a coordinator after that', makeBundle({ generation: 5, epoch: 4 }), known, 3, null],
  ['a coordinator of before', makeBundle({ generation: 9, epoch: 2 }), known, 3, /epoch 2 is outdated/],
  [
    'an older generation',
    makeBundle({ generation: 4, epoch: 4 }),
    known,
    3,
    /generation 4 is outdated.* accepted generation 5/,
  ],
  [
    'another content as the same generation',
    makeBundle({ generation: 5, epoch: 4 }, { hosts: [] }),
    known,
    3,
    /different content/,
  ],
])('%s', (_, bundle, before, highest, sentence) => {
  const why = whyNotTaken(bundle, before, highest);
  if (sentence === null) expect(why).toBeNull();
  else expect(why).toMatch(sentence);
});
