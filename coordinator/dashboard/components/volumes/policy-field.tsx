// One setting of a policy with a line of help. Its key opens the full explanation.
import type { PolicySettingView } from '../../../api/views/policy-preview-view.ts';

interface Props {
  readonly label: string;
  readonly help: string;
  readonly setting: PolicySettingView;
  readonly value: string;
  readonly isChanged: boolean;
  readonly isReadOnly: boolean;
  /** Is called when the user leaves the field, not for each character. */
  readonly onChange: (text: string) => void;
}

export function PolicyField({ label, help, setting, value, isChanged, isReadOnly, onChange }: Props) {
  const { key, fallback, description, choices } = setting;
  const id = `policy-${key}`;
  const given = {
    id,
    value,
    disabled: isReadOnly,
    'aria-describedby': `${id}-why`,
    onChange: ({ currentTarget }: { currentTarget: HTMLInputElement | HTMLSelectElement }) =>
      onChange(currentTarget.value),
  };
  // Days are words too, but a list may have several.
  const isChoice = choices.length > 0 && !key.endsWith('days');
  const words = [
    ...choices,
    ...(choices.includes(value) ? [] : [value]),
    ...(fallback === 'none' ? ['none'] : []),
  ];
  return (
    <div class={isChanged ? 'field changed' : 'field'}>
      <label for={id}>{label}</label>
      {isChoice ? (
        <select {...given}>
          {[...new Set(words)].map((word) => (
            <option key={word} value={word}>
              {word}
            </option>
          ))}
        </select>
      ) : (
        <input {...given} />
      )}
      <div>
        <p id={`${id}-why`}>
          <Marked text={help} />.
        </p>
        <details class="fine">
          <summary>
            <code>{key}</code> (default: {fallback})
          </summary>
          <Marked text={description} />.
        </details>
      </div>
    </div>
  );
}

/** Shows the parts between backticks as code. */
function Marked({ text }: { text: string }) {
  return (
    <>{text.split('`').map((part, index) => (index % 2 === 1 ? <code key={index}>{part}</code> : part))}</>
  );
}
