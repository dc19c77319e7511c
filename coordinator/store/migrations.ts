// The migrations of the databases: entry n upgrades a database from user_version n to n + 1. Released entries must never be changed; a new
// entry corrects them.
import type { Database } from 'better-sqlite3';
import { upgradeDeclaration, upgradeMute, upgradePlan, upgradeSharing } from './older-forms.ts';
import type { Migration } from './open-database.ts';

export const intentsMigrations: readonly Migration[] = [
  `
  CREATE TABLE meta (key TEXT PRIMARY KEY, value TEXT NOT NULL) STRICT, WITHOUT ROWID;

  CREATE TABLE policies (volume TEXT PRIMARY KEY, policy TEXT NOT NULL) STRICT, WITHOUT ROWID;

  CREATE TABLE plans (
    id TEXT PRIMARY KEY,
    hash TEXT NOT NULL,
    written_at INTEGER NOT NULL,
    is_open INTEGER NOT NULL,
    record TEXT NOT NULL
  ) STRICT;
  CREATE INDEX plans_by_age ON plans (is_open, written_at DESC, id DESC);

  CREATE TABLE orders (
    sequence INTEGER PRIMARY KEY AUTOINCREMENT,
    id TEXT NOT NULL UNIQUE,
    plan TEXT NOT NULL,
    step_index INTEGER NOT NULL,
    body TEXT NOT NULL,
    outcome TEXT,
    UNIQUE (plan, step_index)
  ) STRICT;

  CREATE TABLE journal (
    sequence INTEGER PRIMARY KEY AUTOINCREMENT,
    at INTEGER NOT NULL,
    plan TEXT,
    event TEXT NOT NULL,
    volume TEXT,
    server TEXT,
    step_index INTEGER,
    message TEXT NOT NULL
  ) STRICT;
  CREATE INDEX journal_by_plan ON journal (plan, sequence) WHERE plan IS NOT NULL;
  CREATE TRIGGER journal_is_append_only BEFORE UPDATE ON journal
  BEGIN
    SELECT RAISE(ABORT, 'the journal is append-only');
  END;
  `,
  `
  CREATE TABLE cluster (id INTEGER PRIMARY KEY CHECK (id = 1), intent TEXT NOT NULL) STRICT;
  `,
  `
  CREATE INDEX journal_by_volume ON journal (volume, sequence) WHERE volume IS NOT NULL;
  CREATE INDEX journal_by_server ON journal (server, sequence) WHERE server IS NOT NULL;
  `,
  `
  CREATE TABLE declaration (id INTEGER PRIMARY KEY CHECK (id = 1), declaration TEXT NOT NULL) STRICT;
  `,
  `
  CREATE TABLE configurations (server TEXT PRIMARY KEY, configuration TEXT NOT NULL) STRICT, WITHOUT ROWID;
  `,
  `
  CREATE TABLE join_tokens (
    hash TEXT PRIMARY KEY,
    server TEXT,
    uses_left INTEGER NOT NULL,
    expires_at INTEGER NOT NULL,
    made_at INTEGER NOT NULL,
    made_by TEXT NOT NULL
  ) STRICT, WITHOUT ROWID;

  CREATE TABLE members (
    public_key TEXT PRIMARY KEY,
    server TEXT NOT NULL,
    joined_at INTEGER NOT NULL,
    retired_at INTEGER
  ) STRICT, WITHOUT ROWID;
  `,
  `
  CREATE TABLE tokens (
    id TEXT PRIMARY KEY,
    name TEXT NOT NULL,
    role TEXT NOT NULL,
    secret_hash TEXT NOT NULL,
    created_at INTEGER NOT NULL,
    created_by TEXT NOT NULL,
    expires_at INTEGER NOT NULL
  ) STRICT, WITHOUT ROWID;

  CREATE TABLE audit (
    sequence INTEGER PRIMARY KEY AUTOINCREMENT,
    at INTEGER NOT NULL,
    who TEXT NOT NULL,
    role TEXT NOT NULL,
    address TEXT,
    operation TEXT,
    method TEXT NOT NULL,
    path TEXT NOT NULL,
    status INTEGER NOT NULL,
    problem TEXT
  ) STRICT;
  CREATE TRIGGER audit_is_append_only BEFORE UPDATE ON audit
  BEGIN
    SELECT RAISE(ABORT, 'the audit log is append-only');
  END;
  `,
  `
  CREATE TABLE mutes (id INTEGER PRIMARY KEY, mute TEXT NOT NULL) STRICT;
  `,
  `
  ALTER TABLE audit ADD COLUMN changes TEXT;
  `,
  `
  CREATE TABLE provided_disks (name TEXT PRIMARY KEY, disk TEXT NOT NULL) STRICT, WITHOUT ROWID;
  `,
  `
  CREATE TABLE log (id INTEGER PRIMARY KEY CHECK (id = 1), identity TEXT NOT NULL, applied INTEGER NOT NULL) STRICT;

  CREATE TABLE told (id TEXT PRIMARY KEY, news TEXT NOT NULL, gone_at INTEGER) STRICT, WITHOUT ROWID;

  CREATE TABLE deliveries (
    sequence INTEGER PRIMARY KEY AUTOINCREMENT,
    id TEXT NOT NULL UNIQUE,
    target TEXT NOT NULL,
    notification TEXT NOT NULL,
    attempts INTEGER NOT NULL
  ) STRICT;
  `,
  (database) => {
    convertRows(database, 'plans', 'id', 'record', upgradePlan);
    convertRows(database, 'declaration', 'id', 'declaration', upgradeDeclaration);
    convertRows(database, 'mutes', 'id', 'mute', upgradeMute);
    convertRows(database, 'meta', 'key', 'value', upgradeSharing, "key = 'shares'");
    database.exec(`
    UPDATE plans SET is_open = 0 WHERE is_open AND json_valid(record) AND record ->> 'status' IN ('cancelled', 'failed');
    DELETE FROM orders WHERE plan IN (SELECT id FROM plans WHERE NOT is_open);
    `);
  },
];

