// The choices of a repair. Each change needs a new preview, so the plan that is created is the one that was shown.
import { useState } from 'preact/hooks';
import { describeError } from '../../../../shared/lib/errors.ts';
import type { ChoiceName, Guidance } from '../../../../shared/model/plan/repair.ts';
import { typedChoices } from '../../../../shared/model/plan/typed-choices.ts';
import { ChoiceField, TextField } from '../forms/field.tsx';

interface Props {
  readonly choices: Guidance['choices'];
  /** Why the coordinator has refused the last choices. */
  readonly refusal: Error | null;
  readonly onEdit: () => void;
  /** Receives the fields for the request. */
  readonly onChoose: (chosen: Record<string, unknown>) => void;
}

export function ChoiceForm({ choices, refusal, onEdit, onChoose }: Props) {
  const [texts, setTexts] = useState<Partial<Record<ChoiceName, string>>>({});
  const [mistake, setMistake] = useState<string | null>(null);
  if (choices.length === 0) return null;

  function submit(event: Event): void {
    event.preventDefault();
    try {
      const typed = choices.flatMap(({ name }) =>
        texts[name] ? [[name, typedChoices[name].read(texts[name])]] : [],
      );
      setMistake(null);
      onChoose(Object.fromEntries(typed));
    } catch (error) {
      setMistake(describeError(error));
    }
  }

  return (
    <form class="guidance" onSubmit={submit}>
      {choices.map(({ name, offers }) => {
        const field = { label: typedChoices[name].label, value: texts[name] ?? '' };
        const edit = (text: string): void => {
          setTexts({ ...texts, [name]: text });
          onEdit();
        };
        return offers.length === 0 ? (
          <TextField key={name} {...field} onInput={edit} />
        ) : (
          <ChoiceField key={name} {...field} choices={['', ...offers]} onChange={edit} />
        );
      })}
      {(mistake ?? refusal) !== null && (
        <p class="refusal" role="alert">
          {mistake ?? refusal?.message}
        </p>
      )}
      <p class="actions">
        <button type="submit">Update preview</button>
      </p>
    </form>
  );
}
