// Parses `gluster --xml volume status V`, the processes of a volume on all servers. The command takes the volume's lock, so it is never
// polled. It leaves out the servers that are not connected.
import { parseCount } from './strict-text.ts';
import { readReply } from './xml.ts';
import { childrenOf, childText, onlyChild } from './xml-element.ts';

export interface VolumeProcesses {
  readonly bricksUp: number;
  /** For self-heal and quota. */
  readonly daemonsDown: number;
}

/** Throws `bad-output`, and what `readReply` throws, also for a volume that is not started. */
export function parseVolumeStatus(text: string): VolumeProcesses {
  const volumes = onlyChild(onlyChild(readReply(text, 'volume status'), 'volStatus'), 'volumes');
  // For a daemon, <hostname> is its kind and <path> is its server.
  const processes = childrenOf(onlyChild(volumes, 'volume'), 'node').map((node) => ({
    isBrick: onlyChild(node, 'path').text.startsWith('/'),
    isDaemon: ['Self-heal Daemon', 'Quota Daemon'].includes(onlyChild(node, 'hostname').text),
    isUp: childText(node, 'status', parseCount) === 1,
  }));
  return {
    bricksUp: processes.filter(({ isBrick, isUp }) => isBrick && isUp).length,
    daemonsDown: processes.filter(({ isDaemon, isUp }) => isDaemon && !isUp).length,
  };
}
