// The servers on which a history is played. They follow from its seed. PURE.
import { createRandom } from '../../../simulation/random.ts';
import type { Distribution } from '../host/lab-record.ts';
import { type Layout, layoutChoices } from '../layout.ts';

export interface Site {
  readonly distribution: Distribution;
  readonly layout: Layout;
  /** Number of servers with glusterd. */
  readonly servers: number;
}

export function drawSite(seed: number, distribution: Distribution): Site {
  const random = createRandom(`layout ${seed}`);
  const layout: Layout = {
    bricks: random.pick(layoutChoices.bricks),
    hosts: random.pick(layoutChoices.hosts),
    networks: random.pick(layoutChoices.networks),
    family: random.pick(layoutChoices.family),
  };
  // Most types of volumes need three.
  const site = { distribution, layout, servers: random.pick([2, 3, 3]) };
  return acceptsAddresses(site) ? site : { ...site, layout: { ...layout, hosts: 'names' } };
}

/** GlusterFS 11 takes the end of an IPv6 address for a port, so a brick with such a host does not start. */
export function acceptsAddresses({ distribution, layout }: Site): boolean {
  return layout.family === 'ipv4' || distribution === 'bookworm';
}

/** Returns the options with which test/lab/main.ts boots these servers. */
export function describeSite({ distribution, layout, servers }: Site): string {
  return Object.entries({ distribution, servers, ...layout })
    .map(([option, value]) => `--${option} ${value}`)
    .join(' ');
}
