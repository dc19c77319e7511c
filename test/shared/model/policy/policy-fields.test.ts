// The table of the policy in the guide is generated here from the schema. To renew it: npx vitest run --project unit policy-fields --update
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import { policyFields } from '../../../../shared/model/policy/policy-fields.ts';
import { settingsOf } from '../../../../shared/model/policy/policy-settings.ts';

const page = join(import.meta.dirname, '../../../../packaging/documentation/guide/reference.md');
const betweenMarkers = /(?<=<!-- policy -->\n).*(?=<!-- \/policy -->)/s;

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

test('the table in the guide has a row for each field, with its default and its reason', async () => {
  const rows = policyFields().map(
    ({ key, fallback, description }) => `| \`${key}\` | ${fallback} | ${description} |`,
  );
  const table = ['| field | default | what it does, and why the default |', '| --- | --- | --- |', ...rows];
  const text = readFileSync(page, 'utf8');
  expect(text).toMatch(betweenMarkers);
  await expect(text.replace(betweenMarkers, () => `\n${table.join('\n')}\n\n`)).toMatchFileSnapshot(page);
});
