// Reads the ports of Gluster on this server from its glusterd.vol. PURE.
import { glusterdPort } from '../../../../shared/model/roster.ts';

/** First and last port, both included. */
export type PortRange = readonly [number, number];

/**
 * Returns the ports of glusterd and its bricks. `text` is the content of /etc/glusterfs/glusterd.vol, or empty if the file does not exist.
 * Missing values get glusterd's defaults; only newer packages set the limit of 60999 in the file.
 */
export function readGlusterdPorts(text: string): PortRange[] {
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
