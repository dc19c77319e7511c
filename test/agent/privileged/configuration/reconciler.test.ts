// A configuration on real files: taken, kept, put back or left, and refused where the file is not ours to write.
import { chmod, mkdir, mkdtemp, readdir, readFile, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { renderBlock } from '../../../../agent/privileged/configuration/hosts-block.ts';
import {
  type ConfigurationReconciler,
  startConfigurationReconciler,
} from '../../../../agent/privileged/configuration/reconciler.ts';
import { openEpochStore } from '../../../../agent/privileged/host/epoch-store.ts';
import { type Bundle, hashOfContent } from '../../../../shared/model/configuration/bundle.ts';
import type { AbsolutePath } from '../../../../shared/model/names.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { createFakeNft, type FakeNft } from '../../../support/agent/fake-nft.ts';
import { createManualClock } from '../../../support/runtime/manual-clock.ts';
import { createParts } from './create-parts.ts';
import { keys, makeBundle, self, signed, two } from './make-bundle.ts';

const log = { debug() {}, info() {}, warn() {}, error() {} };
const usual = Buffer.from('127.0.0.1\tlocalhost\n# caf\u00e9\n', 'latin1');
const block = Buffer.from(renderBlock(two));

let directory: string;
let hosts: string;
let nft: FakeNft;
let confirm: (generation: number) => Promise<void>;
let clock: ReturnType<typeof createManualClock>;
const reconcilers: ConfigurationReconciler[] = [];
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'mortar-configuration-'));
  hosts = join(directory, 'etc/hosts');
  await mkdir(join(directory, 'etc'));
  await writeFile(hosts, usual);
  nft = createFakeNft();
  clock = createManualClock(1_000_000);
});
afterEach(async () => {
  await Promise.all(reconcilers.splice(0).map((reconciler) => reconciler.stop()));
  await rm(directory, { recursive: true });
});

/** A new process, after the one before has ended. */
async function start(): Promise<ConfigurationReconciler> {
  await Promise.all(reconcilers.splice(0).map((reconciler) => reconciler.stop()));
  const parts = createParts(directory, hosts, { runCommand: nft.runCommand, clock, log });
  confirm = parts.firewall.confirm;
  const reconciler = await startConfigurationReconciler({
    server: self,
    readPublicKey: async () => keys.publicPem,
    readOwnPeer: async () => null,
    epochs: await openEpochStore(systemFilesystem, directory),
    filesystem: systemFilesystem,
    stateDirectory: directory,
    parts,
    clock,
    log,
  });
  reconcilers.push(reconciler);
  return reconciler;
}

/** A process that took `bundle`, and has ended. */
async function taken(bundle: Bundle): Promise<void> {
  const reconciler = await start();
  await reconciler.take(signed(bundle));
  await reconciler.stop();
}

/** What the next periodic looks of the reconciler do. */
async function tenSeconds(reconciler: ConfigurationReconciler): Promise<void> {
  await clock.advance(10_000);
  await reconciler.stop();
}

const stateOf = async (reconciler: ConfigurationReconciler) => (await reconciler.look()).state;
const file = () => readFile(hosts);

test('nothing is there before the first bundle, and the file is not touched', async () => {
  const reconciler = await start();
  expect(await reconciler.look()).toEqual({
    state: { generation: 0, hash: null, parts: {} },
    names: [],
    slots: [],
  });
  expect(await file()).toEqual(usual);
});

test('a bundle is written into the file, whose other bytes and mode stay, and its names are known', async () => {
  await chmod(hosts, 0o640);
  const reconciler = await start();
  await reconciler.take(signed(makeBundle()));
  expect(await file()).toEqual(Buffer.concat([block, usual]));
  expect((await stat(hosts)).mode & 0o777).toBe(0o640);
  expect(await readdir(join(directory, 'etc'))).toEqual(['hosts']);
  const applied = { state: 'applied', problem: null, difference: [], repaired: null };
  expect(await reconciler.look()).toEqual({
    state: {
      generation: 1,
      hash: hashOfContent(makeBundle().content),
      parts: {
        hosts: { ...applied, conflicts: [] },
        firewall: { ...applied, unconfirmed: null, reverted: null },
        mounts: { ...applied, mounts: [] },
        nfs: { ...applied, missing: [] },
        s3: { ...applied, missing: [], certificate: null },
        retired: applied,
      },
    },
    names: ['alpha', 'gluster1', 'beta'],
    slots: [],
  });
});

