// `volume status V detail` of the simulated Gluster: the bricks on connected servers.
import { type Answer, leaf, plainText, reply, xml } from './answer.ts';
import { isBrickUp } from './bricks.ts';
import type { Daemon } from './daemon.ts';
import { isConnected } from './links.ts';
import { directoryAt } from './machine.ts';
import { daemonOf, type World } from './world.ts';

export function brickStatus(world: World, origin: Daemon, name: string): Answer {
  const config = origin.volumes.get(name);
  if (config?.status !== 'started') return reply({ text: `Volume ${name} is not started`, errno: 30_800 });
  const nodes = config.bricks.flatMap(({ host, path, uuid }) => {
    const owner = daemonOf(world, uuid);
    if (!owner || (owner !== origin && !isConnected(world, origin, owner))) return [];
    const size = directoryAt(owner.machine, path) ? [leaf('sizeTotal', 1)] : [];
    const status = leaf('status', Number(isBrickUp(owner, path)));
    return xml('node', leaf('hostname', host), leaf('path', path), leaf('peerid', uuid), status, ...size);
  });
  return reply(null, [xml('volStatus', xml('volumes', xml('volume', ...nodes)))]);
}

/** `volume status V client-list`. Simulated clients keep no connection. */
export function clientList(volume: string, names: readonly string[] = ['glustershd']): Answer {
  const row = (name: string, count: string): string => `${name.padEnd(48)} ${count.padStart(15)}\n`;
  const rows = [row('Name', 'count'), row('-----', '------'), ...names.map((name) => row(name, '1'))];
  return plainText(
    `Client connections for volume ${volume}\n${rows.join('')}\ntotal clients for volume ${volume} : ${names.length} \n${'-'.repeat(65)}\n\n`,
  );
}
