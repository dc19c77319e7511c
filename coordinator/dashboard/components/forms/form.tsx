// Draws a form of `useForm`: its fields with their problems, and what others have changed meanwhile. Enter presses the first button that has
// `submitting`.
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { readList } from '../../../../shared/lib/read-value.ts';
import { useWatchedForm } from '../../client/closed-forms.ts';
import type { Field, Form } from '../../client/use-form.ts';
import { Checkboxes, Select } from './controls.tsx';

interface Props {
  readonly form: Form;
  /** `box` and `rows` have a row with a label for each field, `line` has only the controls. With `own`, the children have each `Control`. */
  readonly layout?: 'box' | 'rows' | 'line' | 'own';
  readonly class?: string;
  readonly title?: string;
  readonly children?: ComponentChildren;
}

const classes = { box: 'entries', rows: 'guidance', line: 'actions', own: undefined };

export function FormFields({ form, layout = 'box', title, children, ...rest }: Props) {
  const element = useRef<HTMLFormElement>(null);
  const shown = Object.entries(form.fields).filter(([, { isHidden }]) => !isHidden && layout !== 'own');
  const invalid = Object.keys(form.problems.at).length;
  useWatchedForm(form);
  useLayoutEffect(() => {
    // On a phone, the field may be far above the button.
    if (document.activeElement?.matches('input, textarea')) return;
    element.current?.querySelector('[aria-invalid]')?.scrollIntoView({ block: 'center' });
  }, [invalid > 0]);
  return (
    <form
      id={form.id}
      ref={element}
      class={rest.class ?? classes[layout]}
      onSubmit={(event) => event.preventDefault()}
    >
      {title !== undefined && <h2>{title}</h2>}
      {shown.map(([name, { label, hint, kind }]) =>
        layout === 'line' || kind === 'several' ? (
          <Control key={name} form={form} name={name} isUnlabelled />
        ) : (
          <div key={name} class="entry">
            <label for={idOf(form, name)}>{label}</label>
            <Control form={form} name={name} />
            {hint !== undefined && (
              <p class="fine" id={`${idOf(form, name)}-hint`}>
                {hint}
              </p>
            )}
          </div>
        ),
      )}
      {children}
      {form.missed !== null && (
        <div class="notice warning missed" role="status">
          <p>This was changed elsewhere while you edited it. Saving is refused until you confirm.</p>
          {form.missed.map((sentence) => (
            <p key={sentence}>{sentence}</p>
          ))}
          <button type="button" onClick={form.catchUp}>
            Keep my edits
          </button>
        </div>
      )}
    </form>
  );
}

/** Of the control of a field. With `-hint`, it is that of its explanation. */
export function idOf({ id }: Form, name: string): string {
  return `${id}-${name}`;
}

interface ControlProps {
  readonly form: Form;
  readonly name: string;
  /** Whether there is no visible label. */
  readonly isUnlabelled?: boolean;
  readonly isReadOnly?: boolean;
}

/** The control of a field, and its problem. */
export function Control({ form, name, isUnlabelled = false, isReadOnly = false }: ControlProps) {
  const { label = name, kind, choices, placeholder, hint } = form.fields[name] ?? {};
  const id = idOf(form, name);
  const problem = form.problems.at[name];
  const value = form.values[name] ?? '';
  const set = (text: string) => form.set(name, text);
  const attributes = {
    id,
    value,
    disabled: isReadOnly,
    ...(isUnlabelled && { 'aria-label': label }),
    ...(hint !== undefined && { 'aria-describedby': `${id}-hint` }),
    ...(problem !== undefined && { 'aria-invalid': true, 'aria-describedby': `${id}-problem` }),
  };
  const typing = {
    ...attributes,
    placeholder,
    spellcheck: false,
    onInput: ({ currentTarget }: { currentTarget: { value: string } }) => set(currentTarget.value),
  };
  const texts: Readonly<Record<string, string>> | undefined = Array.isArray(choices)
    ? Object.fromEntries(choices.map((each) => [each, each]))
    : (choices as Record<string, string> | undefined);
  return (
    <>
      {texts !== undefined && kind === 'several' ? (
        <Checkboxes
          legend={label}
          choices={Object.keys(texts)}
          textOf={(choice) => texts[choice] ?? choice}
          chosen={readList(value)}
          onChange={(chosen) => set(chosen.join())}
        />
      ) : texts !== undefined ? (
        // A choice that is gone stays visible, so that no other one is sent in its place.
        <Select {...attributes} choices={{ ...texts, [value]: texts[value] ?? value }} onChange={set} />
      ) : kind === 'file' ? (
        <textarea {...typing} rows={value === '' ? 3 : 16} wrap="off" />
      ) : kind === 'secret' ? (
        <input {...typing} type="password" autocomplete="new-password" />
      ) : (
        <input {...typing} type="text" autocomplete="off" />
      )}
      {problem !== undefined && (
        <p class="refusal" role="alert" id={`${id}-problem`}>
          {problem}
        </p>
      )}
    </>
  );
}

interface CloseProps {
  readonly form: Form;
  readonly label?: string;
  readonly onClose?: () => void;
}

/** Ends the draft. */
export function CloseButton({ form, label = 'Close', onClose }: CloseProps) {
  return (
    <button
      type="button"
      onClick={() => {
        form.discard();
        onClose?.();
      }}
    >
      {label}
    </button>
  );
}

export function reasonField(label: string): Field {
  return { label, placeholder: 'Reason (visible to others)' };
}
