// The risks of a change, for the place right above its approval.
import type { Risk } from '../../../../shared/model/plan/risk.ts';

/** Empty without risks. */
export function Risks({ of = [] }: { of: readonly Risk[] | undefined }) {
  if (of.length === 0) return null;
  return (
    <div class="risks" role="note" aria-label="Risks">
      <strong>Risks</strong>
      <ul>
        {of.map(({ sentence }) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
    </div>
  );
}
