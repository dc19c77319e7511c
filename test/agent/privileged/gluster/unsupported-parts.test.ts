// What is found in the `info` of volumes that Mortar leaves alone, and nothing in those that it knows.
import { expect, test } from 'vitest';
import { unsupportedParts } from '../../../../agent/privileged/gluster/parse-store.ts';
import { readFixture, versions } from './fixtures.ts';

test.each(versions.flatMap((version) => ['rep', 'arb'].map((name) => [version, name] as const)))(
  'in GlusterFS %s the volume %s has nothing that Mortar does not support',
  (version, name) => {
    expect(unsupportedParts(readFixture(version, `store-${name}.info`))).toEqual([]);
  },
);

test.each([
  [
    'a thin arbiter',
    'thin_arbiter_count=1\nbrick-1=gluster2:-b-ta\nta-brick-0=Gluster3:-srv-ta\n',
    [{ what: 'a thin arbiter', host: 'gluster3' }],
  ],
  [
    'a thin arbiter on an IPv6 address',
    'ta-brick-0=fd00::3:-srv-ta\n',
    [{ what: 'a thin arbiter', host: 'fd00::3' }],
  ],
  ['stripes', 'stripe_count=2\n', [{ what: 'stripe_count=2', host: null }]],
  ['a stripe of one, as earlier versions write it', 'stripe_count=1\n', []],
  [
    'hot bricks',
    'tier-enabled=1\nhot_count=2\n',
    [
      { what: 'tier-enabled=1', host: null },
      { what: 'hot_count=2', host: null },
    ],
  ],
  ['a type of a later version', 'type=7\n', [{ what: 'type=7', host: null }]],
  [
    'a brick of a later version',
    'witness-brick-0=g1:-b\n',
    [{ what: 'a brick of the kind "witness"', host: 'g1' }],
  ],
  [
    'options that count something',
    'user.my_count=3\ncluster.heal-wait-queue-length=5\npassword=a_count=1\n',
    [],
  ],
])('%s', (_, lines, parts) => {
  expect(unsupportedParts(`version=2\n${lines}`)).toEqual(parts);
});
