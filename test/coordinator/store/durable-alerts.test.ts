// An alert that a power failure removes from cache.db never gets its all-clear.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const source = join(import.meta.dirname, '../../../coordinator/store/report-cache.ts');

/** The writes and syncs of the log of cache.db that each change causes, as strace shows them. */
function callsOf(...changes: object[]): string[] {
  const directory = mkdtempSync(join(tmpdir(), 'mortar-alerts-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const script = `
    const cache = (await import('${source}')).openReportCache('${directory}/cache.db', console);
    for (const change of ${JSON.stringify(changes)}) {
      process.chdir('/');
      cache.saveNotifications(change);
    }
    process.chdir('/');`;
  const traced = ['-e', 'trace=chdir,pwrite64,fsync,fdatasync', '-s', '0'];
  const { stderr } = spawnSync('strace', [...traced, process.execPath, '--input-type=module', '-e', script]);
  return `${stderr}`.split('chdir(').slice(1, -1);
}

test.runIf(spawnSync('strace', ['true']).status === 0)('what was told is synced, and nothing else', () => {
  const told = [{ id: 'a', news: {}, goneAt: null }];
  const put = [{ target: 'chat', notification: { id: 'b' }, attempts: 1 }];
  const [ofTold, ofDelivery] = callsOf({ told }, { put });
  expect(ofTold).toMatch(/pwrite64.*sync/s);
  expect(ofDelivery).toContain('pwrite64');
  expect(ofDelivery).not.toContain('sync');
});