test('what is offered for bricks by a bundle is known, also after a restart, and not any more by the next bundle', async () => {
  const slots = [{ path: '/bricks/b1' as AbsolutePath, mountPoint: '/bricks/b1' as AbsolutePath }];
  const reconciler = await start();
  await reconciler.take(signed(makeBundle({}, { slots })));
  expect(reconciler.slots()).toEqual(slots);
  const next = await start();
  expect(next.slots()).toEqual(slots);
  expect(await next.look()).toMatchObject({ slots });
  await next.take(signed(makeBundle({ generation: 2 })));
  expect(next.slots()).toEqual([]);
});

test('what was taken is known after a restart, an older one is refused then, and the epoch as well', async () => {
  const reconciler = await start();
  await reconciler.take(signed(makeBundle({ generation: 5, epoch: 3 })));
  const next = await start();
  expect(await stateOf(next)).toMatchObject({ generation: 5, parts: { hosts: { state: 'applied' } } });
  for (const late of [makeBundle({ generation: 4, epoch: 3 }), makeBundle({ generation: 6, epoch: 2 })]) {
    await expect(next.take(signed(late))).rejects.toMatchObject({ code: 'order-refused' });
  }
  await next.take(signed(makeBundle({ generation: 6, epoch: 3 }, { hosts: [] })));
  expect(await file()).toEqual(usual);
});

test('a bundle that is not of the coordinator changes nothing', async () => {
  const reconciler = await start();
  const forged = { ...signed(makeBundle()), payload: JSON.stringify(makeBundle({ generation: 2 })) };
  await expect(reconciler.take(forged)).rejects.toThrow(/signature/);
  expect(await file()).toEqual(usual);
  expect(await stateOf(reconciler)).toMatchObject({ generation: 0 });
});

describe('an edit by hand', () => {
  const edited = () =>
    writeFile(hosts, `${renderBlock(two).replace('10.0.0.2', '10.9.9.9')}127.0.0.1 localhost\n`);
  const difference = ['- 10.0.0.2 beta', '+ 10.9.9.9 beta'];

  test('is seen, put back, and told for an hour', async () => {
    await taken(makeBundle());
    await edited();
    const reconciler = await start();
    await tenSeconds(reconciler);
    expect((await file()).toString()).toBe(`${renderBlock(two)}127.0.0.1 localhost\n`);
    const repaired = { at: expect.any(Number), difference };
    expect(await stateOf(reconciler)).toMatchObject({
      parts: { hosts: { state: 'applied', difference: [], repaired } },
    });
    await clock.advance(3_600_001);
    expect(await stateOf(reconciler)).toMatchObject({ parts: { hosts: { repaired: null } } });
  });

  test('is left and told where the declaration says so, until another block is pushed', async () => {
    await taken(makeBundle({}, { drift: 'report' }));
    await edited();
    const reconciler = await start();
    await tenSeconds(reconciler);
    expect((await file()).toString()).toContain('10.9.9.9');
    expect(await stateOf(reconciler)).toMatchObject({
      parts: { hosts: { state: 'drifted', difference, repaired: null } },
    });
    const slots = [{ path: '/bricks/b1' as AbsolutePath, mountPoint: '/bricks/b1' as AbsolutePath }];
    await reconciler.take(signed(makeBundle({ generation: 2 }, { drift: 'report', slots })));
    expect((await file()).toString()).toContain('10.9.9.9');
    expect(await stateOf(reconciler)).toMatchObject({
      generation: 2,
      parts: { hosts: { state: 'drifted' } },
    });
    await reconciler.take(signed(makeBundle({ generation: 3 }, { drift: 'report', hosts: two.slice(0, 1) })));
    expect(await stateOf(reconciler)).toMatchObject({
      generation: 3,
      parts: { hosts: { state: 'applied' } },
    });
  });

  test('of a file that was taken away is put back as well', async () => {
    await taken(makeBundle());
    await rm(hosts);
    const reconciler = await start();
    await tenSeconds(reconciler);
    expect(await file()).toEqual(block);
    expect((await stat(hosts)).mode & 0o777).toBe(0o644);
  });

  test('is put back at once if the agent sees it, and otherwise by the next check', async () => {
    const reconciler = await start();
    await reconciler.take(signed(makeBundle()));
    await rm(hosts);
    expect(await stateOf(reconciler)).toMatchObject({ parts: { hosts: { state: 'drifted' } } });
    await expect.poll(() => file()).toEqual(block);
    await rm(hosts);
    await clock.advance(70_000);
    await expect.poll(() => file()).toEqual(block);
  });
});

