// Rows that another version of Mortar wrote and this one cannot read: the coordinator starts without them, says which, and keeps them.

import { join } from 'node:path';
import Database from 'better-sqlite3';
import { expect, test } from 'vitest';
import { soundCondition } from '../../../coordinator/core/cluster/own-condition.ts';
import { collectFindings } from '../../../coordinator/core/health/collect-findings.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import { openStore } from '../../../coordinator/store/open-store.ts';
import type { StoredIntents } from '../../../coordinator/store/store.ts';
import { defaultPolicy, type Policy } from '../../../shared/model/policy/policy.ts';
import { buildState, morning } from '../../support/clusters/cluster-builder.ts';
import {
  change,
  inStateDirectory,
  planId,
  recordingLog,
  sampleEntry,
  samplePlan,
  volume,
} from './samples.ts';

const auto: Policy = {
  ...defaultPolicy,
  mode: 'auto',
  limits: { ...defaultPolicy.limits, maxBricks: 12 },
};
const mute = { code: 'disk-read-only', subject: null, until: 9e15, reason: null, by: 'alice' } as const;

/** What a store loads after `sql` was done to a database with a policy, two plans, a mute and a journal; and what is in it afterwards. */
function loadAfter(sql: string) {
  return inStateDirectory((directory) => {
    const { log, sentences } = recordingLog();
    const first = openStore({ directory, log });
    const plans = [samplePlan(1, 'running'), samplePlan(2, 'done')];
    first.save(
      change({ plans, policies: [{ volume, policy: auto }], mutes: [mute], journal: [sampleEntry(1, 5)] }),
    );
    first.close();
    const database = new Database(join(directory, 'intents.db'));
    database.exec(`DROP TRIGGER journal_is_append_only; ${sql}`);
    database.close();
    sentences.length = 0;
    const store = openStore({ directory, log });
    const loaded = store.load();
    // What else is changed must not take the row along.
    store.save(change({ mutes: loaded.mutes }));
    const journal = store.journal({ order: 'oldest-first', limit: 9, from: null }).items;
    store.close();
    const after = new Database(join(directory, 'intents.db'), { readonly: true });
    const rows = (table: string) => JSON.stringify(after.prepare(`SELECT * FROM ${table}`).all());
    const kept = ['policies', 'plans', 'mutes', 'journal', 'cluster', 'declaration'].map(rows).join();
    after.close();
    return { loaded, sentences, kept, journal };
  });
}

function sentencesAbout({ policies, intent, leftOut }: StoredIntents, now = morning): string[] {
  const rest = { policies, intent, own: { ...soundCondition, leftOut } };
  const state = buildState({ servers: {}, volumes: {} }, { rest });
  return collectFindings(state, viewCluster(state, now), [], [])
    .filter(({ code }) => code === 'stored-row-unknown')
    .map(({ sentence }) => sentence);
}

test.each<
  [what: string, sql: string, word: string, told: RegExp | null, holds: (loaded: StoredIntents) => unknown]
>([
  [
    'a policy with an unknown setting keeps the others, and lets nothing grow automatically',
    `UPDATE policies SET policy = json_set(policy, '$.limits.maxWatts', 7, '$.holdSeconds', 17)`,
    'maxWatts',
    /the policy of vol1 .*\(\/limits\/maxWatts is not known here\)/,
    ({ policies }) => expect(policies.get(volume)).toEqual({ ...auto, mode: 'plan', holdSeconds: 17 }),
  ],
  [
    'a policy that is no JSON is the default',
    `UPDATE policies SET policy = 'maxWatts'`,
    'maxWatts',
    /the policy of vol1 .*: unknown settings are ignored/,
    ({ policies }) => expect(policies.get(volume)).toEqual(defaultPolicy),
  ],
  [
    'a mute of a code that is gone mutes nothing',
    `UPDATE mutes SET mute = json_set(mute, '$.code', 'disk-too-blue')`,
    'disk-too-blue',
    /a mute .*: its findings are shown again/,
    ({ mutes }) => expect(mutes).toEqual([]),
  ],
  [
    'a running plan of an unknown kind is not carried on',
    `UPDATE plans SET record = json_set(record, '$.plan.goal.kind', 'paint') WHERE is_open = 1`,
    'paint',
    /the plan grow-vol1-000001 .*: it is not continued/,
    ({ plans }) => expect([...plans.keys()]).toEqual([planId(2)]),
  ],
  [
    'a running plan with an unknown status is not taken for an ended one',
    `UPDATE plans SET record = json_set(record, '$.status', 'drying') WHERE is_open = 1`,
    'drying',
    /the plan grow-vol1-000001 .*: it is not continued/,
    ({ plans }) => expect([...plans.keys()]).toEqual([planId(2)]),
  ],
  [
    'a proposal of an unknown kind holds nothing up',
    `UPDATE plans SET record = json_set(record, '$.status', 'proposed', '$.plan.goal.kind', 'paint') WHERE is_open = 1`,
    'paint',
    /the proposal grow-vol1-000001 .*: it cannot be approved/,
    ({ plans }) => expect([...plans.keys()]).toEqual([planId(2)]),
  ],
  [
    'an old plan of an unknown kind is only in the log',
    `UPDATE plans SET record = json_set(record, '$.plan.goal.kind', 'paint') WHERE is_open = 0`,
    'paint',
    null,
    ({ plans }) => expect([...plans.keys()]).toEqual([planId(1)]),
  ],
  [
    'a cluster with an unknown setting is frozen',
    `INSERT INTO cluster VALUES (1, '{"defaults": {"mode": "auto"}, "isFrozen": false, "freezeReason": null, "changedAt": 1, "isHeld": true}')`,
    'isHeld',
    /the cluster is frozen/,
    ({ intent }) => expect(intent).toMatchObject({ isFrozen: true, defaults: { mode: 'plan' } }),
  ],
  [
    'a declaration of another form is none',
    `INSERT INTO declaration VALUES (1, '{"cluster": {"racks": []}}')`,
    'racks',
    /the declared cluster .*: no configuration is sent/,
    ({ declaration }) => expect(declaration).toBeNull(),
  ],
])('%s', (_, sql, word, told, holds) => {
  const { loaded, sentences, kept } = loadAfter(sql);
  holds(loaded);
  expect(sentences).toEqual(['a row of intents.db does not fit this version of Mortar and is left out']);
  expect(sentencesAbout(loaded)).toEqual(told === null ? [] : [expect.stringMatching(told)]);
  expect(kept).toContain(word);
});

test('mutes that cannot be read are told of once, until the last of them would have ended', () => {
  const { loaded } = loadAfter(
    `UPDATE mutes SET mute = json_set(mute, '$.code', 'disk-too-blue', '$.until', ${morning});
     INSERT INTO mutes (mute) SELECT json_set(mute, '$.until', ${morning + 1000}) FROM mutes`,
  );
  expect(loaded.leftOut).toHaveLength(2);
  const counts = [-1, 0, 1000].map((later) => sentencesAbout(loaded, morning + later).length);
  expect(counts).toEqual([1, 1, 0]);
});

test('what another version has written into the journal is left out of it', () => {
  const { journal } = loadAfter(`UPDATE journal SET event = 'plan-painted'`);
  expect(journal).toEqual([]);
});
