// A reconciler that is stopped leaves no timer, which would keep the process running.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startConfigurationReconciler } from '../../../../agent/privileged/configuration/reconciler.ts';
import { openEpochStore } from '../../../../agent/privileged/host/epoch-store.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { createFakeNft } from '../../../support/agent/fake-nft.ts';
import { createManualClock } from '../../../support/runtime/manual-clock.ts';
import { createParts, idle } from './create-parts.ts';
import { keys, makeBundle, self, signed } from './make-bundle.ts';

const log = { debug() {}, info() {}, warn() {}, error() {} };

test('a stop during the first bundle starts no timer', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'mortar-configuration-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const clock = createManualClock();
  const { runCommand } = createFakeNft();
  const reconciler = await startConfigurationReconciler({
    server: self,
    readPublicKey: async () => keys.publicPem,
    readOwnPeer: async () => null,
    epochs: await openEpochStore(systemFilesystem, directory),
    filesystem: systemFilesystem,
    stateDirectory: directory,
    // No part reads files, so a check that was started would end and set its timer at once.
    parts: {
      ...createParts(directory, join(directory, 'hosts'), { runCommand, clock, log }),
      hosts: idle<'hosts'>('the hosts', { conflicts: [] }),
      firewall: idle<'firewall'>('the firewall', { unconfirmed: null, reverted: null }),
    },
    clock,
    log,
  });
  await Promise.all([reconciler.take(signed(makeBundle())), reconciler.stop()]);
  await clock.advance(0);
  expect((await reconciler.look()).state.generation).toBe(1);
  expect(clock.pending()).toBe(0);
});
