// What is written about the programs agrees with them: every command and option in the manual, every key of a
// configuration in its page.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createProgram } from '../../coordinator/cli/program.ts';
import { CoordinatorConfig } from '../../coordinator/config.ts';
import { findingsPage } from '../../packaging/documentation/findings-page.ts';
import { manPage } from '../../packaging/documentation/man-page.ts';
import { troff } from '../../packaging/documentation/troff.ts';
import type { FindingKind } from '../../shared/model/findings/catalogue/finding-kind.ts';
import { findingCatalogue, findingCodes } from '../../shared/model/findings/finding.ts';
import { writeRemedy } from '../../shared/model/findings/remedy.ts';
import { AgentConfigFile } from '../../shared/protocol/agent-config.ts';

const program = createProgram({
  write() {},
  complain() {},
  width: null,
  height: null,
  paint: (text) => text,
  exitWith() {},
});

test('the manual has every command, and options of all commands once', () => {
  const page = manPage(program);
  expect(page).toContain('.SS mortar volume list [volume] [options]\n');
  expect(page).toContain('.SS mortar volume grow <volume> [options]\n');
  expect(page).not.toContain('.SS mortar grow');
  expect(page).toContain('.B mortar grow\nmortar volume grow\n');
  expect(page).toContain('.SS mortar plan approve <plan> [options]\n');
  expect(page).toContain('.TP\n.B \\-\\-hash <hash>\n');
  for (const option of ['json', 'no\\-headers']) expect(page.split(`\n.B \\-\\-${option}\n`)).toHaveLength(2);
  expect(page).toContain('.SH JSON\nWith \\fB\\-\\-json\\fR a command prints the response of the HTTP API');
  expect(page).toContain('.TP\n.B MORTAR_TOKEN\n');
});

test('the manual has every finding once, with its cause and what helps', () => {
  const page = findingsPage();
  const sections = page.match(/(?<=^\.SS ).*/gm)?.map((code) => code.replaceAll('\\-', '-'));
  expect(sections).toEqual([...findingCodes].sort());
  expect(page).toContain(
    '.SS peer\\-disconnected\n.I critical after 20s\n.PP\n.B Cause 1:\nglusterd is stopped on one of the two servers,',
  );
  for (const kind of Object.values<FindingKind>(findingCatalogue)) {
    for (const advice of [kind, ...Object.values(kind.cases ?? {})]) {
      const { remedy } = writeRemedy(advice);
      expect(`${advice.cause} ${remedy}`).toMatch(/^.{20,900}$/);
      // What is typed has no full stop behind it.
      expect(remedy).toMatch(/(\.|(Run|On [^:]+): [^.]+( .+)?[^.])$/);
      expect(page).toContain(troff(remedy));
    }
  }
});

/** The keys of a configuration as people write them, those of a list of tables without the list; NAME where people choose the name. */
function keysOf(schema: object): string[] {
  const { properties = {}, patternProperties = {} } = schema as Record<
    string,
    Record<string, { items?: object }>
  >;
  const named = Object.values(patternProperties).map((value) => ['NAME', value] as const);
  return [...Object.entries(properties), ...named].flatMap(([key, value]) => {
    const inner = keysOf(value);
    const inList = keysOf(value.items ?? {});
    if (inList.length > 0) return inList;
    return inner.length > 0 ? inner.map((one) => `${key}.${one}`) : [key];
  });
}

const pages = [
  ['mortar-agent.toml.5', AgentConfigFile],
  ['mortar-coordinator.toml.5', CoordinatorConfig],
] as const;
test.each(pages)('%s has every key of the configuration', (name, schema) => {
  const text = readFileSync(join(import.meta.dirname, '../../packaging/documentation', name), 'utf8');
  const terms = text.match(/(?<=^\.TP\n\.BR? ).*/gm)?.join(' ') ?? '';
  expect(keysOf(schema).filter((key) => !terms.split(/[ ",]+/).includes(key))).toEqual([]);
});
