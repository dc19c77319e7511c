// The cluster of a run. It follows from the seed. PURE.
import { createRandom } from '../../../simulation/random.ts';
import type { Shape } from '../cluster/volume.ts';
import { type Distribution, distributions } from '../host/lab-record.ts';
import { type Layout, layoutChoices } from '../layout.ts';

export interface SiteVolume {
  readonly name: string;
  readonly shape: Shape;
  readonly isSharded?: true;
}

export interface Site {
  readonly distribution: Distribution;
  readonly layout: Layout;
  readonly coordinators: 1 | 3;
  /** The first has copies. */
  readonly volumes: readonly SiteVolume[];
}

const withCopies: readonly SiteVolume[] = [
  { name: 'triple', shape: 'replica 3' },
  { name: 'arbitrated', shape: 'arbiter' },
  { name: 'dispersed', shape: 'disperse 2+1' },
  { name: 'sharded', shape: 'replica 3', isSharded: true },
  { name: 'pair', shape: 'replica 2' },
];
const withoutCopies: SiteVolume = { name: 'spread', shape: 'distribute' };

/** Any ten seeds in a row have each type with copies on each version, and any four both numbers of coordinators on each. */
export function drawSite(seed: number): Site {
  const random = createRandom(`site ${seed}`);
  const distribution = distributions[seed % distributions.length] as Distribution;
  const first = withCopies[seed % withCopies.length] as SiteVolume;
  const second = random.pick([...withCopies, withoutCopies].filter((each) => each !== first));
  const family = random.pick(['ipv4', ...layoutChoices.family] as const);
  // GlusterFS 11 takes the end of an IPv6 address for a port, so a brick with such a host does not start.
  const needsNames = family === 'ipv6' && distribution === 'trixie';
  const layout: Layout = {
    // A volume that has only roots would be too large to fill.
    bricks: random.pick(['disks', 'disks', 'mixed']),
    hosts: needsNames ? 'names' : random.pick(layoutChoices.hosts),
    networks: random.pick(layoutChoices.networks),
    family,
  };
  return { distribution, layout, coordinators: seed % 4 < 2 ? 1 : 3, volumes: [first, second] };
}

export function hasCopies({ shape }: SiteVolume): boolean {
  return shape !== 'distribute';
}

export function describeSite({ distribution, layout, coordinators, volumes }: Site): string {
  const settings = Object.entries({ ...layout, coordinators }).map(([key, value]) => `${key} ${value}`);
  return [distribution, ...settings, `volumes ${volumes.map(({ name }) => name).join(' and ')}`].join(', ');
}
