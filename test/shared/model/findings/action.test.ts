// The texts and the actions of the whole catalogue say the same.

import { describe, expect, test } from 'vitest';
import { type ActionKind, actionKinds, actionRules } from '../../../../shared/model/findings/action.ts';
import type { FindingKind } from '../../../../shared/model/findings/catalogue/finding-kind.ts';
import { findingCatalogue } from '../../../../shared/model/findings/finding.ts';
import { respell } from '../../../support/tidy/respell.ts';

const catalogue = Object.entries<FindingKind>(findingCatalogue).flatMap(([code, kind]) => [
  [code, kind] as const,
  ...Object.entries(kind.cases ?? {}).map(([name, advice]) => [`${code} as ${name}`, advice] as const),
]);

const longestFirst = actionKinds.toSorted(
  (a, b) => actionRules[b].command.length - actionRules[a].command.length,
);

function kindsNamedIn(text: string): ActionKind[] {
  return text
    .split(/(?=mortar )/)
    .flatMap((rest) => longestFirst.find((kind) => rest.startsWith(actionRules[kind].command)) ?? []);
}

describe.each(catalogue)('%s', (_, { remedy, command = '', on, actions = [] }) => {
  test('has an action for each command that it names, and no other', () => {
    expect(actions.toSorted()).toEqual([...new Set(kindsNamedIn(`${remedy} ${command}`))].sort());
    const [last] = kindsNamedIn(command);
    if (last !== undefined) expect(actions[0]).toBe(last);
  });

  test('spells commands as noun and verb', () => {
    expect(`${remedy} ${command}`).toBe(respell(`${remedy} ${command}`));
  });

  test('keeps the command to paste apart from its sentences', () => {
    expect(remedy).toMatch(/\.$/);
    expect(remedy).not.toMatch(/(Run|On SERVER): /);
    if (on !== undefined) expect(command).not.toBe('');
  });
});

test.each(actionKinds)('%s is used, and has a field for each value of its command', (kind) => {
  const { fields, command } = actionRules[kind];
  expect(fields.map((field) => field.toUpperCase())).toEqual(command.match(/[A-Z]+/g) ?? []);
  expect(catalogue.flatMap(([, { actions = [] }]) => actions)).toContain(kind);
});
