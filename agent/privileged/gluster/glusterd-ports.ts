// Reads the ports of Gluster on this server from its glusterd.vol.
import { glusterdPort } from '../../../shared/model/mesh/roster.ts';
import { readTextOrNull } from '../../../shared/runtime/files.ts';
import type { HostEdges } from '../host/host-edges.ts';

/** First and last port, both included. */
export type PortRange = readonly [number, number];

export interface PortEdges extends Pick<HostEdges, 'filesystem'> {
  /** /etc/glusterfs/glusterd.vol */
  glusterdVolfile: string;
}

const maxVolfileBytes = 64 * 1024;

export async function readGlusterdPorts({ filesystem, glusterdVolfile }: PortEdges): Promise<PortRange[]> {
  return parseGlusterdPorts((await readTextOrNull(filesystem, glusterdVolfile, maxVolfileBytes)) ?? '');
}

/**
 * Returns the ports of glusterd and its bricks. `text` is the content of /etc/glusterfs/glusterd.vol, or empty if the file does not exist.
 * Missing values get glusterd's defaults; only newer packages set the limit of 60999 in the file.
 */
export function parseGlusterdPorts(text: string): PortRange[] {
  const option = (name: string, usual: number): number => {
    const value = new RegExp(`^\\s*option\\s+${name}\\s+(\\d{1,5})\\s*$`, 'm').exec(text)?.[1];
    const port = Number(value ?? usual);
    return port >= 1 && port <= 65_535 ? port : usual;
  };
  const own = option('transport\\.socket\\.listen-port', glusterdPort);
  const [from, to] = [option('base-port', 49_152), option('max-port', 65_535)];
  return from <= to
    ? [
        [own, own],
        [from, to],
      ]
    : [[own, own]];
}
