// A row of related numbers with their labels.
import type { ComponentChildren } from 'preact';

export interface Figure {
  readonly name: string;
  /** Explains the name in a tooltip. */
  readonly help?: string;
  readonly value: ComponentChildren;
  /** A short explanation of the number. */
  readonly note?: ComponentChildren;
}

export function Figures({ of }: { of: readonly Figure[] }) {
  return (
    <dl class="figures">
      {of.map(({ name, help, value, note }) => (
        <div key={name} title={help}>
          <dt>{name}</dt>
          <dd>{value}</dd>
          {note !== undefined && <dd class="note">{note}</dd>}
        </div>
      ))}
    </dl>
  );
}
