// The store files of real volumes, and damaged ones. The captured `info` files have a made-up password.
import { describe, expect, it, test } from 'vitest';
import {
  parseCksum,
  parseNodeState,
  parseSessions,
  parseVolumeStore,
  unsupportedParts,
} from '../../../../agent/privileged/gluster/parse-store.ts';
import { readFixture, versions } from './fixtures.ts';

describe.each(versions)("glusterd's store of GlusterFS %s", (version) => {
  it.each([
    { task: 'a rebalance', command: 1, files: null },
    { task: 'a forced rebalance', command: 5, files: null },
    { task: 'a fix-layout', command: 4, files: 0 },
  ])('has $files moved files after $task and the replacement of a brick', ({ command, files }) => {
    const text = readFixture(version, 'store-rep.node-state')
      .replace('rebalance_status=0', `rebalance_status=${command}`)
      .replace('\nstatus=0', '\nstatus=9');
    expect(parseNodeState(text)).toMatchObject({ isReset: true, files });
  });

  it.each(['rep', 'arb'])('has a checksum and a generation for %s', (name) => {
    const cksum = readFixture(version, `store-${name}.cksum`);
    expect(`info=${parseCksum(cksum)}\n`).toBe(cksum.trimEnd().concat('\n'));
    const { version: generation, volumeId } = parseVolumeStore(readFixture(version, `store-${name}.info`));
    expect(generation).toBeGreaterThan(1);
    expect(readFixture(version, 'volume-info.xml')).toContain(`<id>${volumeId}</id>`);
  });
});

test.each([
  ['where nothing is said of it', '', true],
  ['where it was turned on', 'features.ctime=on\n', true],
  ['where it was turned off', 'features.ctime=off\n', false],
  ['where it was turned off in capitals', 'features.ctime=OFF\n', false],
])('%s, Gluster notes times: %s', (_, line, hasTimes) => {
  expect(parseVolumeStore(readFixture('10.3', 'store-rep.info') + line).hasTimes).toBe(hasTimes);
});

describe('a damaged store', () => {
  it.each([
    ['an empty checksum', '', /0 lines for info/],
    ['a checksum without its end', 'info=8656', /0 lines for info/],
    ['two checksums', 'info=1\ninfo=2\n', /2 lines for info/],
    ['a checksum that is no number', 'info=12x\n', /not a number/],
    ['a checksum of more than 32 bits', 'info=4294967296\n', /more than 32 bits/],
  ])('with %s is an error', (_, text, message) => {
    expect(() => parseCksum(text)).toThrow(message);
  });

  it('is not believed when it ends in the middle of the generation', () => {
    const text = readFixture('10.3', 'store-rep.info');
    const cut = text.slice(0, text.indexOf('\nversion=') + '\nversion='.length + 1);
    expect(() => parseVolumeStore(cut)).toThrow(/0 lines for version/);
  });

  it('does not take another version for the generation', () => {
    expect(() => parseVolumeStore('quota-version=0\nop-version=40000\n')).toThrow(/0 lines for version/);
  });

  it('never puts its password into an error', () => {
    const text = 'version=x\npassword=secret\n';
    expect(() => parseVolumeStore(text)).toThrow(expect.not.objectContaining({ message: /secret/ }));
    expect(() => parseVolumeStore(text)).toThrow(/version in glusterd's info file is "x"/);
  });
});

describe('parseSessions', () => {
  const uuid = '3f76bd6e-ae3c-4db1-93c9-e52c9f4b0cc4';

  test.each([
    [`secondary1=${uuid}:ssh://backup1::copy:${uuid}`, { user: 'root', host: 'backup1', volume: 'copy' }],
    [
      `slave2=${uuid}:ssh://geo@backup1.lan::my-copy`,
      { user: 'geo', host: 'backup1.lan', volume: 'my-copy' },
    ],
  ])('%s is a session', (line, other) => {
    expect(parseSessions(`type=2\n${line}\nbrick-0=a:-b\n`)).toEqual([{ creator: uuid, ...other }]);
  });

  test('a volume without a session has none', () => {
    expect(parseSessions('type=2\nvolume-id=x\n')).toEqual([]);
  });
});

describe('unsupportedParts', () => {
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
});
