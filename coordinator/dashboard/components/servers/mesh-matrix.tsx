// Connectivity of all pairs of servers. A column of crosses is an offline server, a single cross is a broken connection.
import type { ObserverView, ReadingView } from '../../../api/views/mesh-view.ts';
import { linkTo } from '../../client/route.ts';
import type { Tone } from '../elements/badge.tsx';

export function MeshMatrix({ observers }: { observers: readonly ObserverView[] }) {
  return (
    <>
      <div class="table matrix">
        <table>
          <caption class="unseen">
            Connectivity matrix: rows are the sources of probes, columns their targets
          </caption>
          <thead>
            <tr>
              <th scope="col">From</th>
              {observers.map(({ server }) => (
                <th key={server} scope="col" title={server}>
                  <span>{server}</span>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {observers.map((observer) => (
              <Row key={observer.server} observer={observer} observers={observers} />
            ))}
          </tbody>
        </table>
      </div>
      <p class="facts legend">
        {allReached.map(({ mark, tone, words }) => (
          <span key={mark}>
            <span class={`reach ${tone}`}>{mark}</span> {words}
          </span>
        ))}
        <span>A column of × is an offline server. A single × is a broken connection.</span>
      </p>
    </>
  );
}

interface RowProps {
  readonly observer: ObserverView;
  readonly observers: readonly ObserverView[];
}

/** The results of an offline server are outdated, so they are hidden. */
function Row({ observer: { server, isHeard, readings }, observers }: RowProps) {
  const byName = new Map(isHeard ? readings.map((reading) => [reading.server, reading]) : []);
  return (
    <tr>
      <th scope="row">
        <a href={linkTo('servers', server)}>{server}</a> {!isHeard && <small>offline</small>}
      </th>
      {observers.map(({ server: other }) => {
        const { mark, tone, words } = reachOf(byName.get(other));
        const label = `${server} to ${other}: ${words}`;
        return (
          <td key={other} class={`reach ${tone}`} title={label} aria-label={label}>
            {mark}
          </td>
        );
      })}
    </tr>
  );
}

interface Reached {
  readonly mark: string;
  readonly tone: Tone;
  readonly words: string;
}

/** The same symbols as in `mortar mesh`. */
const reached = {
  answers: { mark: '·', tone: 'good', words: 'answers' },
  refused: { mark: 'R', tone: 'critical', words: 'refused' },
  suspect: { mark: '?', tone: 'warning', words: 'checking' },
  unreachable: { mark: '×', tone: 'critical', words: 'unreachable' },
  closed: { mark: 'b', tone: 'critical', words: 'brick port closed' },
  unprobed: { mark: '', tone: 'quiet', words: 'not probed recently' },
} as const satisfies Record<string, Reached>;

/** All symbols, for a legend. */
const allReached: readonly Reached[] = Object.values(reached).filter(({ mark }) => mark !== '');

export function reachOf(reading: ReadingView | undefined): Reached {
  if (reading === undefined) return reached.unprobed;
  const { reach, result, closed } = reading;
  if (reach !== 'answers') return reached[reach];
  if (result !== 'open') return reached.refused;
  return closed.length > 0 ? reached.closed : reached.answers;
}
