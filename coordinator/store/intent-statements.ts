// The SQL that reads and writes the intents.
import type { Database } from 'better-sqlite3';
import type { PlanId, ServerName, VolumeName } from '../../shared/model/names.ts';
import { endedPlansInMemory } from './store.ts';

/** The number of ended plans that are kept: years of growths, about 100 MB. */
const keptEndedPlans = 10_000;

/** The key of the shares in `meta`. */
export const sharingKey = 'shares';

/** The same for the scrubs of a volume, before its id. */
export const scrubsPrefix = 'scrubs:';

/** The same for a known volume, before its name. */
export const volumePrefix = 'volume:';

/** The statements that `loadIntents` reads with. */
export type Statements = ReturnType<typeof prepareStatements>;

export function prepareStatements(database: Database) {
  return {
    getMeta: database.prepare<[string], { value: string }>('SELECT value FROM meta WHERE key = ?'),
    putMeta: database.prepare('INSERT OR REPLACE INTO meta (key, value) VALUES (?, ?)'),
    dropMeta: database.prepare('DELETE FROM meta WHERE key = ?'),
    getPrefixed: database.prepare<[string], { key: string; value: string }>(
      "SELECT key, value FROM meta WHERE key GLOB ? || '*' ORDER BY key",
    ),
    getPolicies: database.prepare<[], { volume: VolumeName; policy: string }>(
      'SELECT volume, policy FROM policies ORDER BY volume',
    ),
    countPolicies: database.prepare<[], { count: number }>('SELECT count(*) AS count FROM policies'),
    putPolicy: database.prepare('INSERT OR REPLACE INTO policies (volume, policy) VALUES (?, ?)'),
    dropPolicy: database.prepare('DELETE FROM policies WHERE volume = ?'),
    getIntent: database.prepare<[], { intent: string }>('SELECT intent FROM cluster WHERE id = 1'),
    putIntent: database.prepare('INSERT OR REPLACE INTO cluster (id, intent) VALUES (1, ?)'),
    getDeclaration: database.prepare<[], { declaration: string }>(
      'SELECT declaration FROM declaration WHERE id = 1',
    ),
    putDeclaration: database.prepare('INSERT OR REPLACE INTO declaration (id, declaration) VALUES (1, ?)'),
    getConfigurations: database.prepare<[], { server: ServerName; configuration: string }>(
      'SELECT server, configuration FROM configurations ORDER BY server',
    ),
    putConfiguration: database.prepare(
      'INSERT OR REPLACE INTO configurations (server, configuration) VALUES (?, ?)',
    ),
    getDisks: database.prepare<[], { name: string; disk: string }>(
      'SELECT name, disk FROM provided_disks ORDER BY name',
    ),
    putDisk: database.prepare('INSERT OR REPLACE INTO provided_disks (name, disk) VALUES (?, ?)'),
    getMutes: database.prepare<[], { mute: string }>('SELECT mute FROM mutes ORDER BY id'),
    dropMutes: database.prepare('DELETE FROM mutes'),
    putMute: database.prepare('INSERT INTO mutes (mute) VALUES (?)'),
    getPlan: database.prepare<[PlanId], { record: string }>('SELECT record FROM plans WHERE id = ?'),
    getPlans: database.prepare<[], { id: PlanId; isOpen: 0 | 1; record: string }>(
      `SELECT id, is_open AS isOpen, record FROM plans WHERE is_open = 1
       UNION ALL
       SELECT id, 0, record FROM (SELECT id, record FROM plans WHERE is_open = 0
                               ORDER BY written_at DESC, id DESC LIMIT ${endedPlansInMemory})`,
    ),
    putPlan: database.prepare(
      `INSERT INTO plans (id, hash, written_at, is_open, record) VALUES (@id, @hash, @writtenAt, @isOpen, @record)
       ON CONFLICT (id) DO UPDATE SET is_open = excluded.is_open, record = excluded.record
       WHERE hash = excluded.hash`,
    ),
    prunePlans: database.prepare(
      `DELETE FROM plans WHERE id IN (SELECT id FROM plans WHERE is_open = 0
       ORDER BY written_at DESC, id DESC LIMIT -1 OFFSET ${keptEndedPlans})`,
    ),
    getOrders: database.prepare<[], { id: string; plan: string; body: string; outcome: string | null }>(
      'SELECT id, plan, body, outcome FROM orders ORDER BY sequence',
    ),
    putOrder: database.prepare(
      'INSERT INTO orders (id, plan, step_index, body) VALUES (?, ?, ?, ?) ON CONFLICT (id) DO NOTHING',
    ),
    dropOrderOfStep: database.prepare('DELETE FROM orders WHERE plan = ? AND step_index = ? AND id <> ?'),
    dropOrdersOf: database.prepare('DELETE FROM orders WHERE plan = ?'),
    settleOrder: database.prepare('UPDATE orders SET outcome = ? WHERE id = ?'),
  };
}
