// A labelled field of a form, with an explanation.
import type { ComponentChildren } from 'preact';
import { useId } from 'preact/hooks';
import { Select, type SelectProps } from './controls.tsx';

interface Props {
  readonly label: string;
  readonly hint?: ComponentChildren;
  /** Renders the control with this ID. */
  readonly children: (id: string) => ComponentChildren;
}

function Field({ label, hint, children }: Props) {
  const id = useId();
  return (
    <div class="entry">
      <label for={id}>{label}</label>
      {children(id)}
      {hint !== undefined && <p class="fine">{hint}</p>}
    </div>
  );
}

interface TextProps extends Omit<Props, 'children'> {
  readonly value: string;
  readonly onInput: (text: string) => void;
  readonly placeholder?: string | undefined;
  /** Hides the text, and keeps the browser from storing it. */
  readonly isSecret?: boolean;
}

export function TextField({ value, onInput, placeholder, isSecret, ...field }: TextProps) {
  return (
    <Field {...field}>
      {(id) => (
        <input
          id={id}
          {...(isSecret ? { type: 'password' } : { type: 'text' })}
          autocomplete={isSecret ? 'new-password' : 'off'}
          placeholder={placeholder}
          maxLength={2048}
          value={value}
          onInput={({ currentTarget }) => onInput(currentTarget.value)}
        />
      )}
    </Field>
  );
}

export function ChoiceField<T extends string>({ label, ...select }: SelectProps<T> & { label: string }) {
  return <Field label={label}>{(id) => <Select id={id} {...select} />}</Field>;
}
