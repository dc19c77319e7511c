// The controls of forms and filters. `label` is for those without a visible one.

export interface SelectProps<T extends string> {
  readonly id?: string;
  readonly label?: string;
  readonly value: T;
  /** The values, or the text for each of them. */
  readonly choices: readonly T[] | Readonly<Record<T, string>>;
  /** Stands before each text. */
  readonly prefix?: string;
  readonly onChange: (value: T) => void;
}

export function Select<T extends string>({ id, label, value, choices, prefix, onChange }: SelectProps<T>) {
  const options = Array.isArray(choices) ? choices.map((each: T) => [each, each]) : Object.entries(choices);
  return (
    <select
      id={id}
      aria-label={label}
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

interface ReasonProps {
  readonly label: string;
  readonly maxLength?: number;
  readonly value: string;
  readonly onInput: (text: string) => void;
}

export function ReasonInput({ label, maxLength = 500, value, onInput }: ReasonProps) {
  return (
    <input
      aria-label={label}
      placeholder="Reason (visible to others)"
      maxLength={maxLength}
      value={value}
      onInput={({ currentTarget }) => onInput(currentTarget.value)}
    />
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
