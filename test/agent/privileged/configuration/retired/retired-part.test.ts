// The refusal of retired servers and the dismissal of this one, through the reconciler. The lab runs the rules and the script.
import { existsSync } from 'node:fs';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startConfigurationReconciler } from '../../../../../agent/privileged/configuration/reconciler.ts';
import { dismissedBundle } from '../../../../../agent/privileged/configuration/retired/dismissed-bundle.ts';
import { createRetiredPart } from '../../../../../agent/privileged/configuration/retired/retired-part.ts';
import { readOwnPeer } from '../../../../../agent/privileged/configuration/retired/stop-gluster.ts';
import { openEpochStore } from '../../../../../agent/privileged/host/epoch-store.ts';
import type { BundleContent } from '../../../../../shared/model/configuration/bundle.ts';
import type { RetiredServer } from '../../../../../shared/model/configuration/retired-server.ts';
import type { PeerUuid, ServerName } from '../../../../../shared/model/names.ts';
import { generateSigningKeys, signAsCoordinator } from '../../../../../shared/protocol/signing.ts';
import { systemFilesystem as filesystem } from '../../../../../shared/runtime/filesystem.ts';
import type { RunCommand } from '../../../../../shared/runtime/run-command.ts';
import { createFakeNft } from '../../../../support/agent/fake-nft.ts';
import { recordLog } from '../../../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';
import { createParts } from '../create-parts.ts';
import { keys, makeBundle, self, signed } from '../make-bundle.ts';

const peerOf = (digit: number) => `0000000${digit}-0000-4000-8000-000000000000` as PeerUuid;
const own: RetiredServer = { server: self, peer: peerOf(1), at: 1, addresses: ['10.0.0.1'] };
const other = { server: 'beta' as ServerName, peer: peerOf(2), at: 1, addresses: ['10.0.0.2', 'fd00::2'] };
const dismissal = (retired: RetiredServer, by = keys) =>
  signAsCoordinator({ kind: 'dismissal', retired }, by);

async function startHost() {
  const directory = await mkdtemp(join(tmpdir(), 'mortar-retired-'));
  const info = join(directory, 'glusterd.info');
  await writeFile(info, `UUID=${own.peer}\noperating-version=100000\n`);
  const nft = createFakeNft('inet mortar_retired');
  const stops = { count: 0, problem: '' };
  const runCommand: RunCommand = async (command) => {
    if (command.file === 'nft') return nft.runCommand(command);
    stops.count += 1;
    if (stops.problem === '') await rm(info);
    const code = stops.problem === '' ? 0 : 1;
    return { code, signal: null, stdout: '', stderr: stops.problem, isTimedOut: false, durationMs: 1 };
  };
  const edges = {
    ...{ filesystem, runCommand, clock: createManualClock(1_000_000), log: recordLog().log },
    ...{ stateDirectory: directory, storeDirectory: directory, glusterdVolfile: join(directory, 'none') },
  };
  const reconciler = await startConfigurationReconciler({
    ...edges,
    server: self,
    readPublicKey: async () => keys.publicPem,
    readOwnPeer: () => readOwnPeer(edges),
    epochs: await openEpochStore(filesystem, directory),
    parts: { ...createParts(directory, join(directory, 'hosts'), edges), retired: createRetiredPart(edges) },
  });
  onTestFinished(async () => {
    await reconciler.stop();
    await rm(directory, { recursive: true });
  });
  const push = (generation: number, retired?: RetiredServer[]) =>
    reconciler.take(signed(makeBundle({ generation }, { drift: 'report', ...(retired && { retired }) })));
  return { reconciler, push, nft, stops, bootFile: join(directory, 'retired.nft') };
}

test('a host refuses the addresses in both directions and at boot, until the list is empty', async () => {
  const { push, nft, stops, bootFile } = await startHost();
  await push(1);
  expect(nft.runs()).toBe(0);
  await push(2, [other]);
  expect(nft.listing()).toMatch(
    /ip saddr 10.0.0.2 .*ip6 saddr fd00::2 .*ip daddr 10.0.0.2 .*ip6 daddr fd00::2 /s,
  );
  expect(await readFile(bootFile, 'utf8')).toContain(nft.listing());
  await push(3);
  expect([nft.listing(), existsSync(bootFile), stops.count]).toEqual([null, false, 0]);
});

test('flushed rules come back, although manual changes are only reported', async () => {
  const { push, nft } = await startHost();
  await push(1, [other]);
  nft.edit(null);
  await push(1, [other]);
  expect(nft.listing()).toContain('10.0.0.2');
});

test('rules that cannot be loaded are reported', async () => {
  const { push, nft, reconciler } = await startHost();
  nft.setTrouble('Operation not supported');
  await push(1, [other]);
  const problem = expect.stringContaining('Operation not supported');
  expect((await reconciler.look()).state.parts.retired).toMatchObject({ state: 'refused', problem });
});

test('a host that finds its own glusterd in the list stops it, once', async () => {
  const { push, stops } = await startHost();
  await push(1, [own]);
  await push(2, [own, other]);
  expect(stops.count).toBe(1);
});

test('a dismissal is confirmed only when GlusterFS has stopped', async () => {
  const { reconciler, stops } = await startHost();
  stops.problem = 'Job canceled';
  await expect(reconciler.take(dismissal(own))).rejects.toThrow('Job canceled');
  stops.problem = '';
  await reconciler.take(dismissal(own));
  expect((await reconciler.look()).state.parts.retired?.state).toBe('applied');
});

test('a dismissal stops nothing if it is for another glusterd or server, or has another signature', async () => {
  const { reconciler, stops } = await startHost();
  await reconciler.take(dismissal({ ...own, peer: other.peer }));
  for (const wrong of [dismissal({ ...own, server: other.server }), dismissal(own, generateSigningKeys())])
    await expect(reconciler.take(wrong)).rejects.toMatchObject({ code: 'order-refused' });
  expect([stops.count, (await reconciler.look()).state.generation]).toEqual([0, 0]);
});

test('a dismissed server ends its gateways, and neither removes its mounts nor repairs them', () => {
  const parts = { nfs: {}, s3: {}, mounts: [{ at: '/mnt/films', waits: null }] } as Partial<BundleContent>;
  const known = makeBundle({ generation: 7 }, parts);
  const mounts = [{ at: '/mnt/films', waits: 'this server is retired' }];
  expect(dismissedBundle(known, own)).toEqual({
    ...known,
    content: { drift: 'repair', hosts: known.content.hosts, mounts, retired: [{ ...own, addresses: [] }] },
  });
});