test('a conflict outside of the block is told and left alone', async () => {
  await writeFile(hosts, '127.0.0.1 localhost\n127.0.1.1 alpha\n');
  const reconciler = await start();
  await reconciler.take(signed(makeBundle()));
  // Below the four lines of the block.
  const conflict = { line: 6, name: 'alpha', address: '127.0.1.1', declared: '10.0.0.1' };
  expect(await stateOf(reconciler)).toMatchObject({
    parts: { hosts: { state: 'applied', conflicts: [conflict] } },
  });
  expect((await file()).toString()).toContain('127.0.1.1 alpha\n');
});

describe('a file that is not ours to write is refused and left as it is', () => {
  test.each([
    [
      'a symbolic link',
      async () => {
        await rm(hosts);
        await writeFile(`${hosts}.real`, usual);
        await symlink(`${hosts}.real`, hosts);
      },
      /is a symbolic link/,
    ],
    [
      'a directory',
      async () => {
        await rm(hosts);
        await mkdir(hosts);
      },
      /is a directory/,
    ],
    ['half a block', () => writeFile(hosts, '# BEGIN mortar\n127.0.0.1 localhost\n'), /has lost its end/],
    ['two blocks', () => writeFile(hosts, Buffer.concat([block, block])), /a second block/],
  ])('%s', async (_, prepare, sentence) => {
    await prepare();
    const before = await readFile(hosts).catch(() => null);
    const reconciler = await start();
    await reconciler.take(signed(makeBundle()));
    expect(await stateOf(reconciler)).toMatchObject({
      generation: 1,
      parts: { hosts: { state: 'refused', problem: expect.stringMatching(sentence) } },
    });
    expect(await readFile(hosts).catch(() => null)).toEqual(before);
  });

  test('and is written once an operator has fixed it', async () => {
    await writeFile(hosts, '# END mortar\n127.0.0.1 localhost\n');
    await taken(makeBundle({}, { drift: 'report' }));
    await writeFile(hosts, usual);
    const reconciler = await start();
    await tenSeconds(reconciler);
    expect(await stateOf(reconciler)).toMatchObject({
      parts: { hosts: { state: 'applied', problem: null, repaired: null } },
    });
    expect(await file()).toEqual(Buffer.concat([block, usual]));
  });
});

test('a state file that holds no bundle stops the process, which says what to do', async () => {
  await writeFile(join(directory, 'bundle'), '{}\n');
  await expect(start()).rejects.toThrow(
    /does not contain a valid bundle .*remove the file, and the coordinator sends it again/,
  );
});

test('an edit of the firewall is put back or left as the declaration says, and told like any other', async () => {
  const firewall = { allow: ['10.0.0.1'], gluster: true, natsPort: null };
  const reconciler = await start();
  await reconciler.take(signed(makeBundle({}, { firewall })));
  expect(await stateOf(reconciler)).toMatchObject({
    parts: { firewall: { state: 'pending', unconfirmed: { generation: 1 } } },
  });
  await confirm(1);
  expect(await stateOf(reconciler)).toMatchObject({ parts: { firewall: { state: 'applied' } } });
  nft.edit(null);
  const next = await start();
  expect(nft.listing()).not.toBeNull();
  nft.edit(`${nft.listing()}x\n`);
  await tenSeconds(next);
  expect(await stateOf(next)).toMatchObject({
    parts: { firewall: { state: 'applied', repaired: { difference: ['+ x'] } } },
  });
  await (await start()).take(signed(makeBundle({ generation: 2 }, { firewall, drift: 'report' })));
  nft.edit(`${nft.listing()}y\n`);
  const last = await start();
  await tenSeconds(last);
  expect(await stateOf(last)).toMatchObject({
    parts: { firewall: { state: 'drifted', difference: ['+ y'] }, hosts: { state: 'applied' } },
  });
  await last.take(signed(makeBundle({ generation: 3 }, { drift: 'report' })));
  expect(nft.listing()).toBeNull();
});
