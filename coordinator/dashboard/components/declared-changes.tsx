// The effect of a declaration: its changes, the plans that start, what must be confirmed, and why it is refused.
import type { DeclarationPreviewView } from '../../api/views/declaration-view.ts';
import { Badge } from './badge.tsx';
import { Checkboxes } from './controls.tsx';
import { Refusals, StepList } from './text.tsx';

interface Props {
  readonly preview: DeclarationPreviewView;
  /** The confirmed removals. */
  readonly remove: readonly string[];
  readonly onRemove: (remove: readonly string[]) => void;
}

const tones = { add: 'good', change: 'busy', remove: 'critical' } as const;

export function DeclaredChanges({ preview: { changes, work, refusals }, remove, onRemove }: Props) {
  const unconfirmed = refusals.flatMap(({ removal }) => (removal === undefined ? [] : [removal]));
  const removals = [...remove, ...unconfirmed].sort();
  const reasons = refusals.filter(({ removal }) => removal === undefined);
  return (
    <>
      {changes.length + work.length === 0 && refusals.length === 0 && (
        <p>No changes: the cluster is already declared like this.</p>
      )}
      <ul class="effects" aria-label="Changes">
        {changes.map(({ kind, sentence }) => (
          <li key={sentence}>
            <Badge tone={tones[kind]}>{kind}</Badge> {sentence}
          </li>
        ))}
        {work.map(({ subject, sentence, steps, waitsFor }) => (
          <li key={`${subject} ${sentence}`}>
            <Badge tone="busy">plan</Badge> {sentence}
            <StepList of={steps} />
            {waitsFor.map((reason) => (
              <p key={reason} class="fine">
                starts later: {reason}
              </p>
            ))}
          </li>
        ))}
      </ul>
      {removals.length > 0 && (
        <Checkboxes
          legend="Missing in the file. Confirm each removal:"
          choices={removals}
          textOf={(name) => `Remove ${name}`}
          chosen={remove}
          onChange={onRemove}
        />
      )}
      {reasons.length > 0 && <Refusals of={reasons.map(({ sentence }) => sentence)} />}
    </>
  );
}
