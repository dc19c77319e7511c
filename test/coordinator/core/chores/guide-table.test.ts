// The list of unasked work in the guide is generated here. To renew it: npx vitest run --project unit guide-table --update

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Rests, type Unasked, unaskedTable } from '../../../../coordinator/core/chores/unasked-table.ts';
import { formatDuration } from '../../../../shared/lib/duration.ts';

const page = join(import.meta.dirname, '../../../../packaging/documentation/guide/growth.md');
const betweenMarkers = /(?<=<!-- unasked -->\n).*(?=<!-- \/unasked -->)/s;

const conditions: Record<keyof Rests, string> = {
  usual: '',
  nearlyFull: ' if nearly full',
  busy: ' if busy',
  unfinished: ' if unfinished',
  failed: ' if failed',
};

function describeRests(rests: Unasked['rests']): string {
  if (typeof rests === 'string') return rests;
  return Object.entries(rests)
    .map(([name, ms]) => `${formatDuration(ms)}${conditions[name as keyof Rests]}`)
    .join(', ');
}

function rowOf({ what, when, needs, rests, stoppedBy, harmless }: Unasked): string {
  const stops = stoppedBy.map((stop) => stop.replace(/^mode=(.*)/, '`$1`')).join(', ') || 'nothing';
  const cells = [
    what,
    needs ? `${when}, with \`${needs.setting}\`` : when,
    describeRests(rests),
    stops,
    harmless,
  ];
  return `| ${cells.join(' | ')} |`;
}

const table = [
  '| action | when | time until it repeats | stopped by | why it is harmless |',
  '| --- | --- | --- | --- | --- |',
  ...Object.values<Unasked>(unaskedTable).map(rowOf),
].join('\n');

test('the guide has the current table', async () => {
  const text = readFileSync(page, 'utf8');
  expect(text).toMatch(betweenMarkers);
  await expect(text.replace(betweenMarkers, () => `\n${table}\n\n`)).toMatchFileSnapshot(page);
});

test('the table stays short', () => {
  expect(table.split(/\s+/).length).toBeLessThan(1_000);
});
