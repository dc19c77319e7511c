// The zones within another one, with their content. Selecting one opens the next level.
import type { ZoneView } from '../../../api/views/zone-view.ts';
import { zoneFields } from '../../../columns/servers.ts';
import { linkTo } from '../../client/route.ts';
import { Table } from '../elements/table.tsx';

const shownAtOnce = 12;

/** Empty if there are fewer than two zones. `around` is empty for the outermost level. */
export function ZoneTable({ zones, around }: { zones: readonly ZoneView[]; around: string }) {
  const shown = [...zonesWithin(zones, around)].sort(byTrouble);
  if (shown.length < 2) return null;
  return (
    <Table
      caption="Zones"
      items={shown}
      atOnce={shownAtOnce}
      fields={zoneFields}
      looks={{
        zone: {
          cell: ({ zone }) =>
            zone === null ? 'no zone' : <a href={linkTo('servers', null, { zone })}>{zone}</a>,
        },
      }}
      onPhone={['free', 'servers-online', 'bricks-up']}
    />
  );
}

/** Zones with the most offline servers and bricks come first, then those with the fullest disk. */
function byTrouble(a: ZoneView, b: ZoneView): number {
  const missing = ({ servers, bricks }: ZoneView) => servers.total - servers.fresh + bricks.total - bricks.up;
  const free = ({ space }: ZoneView) => space?.leastFreePercent ?? 100;
  return missing(b) - missing(a) || free(a) - free(b);
}

/** Returns the zones one level below `around`. If there is only one, returns the zones within it. */
function zonesWithin(zones: readonly ZoneView[], around: string): readonly ZoneView[] {
  const prefix = around === '' ? '' : `${around}/`;
  const within = zones.filter(({ zone }) =>
    zone === null ? around === '' : zone.startsWith(prefix) && !zone.slice(prefix.length).includes('/'),
  );
  const [only] = within;
  return within.length === 1 && only?.zone != null ? zonesWithin(zones, only.zone) : within;
}
