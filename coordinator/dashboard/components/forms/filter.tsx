// Filters above a list. They are stored in the URL and applied by the server.
import { useFilters } from '../../client/route.ts';
import { inputValue, useTimeZone } from '../../client/time-zone.ts';
import { Select } from './controls.tsx';

interface TextProps {
  readonly name: string;
  readonly label: string;
}

/** Filters by a part of the name. */
export function TextFilter({ name, label }: TextProps) {
  const [filters, change] = useFilters();
  return (
    <input
      type="search"
      aria-label={label}
      placeholder={label}
      value={filters[name] ?? ''}
      onInput={({ currentTarget }) => change({ [name]: currentTarget.value })}
    />
  );
}

interface ChoiceProps extends TextProps {
  readonly choices: Readonly<Record<string, string>>;
  /** The label for no selection. */
  readonly none?: string;
}

/** Selects one value or none. */
export function ChoiceFilter({ name, label, choices, none = `${label}: all` }: ChoiceProps) {
  const [filters, change] = useFilters();
  return (
    <Select
      label={label}
      value={filters[name] ?? ''}
      choices={{ '': none, ...choices }}
      onChange={(value) => change({ [name]: value })}
    />
  );
}

/** A time range above a log. It is in the URL as the user entered it, with `Z` at the end for UTC. */
export function TimeFilter() {
  const [filters, change] = useFilters();
  const zone = useTimeZone();
  const suffix = zone === 'UTC' ? 'Z' : '';
  return (
    <span class="times">
      {(['from', 'to'] as const).map((name) => (
        <label key={name}>
          {name}{' '}
          <input
            type="datetime-local"
            value={inputValue(filters[name] ?? '', zone)}
            onChange={({ currentTarget }) =>
              change({ [name]: currentTarget.value && currentTarget.value + suffix })
            }
          />
        </label>
      ))}
    </span>
  );
}

/** Returns the range for a request. Invalid times are ignored. */
export function timeRangeOf({ from, to }: Readonly<Record<string, string>>) {
  return { since: timeOf(from), until: timeOf(to) };
}

function timeOf(text: string | undefined): number | undefined {
  const at = Date.parse(text ?? '');
  return at > 0 ? at : undefined;
}
