// Shows what a repair has found, and what an operator can choose, PURE.
import { shellWord } from '../../shared/lib/shell-word.ts';
import type { Details, Guidance } from '../../shared/model/plan/repair.ts';
import { typedChoices } from '../../shared/model/plan/typed-choices.ts';
import { printable, renderTable } from './table.ts';

/** One text for each table. */
export function renderDetails(details: readonly Details[] | undefined, width: number | null): string[] {
  return (details ?? []).map(({ title, columns, rows }) => {
    const heads = columns.map((column) => ({ title: column.toUpperCase() }));
    return `${printable(title)}:\n${renderTable(heads, rows, width)}`;
  });
}

const mostOffers = 10;

export function renderChoices(choices: Guidance['choices'] = []): string {
  const lines = choices.map(({ name, offers }) => {
    const { option, value, label } = typedChoices[name];
    const shown = [
      ...offers.slice(0, mostOffers).map(shellWord),
      ...(offers.length > mostOffers ? ['…'] : []),
    ];
    return `  ${label}: --${option} ${printable(shown.join(' | ')) || value.toUpperCase()}\n`;
  });
  return lines.length === 0 ? '' : `Choices:\n${lines.join('')}`;
}
