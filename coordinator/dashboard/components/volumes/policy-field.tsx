// One setting of a policy with its default and its explanation.
import type { PolicySettingView } from '../../../api/views/policy-preview-view.ts';

interface Props {
  readonly label: string;
  readonly setting: PolicySettingView;
  readonly value: string;
  readonly isChanged: boolean;
  readonly isReadOnly: boolean;
  /** Is called when the user leaves the field, not for each character. */
  readonly onChange: (text: string) => void;
}

export function PolicyField({ label, setting, value, isChanged, isReadOnly, onChange }: Props) {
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
      <p class="fine" id={`${id}-why`}>
        <code>{key}</code> <span>(default: {fallback})</span>
        <br />
        <Marked text={description} />.
      </p>
    </div>
  );
}

/** Shows the parts between backticks as code. */
function Marked({ text }: { text: string }) {
  return (
    <>{text.split('`').map((part, index) => (index % 2 === 1 ? <code key={index}>{part}</code> : part))}</>
  );
}
