// The tables of hazards and harmful options in the guide are generated here. To renew them: npx vitest run --project unit guide-table --update

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { effectsIn } from '../../../../coordinator/core/hazards/assess.ts';
import { harmfulOptions } from '../../../../coordinator/core/hazards/harmful-options.ts';
import { allOperations, type Hazard } from '../../../../coordinator/core/hazards/hazard.ts';
import { hazardTable } from '../../../../coordinator/core/hazards/hazard-table.ts';

const page = join(import.meta.dirname, '../../../../packaging/documentation/guide/risks.md');
const between = (name: string) => new RegExp(`(?<=<!-- ${name} -->\n).*(?=<!-- /${name} -->)`, 's');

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

const options = [
  '| option | harm |',
  '| --- | --- |',
  ...harmfulOptions.map(({ option, when, harm }) =>
    `| ${option} ${when} | ${harm} |`.replace(
      /\b(cluster|features|network|performance|storage)\.[a-z-]+/g,
      '`$&`',
    ),
  ),
].join('\n');

test('the guide has the current tables', async () => {
  let text = readFileSync(page, 'utf8');
  for (const [name, rows] of Object.entries({ hazards: table, options })) {
    expect(text).toMatch(between(name));
    text = text.replace(between(name), () => `\n${rows}\n\n`);
  }
  await expect(text).toMatchFileSnapshot(page);
});

test('the table stays short', () => {
  expect(table.split(/\s+/).length).toBeLessThan(1_600);
});
