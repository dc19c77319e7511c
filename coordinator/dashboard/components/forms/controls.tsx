// The controls of forms and filters. `label` is for those without a visible one.

interface SelectProps<T extends string> {
  readonly id?: string;
  readonly label?: string;
  readonly value: T;
  /** The values, or the text for each of them. */
  readonly choices: readonly T[] | Readonly<Record<T, string>>;
  /** Stands before each text. */
  readonly prefix?: string;
  readonly disabled?: boolean;
  readonly onChange: (value: T) => void;
}

export function Select<T extends string>({
  label,
  value,
  choices,
  prefix,
  onChange,
  ...attributes
}: SelectProps<T>) {
  const options = Array.isArray(choices) ? choices.map((each: T) => [each, each]) : Object.entries(choices);
  return (
    <select
      aria-label={label}
      {...attributes}
      value={value}
      onChange={({ currentTarget }) => onChange(currentTarget.value as T)}
    >
      {options.map(([each, text]) => (
        <option key={each} value={each}>
          {prefix}
          {text}
        </option>
      ))}
    </select>
  );
}

interface CheckboxesProps<T extends string> {
  readonly legend: string;
  readonly choices: readonly T[];
  readonly textOf: (choice: T) => string;
  readonly chosen: readonly T[];
  readonly onChange: (chosen: readonly T[]) => void;
}

export function Checkboxes<T extends string>({
  legend,
  choices,
  textOf,
  chosen,
  onChange,
}: CheckboxesProps<T>) {
  return (
    <fieldset class="choices">
      <legend>{legend}</legend>
      {choices.map((choice) => (
        <label key={choice}>
          <input
            type="checkbox"
            checked={chosen.includes(choice)}
            onChange={({ currentTarget }) => {
              const others = chosen.filter((each) => each !== choice);
              onChange(currentTarget.checked ? [...others, choice] : others);
            }}
          />{' '}
          {textOf(choice)}
        </label>
      ))}
    </fieldset>
  );
}
