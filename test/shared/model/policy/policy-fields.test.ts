// The documentation of the policy says what the schema says: the table in the guide is held against it row by row.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import { policyFields } from '../../../../shared/model/policy/policy-fields.ts';
import { settingsOf } from '../../../../shared/model/policy/policy-settings.ts';

const guide = readFileSync(
  new URL('../../../../packaging/documentation/guide/reference.md', import.meta.url),
  'utf8',
);

test('every field has a default and a reason', () => {
  for (const { key, fallback, description } of policyFields()) {
    expect(description.length, key).toBeGreaterThan(20);
    expect(fallback, key).toMatch(/\S/);
  }
});

test('the fields are those that the command line knows', () => {
  const keys = policyFields().map(({ key }) => key);
  const settings = settingsOf(defaultPolicy).map(([key]) => key);
  // A window is none by default, and has fields of its own once it is set.
  expect(keys.filter((key) => !/(^|\.)window\./.test(key))).toEqual(
    settings.filter((key = '') => !/(^|\.)window$/.test(key)),
  );
});

test('the table in the guide has a row for each field, with its default and its reason', () => {
  const rows = policyFields().map(
    ({ key, fallback, description }) => `| \`${key}\` | ${fallback} | ${description} |`,
  );
  const table = guide.slice(guide.indexOf('| field | default |'));
  expect(table.split('\n').slice(2, 2 + rows.length)).toEqual(rows);
});
