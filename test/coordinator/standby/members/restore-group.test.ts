// The backup of a group, on a host that has lost its own state.
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { closeGroupDirectory } from '../../../../coordinator/standby/members/open-state.ts';
import { openStore } from '../../../../coordinator/store/open-store.ts';
import { adoptState, prepareState } from '../../../../coordinator/store/replace-state.ts';
import { generateSigningKeys } from '../../../../shared/protocol/signing.ts';
import { runMortar } from '../../cli/run-mortar.ts';
import { inNewStateDirectory, recordingLog, sampleEntry } from '../../store/samples.ts';

const { log } = recordingLog();

test('a restore on a reinstalled host ends the group only with --alone, even beside a damaged member file', async () => {
  await inNewStateDirectory(async (directory) => {
    const member = openStore({ directory, log });
    member.signingKeys(generateSigningKeys);
    const authority = { certificatePem: 'certificate', keyPem: 'key' };
    member.group.save({ identity: 'the group', authority, coordinators: [] }, sampleEntry(1, 1));
    const { file } = await member.backUp(1);
    member.close();
    const empty = join(directory, 'reinstalled');
    mkdirSync(empty);
    const restore = (...words: string[]) => runMortar(['restore', ...words, '--state-directory', empty]);

    for (const source of [file, directory]) expect((await restore(source)).stderr).toContain('--alone');
    expect(readdirSync(empty)).toEqual([]);

    mkdirSync(join(empty, 'group'));
    writeFileSync(join(empty, 'group/member.json'), '{"identi');
    await prepareState(empty, 'all');
    expect((await restore(file, '--alone')).stdout).toContain('The cluster is frozen');
    expect(adoptState(empty, 2)).toBeNull();
    const single = openStore({ directory: empty, log });
    expect([single.group.load(), single.group.hasEnded('the group')]).toEqual([null, true]);
    single.close();
  });
});

test('further restores still know that the group has ended, and which member this host was', async () => {
  await inNewStateDirectory(async (directory) => {
    const ports = { joinPort: 1, natsPort: 2, peerPort: 3, routePort: 4, etcdPort: 5 };
    const coordinators = ['dead', 'survivor'].map(
      (name) => ({ name, host: `${name}.example`, fingerprint: name, status: 'member', ...ports }) as const,
    );
    const [identity, authority] = ['the group', { certificatePem: 'certificate', keyPem: 'key' }];
    const member = openStore({ directory, log });
    member.signingKeys(generateSigningKeys);
    const beforeGroup = await member.backUp(Date.now() - 5_000);
    member.group.save({ identity, authority, coordinators }, sampleEntry(1, 1));
    const ofGroup = await member.backUp(Date.now());
    member.close();
    mkdirSync(join(directory, 'group'));
    const own = { identity, self: coordinators[1], others: [] };
    writeFileSync(join(directory, 'group/member.json'), JSON.stringify(own));

    for (const { file } of [ofGroup, beforeGroup, ofGroup]) {
      expect((await runMortar(['restore', file, '--alone', '--state-directory', directory])).code).toBe(0);
      await closeGroupDirectory(directory);
      const single = openStore({ directory, log });
      expect(single.group.hasEnded(identity)).toBe(true);
      if (file === ofGroup.file) expect(single.knownSecret('place')).toContain('survivor.example');
      single.close();
    }
  });
});
