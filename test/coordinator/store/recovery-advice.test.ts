// What a person is told when the database is damaged: a command that can be typed as it stands.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openStore } from '../../../coordinator/store/open-store.ts';
import { restoreBackup } from '../../../coordinator/store/restore-backup.ts';
import { inNewStateDirectory, recordingLog } from './samples.ts';

const { log } = recordingLog();

test('a damaged intents.db is told with the command that brings the newest backup back', async () => {
  await inNewStateDirectory(async (directory) => {
    const store = openStore({ directory, log });
    store.signingKeys(() => ({ privatePem: 'private', publicPem: 'public' }));
    for (const at of [1, 2]) await store.backUp(at);
    const file = store.backups()[0]?.file ?? '';
    store.close();
    writeFileSync(join(directory, 'intents.db'), 'x'.repeat(8192));
    expect(() => openStore({ directory, log })).toThrow(
      `is damaged: restore a backup (mortar coordinator restore ${file} --state-directory ${directory}, the newest that is there)`,
    );
    restoreBackup(file, directory, 3);
    openStore({ directory, log }).close();
  });
});

test('where no backup is left, it says so', async () => {
  await inNewStateDirectory(async (directory) => {
    openStore({ directory, log }).close();
    writeFileSync(join(directory, 'intents.db'), 'x'.repeat(8192));
    expect(() => openStore({ directory, log })).toThrow(/mortar coordinator restore FILE .* kept elsewhere/);
  });
});
