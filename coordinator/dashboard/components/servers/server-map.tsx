// All servers as a map: one cell each, in rows by zone. It shows at a glance which ones have a problem, and whether these share a rack.
import { useState } from 'preact/hooks';
import type { ServerMapView } from '../../../api/views/server-map-view.ts';
import { labelOf } from '../../../columns/field.ts';
import { linkTo } from '../../client/route.ts';
import { Select } from '../forms/controls.tsx';
import { spaceTone } from '../space/space-bar.tsx';

type MapServer = ServerMapView['items'][number];

const views = { state: 'State', disk: 'Fullest disk' };
type View = keyof typeof views;

/** With more servers, cells have no text. */
const mostLabelled = 120;
/** With more servers, cells are smaller still, so the map fits on a screen. */
const mostDense = 400;
/** Rows with more servers have cells of a fixed width, in several lines. */
const mostStretched = 6;
/** If the names of a row have more letters, their common start is left out. */
const lettersPerRow = 27;

export function ServerMap({ servers }: { servers: readonly MapServer[] }) {
  const [view, setView] = useState<View>('state');
  if (servers.length === 0) return <p class="fine">No servers.</p>;
  const zones = Map.groupBy(servers, ({ zone }) => zone);
  const areLabelled = servers.length <= mostLabelled;
  const around = commonZone([...zones.keys()]);
  const longest = Math.max(...[...zones.values()].map(({ length }) => length));
  const names = servers.map(({ name }) => name);
  const isRoomy = names.every(({ length }) => length * longest <= lettersPerRow);
  const start = isRoomy ? '' : commonStart(names);
  return (
    <div class={`map ${areLabelled ? '' : 'dense'} ${servers.length > mostDense ? 'tiny' : ''}`}>
      {[...zones].map(([zone, members]) => (
        <div key={zone ?? ''}>
          {zones.size > 1 && (
            <a
              class="map-zone"
              href={linkTo('servers', null, zone === null ? {} : { zone })}
              title={zone ?? ''}
            >
              {zone?.slice(around.length) ?? 'no zone'}
            </a>
          )}
          <div
            class="map-row"
            style={longest > mostStretched ? {} : { gridTemplateColumns: `repeat(${longest}, 1fr)` }}
          >
            {members.map((server) => (
              <Cell key={server.name} server={server} view={view}>
                {areLabelled ? server.name.slice(start.length) : ''}
              </Cell>
            ))}
          </div>
        </div>
      ))}
      <p class="fine">
        {/* biome-ignore lint/a11y/noLabelWithoutControl: Select is the control */}
        <label>
          Colour by <Select value={view} choices={views} onChange={setView} />
        </label>
        <span>
          <i class="map-key offline" /> offline
        </span>
        <span>
          <i class="map-key critical" /> {view === 'state' ? 'critical' : 'over 90% used'}
        </span>
        <span>
          <i class="map-key warning" /> {view === 'state' ? 'warning' : 'over 80%'}
        </span>
      </p>
    </div>
  );
}

function Cell({ server, view, children }: { server: MapServer; view: View; children: string }) {
  const { name, standing, usedPercent } = server;
  const label = `${name}: ${labelOf(standing)}${usedPercent === null ? '' : `, fullest disk ${usedPercent}% used`}`;
  const shown =
    view === 'disk' ? spaceTone(usedPercent === null ? null : 100 - usedPercent) : standing.severity;
  const tone = standing.word === 'offline' ? 'offline' : shown;
  return (
    // The list of servers has the same links. On the map, a thousand of them would be in the way of the keyboard.
    <a
      href={linkTo('servers', name)}
      class={tone}
      title={label}
      aria-label={children === '' ? label : undefined}
      tabIndex={children === '' ? -1 : 0}
    >
      {children}
      {children !== '' && <span class="unseen"> {label}</span>}
    </a>
  );
}

/** Returns the start that all `names` share, without digits at its end. It is empty for a single name. */
function commonStart(names: readonly string[]): string {
  const [first = '', ...others] = names;
  if (others.length === 0) return '';
  let length = first.length;
  for (const other of others) while (!other.startsWith(first.slice(0, length))) length -= 1;
  return first.slice(0, length).replace(/\d+$/, '');
}

/** Returns `dc1/` if all zones are within `dc1`. */
function commonZone(zones: readonly (string | null)[]): string {
  const known = zones.filter((zone) => zone !== null);
  return /^.*\//.exec(commonStart(known))?.[0] ?? '';
}
