// The choices of a repair. Each change needs a new preview, so the plan that is created is the one that was shown.
import { describeError } from '../../../../shared/lib/errors.ts';
import type { ChoiceName, Guidance } from '../../../../shared/model/plan/repair.ts';
import { typedChoices } from '../../../../shared/model/plan/typed-choices.ts';
import type { Field, Form } from '../../client/use-form.ts';
import { submitting, useAttempt } from '../forms/action.tsx';
import { FormFields } from '../forms/form.tsx';

export function choiceFields(choices: Guidance['choices']): Record<string, Field> {
  return Object.fromEntries(
    choices.map(({ name, offers }) => {
      const { label, option } = typedChoices[name];
      return [
        name,
        { label, keys: [`--${option}`], choices: offers.length === 0 ? undefined : ['', ...offers] },
      ];
    }),
  );
}

interface Props {
  readonly form: Form;
  /** Receives the fields for the request. Throws a Refusal. */
  readonly onChoose: (chosen: Record<string, unknown>) => Promise<void>;
}

export function ChoiceForm({ form, onChoose }: Props) {
  const { isBusy, alert, attempt } = useAttempt(form);

  function submit(): void {
    try {
      const typed = Object.entries(form.values).filter(([, text]) => text !== '');
      const chosen = typed.map(([name, text]) => [name, typedChoices[name as ChoiceName].read(text)]);
      void attempt(() => onChoose(Object.fromEntries(chosen)));
    } catch (error) {
      form.refuse([describeError(error)]);
    }
  }

  return (
    <FormFields form={form} layout="rows">
      <p class="actions">
        <button {...submitting(form)} disabled={isBusy} onClick={submit}>
          Update preview
        </button>
        {alert}
      </p>
    </FormFields>
  );
}
