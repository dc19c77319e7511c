// The table of hazards in the guide is generated here. To renew it: npx vitest run --project unit guide-table --update

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { effectsIn } from '../../../../coordinator/core/hazards/assess.ts';
import { allOperations, type Hazard } from '../../../../coordinator/core/hazards/hazard.ts';
import { hazardTable } from '../../../../coordinator/core/hazards/hazard-table.ts';

const page = join(import.meta.dirname, '../../../../packaging/documentation/guide/risks.md');
const betweenMarkers = /(?<=<!-- hazards -->\n).*(?=<!-- \/hazards -->)/s;

function rowOf(hazard: Hazard): string {
  const { id, versions, trigger, harm, response, advice, guide } = hazard;
  const codes = effectsIn([hazard], 'warn', allOperations).map(({ effect }) => effect.code);
  const names = [...new Set([id, ...codes])].map((name) => `\`${name}\``).join(', ');
  const link = guide && `[${advice}](${guide.page}#${guide.heading.toLowerCase().replaceAll(' ', '-')})`;
  const cells = [versions ? `${names} (${versions.name})` : names, trigger, harm, response, link ?? advice];
  return `| ${cells.join(' | ')} |`.replace(/(?<=[ [])(auth|cluster|network|storage)\.[a-z-]+/g, '`$&`');
}

const table = [
  '| hazard | trigger | harm | what Mortar does | what you can do |',
  '| --- | --- | --- | --- | --- |',
  ...hazardTable.map(rowOf),
].join('\n');

test('the guide has the current table', async () => {
  const text = readFileSync(page, 'utf8');
  expect(text).toMatch(betweenMarkers);
  await expect(text.replace(betweenMarkers, () => `\n${table}\n\n`)).toMatchFileSnapshot(page);
});

test('the table stays short', () => {
  expect(table.split(/\s+/).length).toBeLessThan(1_600);
});
