// The caveats and risks of a change, for the place right above its approval.
import type { Risk } from '../../../../shared/model/plan/risk.ts';

interface Props {
  readonly of: readonly Risk[] | undefined;
  readonly caveats?: readonly string[] | undefined;
}

export function Risks({ of = [], caveats = [] }: Props) {
  return (
    <>
      {caveats.map((sentence) => (
        <p key={sentence} class="caveat">
          {sentence}
        </p>
      ))}
      {of.length > 0 && (
        <div class="risks" role="note" aria-label="Risks">
          <strong>Risks</strong>
          <ul>
            {of.map(({ sentence }) => (
              <li key={sentence}>{sentence}</li>
            ))}
          </ul>
        </div>
      )}
    </>
  );
}
