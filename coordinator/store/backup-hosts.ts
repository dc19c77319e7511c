// Where the coordinators of a backup's cluster may run now, and how to recognise them.
import { copyFileSync, existsSync, mkdtempDisposableSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import BetterSqlite from 'better-sqlite3';
import { closing } from './open-database.ts';

export interface BackupHosts {
  readonly certificatePem: string;
  readonly joinPort: number;
  /** The address of its coordinator, and the names of its servers, which often run the standbys. */
  readonly hosts: readonly string[];
}

/** The design size of a pool. Servers join before their clients. */
const mostServers = 128;

/** `source` is a backup or a state directory. Null if it names no coordinator or is unreadable, which the restore then explains. */
export function hostsOfBackup(source: string): BackupHosts | null {
  // SQLite would leave files beside the original.
  using scratch = mkdtempDisposableSync(join(tmpdir(), 'mortar-backup-'));
  try {
    const file = statSync(source).isDirectory() ? join(source, 'intents.db') : source;
    for (const ending of ['', '-wal'])
      if (existsSync(file + ending)) copyFileSync(file + ending, join(scratch.path, `copy${ending}`));
    return closing(new BetterSqlite(join(scratch.path, 'copy')), (database) => {
      const value = database.prepare<[string], string>('SELECT value FROM meta WHERE key = ?').pluck();
      const [place, certificate] = ['place', 'certificate'].map((key) =>
        JSON.parse(value.get(key) ?? 'null'),
      );
      if (place === null || certificate === null) return null;
      const servers = database
        .prepare<[number], string>(
          'SELECT server FROM members WHERE retired_at IS NULL ORDER BY joined_at LIMIT ?',
        )
        .pluck()
        .all(mostServers);
      const hosts = [...new Set([place.host, ...servers])];
      return { certificatePem: certificate.certificatePem, joinPort: place.joinPort, hosts };
    });
  } catch {
    return null;
  }
}
