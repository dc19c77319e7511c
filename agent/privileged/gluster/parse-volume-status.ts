// Parses `gluster --xml volume status V`, the processes of a volume on all servers. The command takes the volume's lock, so it is never
// polled. It leaves out the servers that are not connected.
import { parseCount } from './strict-text.ts';
import { readReply } from './xml.ts';
import { childrenOf, childText, onlyChild, optionalChild, type XmlElement } from './xml-element.ts';

export interface VolumeProcesses {
  readonly bricksUp: number;
  /** For self-heal and quota. */
  readonly daemonsDown: number;
}

/** Throws `bad-output`, and what `readReply` throws, also for a volume that is not started. */
export function parseVolumeStatus(text: string): VolumeProcesses {
  // For a daemon, <hostname> is its kind and <path> is its server.
  const processes = nodesIn(text).map((node) => ({
    isBrick: onlyChild(node, 'path').text.startsWith('/'),
    isDaemon: ['Self-heal Daemon', 'Quota Daemon'].includes(onlyChild(node, 'hostname').text),
    isUp: childText(node, 'status', parseCount) === 1,
  }));
  return {
    bricksUp: processes.filter(({ isBrick, isUp }) => isBrick && isUp).length,
    daemonsDown: processes.filter(({ isDaemon, isUp }) => isDaemon && !isUp).length,
  };
}

export interface BrickStatus {
  readonly host: string;
  readonly path: string;
  /** UUID of its server. */
  readonly peer: string;
  readonly isUp: boolean;
  /** Whether its glusterd could measure the directory. */
  readonly hasDirectory: boolean;
}

/** Parses the same command with `detail`, which lists only bricks. Throws as above. */
export function parseBrickStatus(text: string): BrickStatus[] {
  return nodesIn(text).map((node) => ({
    host: onlyChild(node, 'hostname').text,
    path: onlyChild(node, 'path').text,
    peer: onlyChild(node, 'peerid').text,
    isUp: childText(node, 'status', parseCount) === 1,
    hasDirectory: optionalChild(node, 'sizeTotal') !== undefined,
  }));
}

function nodesIn(text: string): XmlElement[] {
  const volumes = onlyChild(onlyChild(readReply(text, 'volume status'), 'volStatus'), 'volumes');
  return childrenOf(onlyChild(volumes, 'volume'), 'node');
}
