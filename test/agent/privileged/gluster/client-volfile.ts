// The volfile of a client as glusterd writes it, with the translators that matter to Mortar.
import type { VolumeInfo } from '../../../../agent/privileged/gluster/parse-volume-info.ts';

type Shape = Pick<VolumeInfo, 'name' | 'bricks' | 'replicaCount' | 'disperseCount'>;

/** `ids` number the translators of the bricks. `between` is the type of a translator above each set. */
export function clientVolfile(
  volume: Shape,
  { ids, between }: { ids?: number[]; between?: string } = {},
): string {
  const { name, bricks, replicaCount, disperseCount } = volume;
  const paragraph = (own: string, type: string, lines: string[]): string =>
    [`volume ${own}`, ...[`type ${type}`, ...lines].map((line) => `    ${line}`), 'end-volume\n\n'].join(
      '\n',
    );
  const clients = bricks.map((_, at) => `${name}-client-${ids?.[at] ?? at}`);
  const text = bricks.map(({ host, path }, at) =>
    paragraph(clients[at] ?? '', 'protocol/client', [
      `option remote-host ${host}`,
      `option remote-subvolume ${path}`,
    ]),
  );
  const size = disperseCount || replicaCount;
  const kind = disperseCount > 0 ? 'disperse' : 'replicate';
  const sets = Array.from({ length: bricks.length / size }, (_, at) => {
    const members = clients.slice(at * size, (at + 1) * size).join(' ');
    const set = size === 1 ? members : `${name}-${kind}-${at}`;
    const arbiter = bricks.some(({ isArbiter }) => isArbiter) ? ['option arbiter-count 1'] : [];
    if (size > 1) text.push(paragraph(set, `cluster/${kind}`, [...arbiter, `subvolumes ${members}`]));
    if (between === undefined) return set;
    text.push(paragraph(`${name}-above-${at}`, between, [`subvolumes ${set}`]));
    return `${name}-above-${at}`;
  });
  return [
    ...text,
    paragraph(`${name}-dht`, 'cluster/distribute', [`subvolumes ${sets.join(' ')}`]),
    paragraph(`${name}-snapd-client`, 'protocol/client', [`option remote-subvolume snapd-${name}`]),
    paragraph(name, 'debug/io-stats', [`subvolumes ${name}-dht`]),
  ].join('');
}