export const cacheMigrations: readonly string[] = [
  `
  CREATE TABLE reports (
    server TEXT PRIMARY KEY,
    report_at INTEGER NOT NULL,
    report TEXT NOT NULL
  ) STRICT, WITHOUT ROWID;
  `,
  `
  CREATE TABLE subvolumes (id INTEGER PRIMARY KEY, key TEXT NOT NULL UNIQUE) STRICT;

  CREATE TABLE samples (
    subvolume INTEGER NOT NULL,
    at INTEGER NOT NULL,
    used INTEGER NOT NULL,
    size INTEGER NOT NULL,
    PRIMARY KEY (subvolume, at)
  ) STRICT, WITHOUT ROWID;

  CREATE TABLE hours (
    subvolume INTEGER NOT NULL,
    at INTEGER NOT NULL,
    used INTEGER NOT NULL,
    most INTEGER NOT NULL,
    size INTEGER NOT NULL,
    PRIMARY KEY (subvolume, at)
  ) STRICT, WITHOUT ROWID;
  `,
  `
  CREATE TABLE findings (
    code TEXT NOT NULL,
    subject TEXT NOT NULL,
    since INTEGER NOT NULL,
    gone_at INTEGER,
    PRIMARY KEY (code, subject)
  ) STRICT, WITHOUT ROWID;
  `,
  `
  CREATE TABLE told (id TEXT PRIMARY KEY, news TEXT NOT NULL, gone_at INTEGER) STRICT, WITHOUT ROWID;

  CREATE TABLE deliveries (
    sequence INTEGER PRIMARY KEY AUTOINCREMENT,
    id TEXT NOT NULL UNIQUE,
    target TEXT NOT NULL,
    notification TEXT NOT NULL,
    attempts INTEGER NOT NULL
  ) STRICT;
  `,
];

/** Converts the JSON in `column`, one row at a time, because the plans alone can have 100 MB. */
function convertRows<T>(
  database: Database,
  table: string,
  key: string,
  column: string,
  convert: (stored: T) => T,
  where = 'TRUE',
): void {
  const get = database.prepare<[unknown], string>(`SELECT ${column} FROM ${table} WHERE ${key} = ?`).pluck();
  const put = database.prepare(`UPDATE ${table} SET ${column} = ? WHERE ${key} = ?`);
  for (const id of database.prepare(`SELECT ${key} FROM ${table} WHERE ${where}`).pluck().all()) {
    const before = get.get(id) ?? '';
    let after = before;
    try {
      after = JSON.stringify(convert(JSON.parse(before)));
    } catch {
      // A damaged row stays, and is reported when it is loaded.
    }
    if (after !== before) put.run(after, id);
  }
}
