// When volumes last grew, from what size to what, and where their new files go.
import type { VolumeSummary } from '../../../api/views/volume-view.ts';
import { Linked } from '../elements/text.tsx';

/** The screen of each volume has its own. */
const mostShown = 3;

/** Newest first. Empty if none of the volumes was expanded. */
export function LastExpansions({ volumes }: { volumes: readonly VolumeSummary[] }) {
  const all = volumes.flatMap(({ lastExpansion }) => lastExpansion ?? []).sort((a, b) => b.at - a.at);
  return (
    <>
      {all.slice(0, mostShown).map(({ plan, sentence }) => (
        <p key={plan} class="expansion">
          <Linked text={sentence} />
        </p>
      ))}
    </>
  );
}
