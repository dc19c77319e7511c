// A declared cluster and the generations of its configurations outlive the coordinator, and a backup takes them along.
import { expect, test } from 'vitest';
import { openStore } from '../../../coordinator/store/open-store.ts';
import { restoreBackup } from '../../../coordinator/store/restore-backup.ts';
import { generateSigningKeys } from '../../../shared/protocol/signing.ts';
import { declare } from '../../support/clusters/declare.ts';
import { change, inNewStateDirectory, inStateDirectory, recordingLog, server } from './samples.ts';

const { log } = recordingLog();
const declaration = { cluster: declare({ gluster1: '10.0.0.1 alpha' }, 'report'), changedAt: 7 };
const configuration = { server, generation: 3, hash: 'a'.repeat(64) };

test('they are read back, each instead of an older one, and restored with a backup', async () => {
  await inNewStateDirectory(async (directory) => {
    const first = openStore({ directory, log });
    expect(first.load()).toMatchObject({ declaration: null, configurations: new Map() });
    first.signingKeys(generateSigningKeys);
    first.save(change({ declaration: { ...declaration, changedAt: 6 }, configurations: [configuration] }));
    first.save(change({ declaration }));
    first.save(change({ configurations: [{ ...configuration, generation: 4 }] }));
    const { file } = await first.backUp(1_000);
    first.save(change({ configurations: [{ ...configuration, generation: 5 }] }));
    first.close();
    const second = openStore({ directory, log });
    expect(second.load().declaration).toEqual(declaration);
    expect(second.load().configurations.get(server)?.generation).toBe(5);
    second.close();
    restoreBackup(file, directory, 2_000);
    const third = openStore({ directory, log });
    expect(third.load()).toMatchObject({ declaration, intent: { isFrozen: true } });
    expect([...third.load().configurations.values()]).toEqual([{ ...configuration, generation: 4 }]);
    third.close();
  });
});

const most = {
  cluster: declare({ gluster1: '10.0.0.1' }),
  changedAt: 7,
  consents: [
    { subject: `${'a'.repeat(253)}:/${'b'.repeat(199)}`, hash: 'a'.repeat(64) },
    ...Array.from({ length: 20_000 }, (_, n) => ({ subject: `n${n}:/bricks/b1`, hash: null })),
  ],
};

test('the consent to all disks of many servers, with the longest names, is loaded again', () => {
  inStateDirectory((directory) => {
    const first = openStore({ directory, log });
    first.save(change({ declaration: most }));
    first.close();
    const second = openStore({ directory, log });
    expect(second.load().declaration?.consents).toHaveLength(most.consents.length);
    second.close();
  });
});

test('a declaration that could not be loaded again is not saved', () => {
  inStateDirectory((directory) => {
    const store = openStore({ directory, log });
    const consents = [{ subject: 'a'.repeat(513), hash: null }];
    expect(() => store.save(change({ declaration: { ...declaration, consents } }))).toThrow(
      /the declared cluster could not be loaded again: \/consents\/0\/subject/,
    );
    expect(store.load().declaration).toBeNull();
    store.close();
  });
});
