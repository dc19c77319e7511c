// Parses `gluster --xml volume info`, the structure and options of volumes as stored by this server's glusterd; it takes no lock. A brick's
// server is identified by `hostUuid`, because its host name is whatever was typed on creation. `distCount` is ignored because its meaning
// has changed; the size of a subvolume follows from the other counts.

import { type Entries, type EntryNames, readEach } from './read-each.ts';
import {
  badOutput,
  parseBrickName,
  parseCount,
  parseFlag,
  parseUuid,
  parseWord,
  pickWord,
} from './strict-text.ts';
import { type VolumeStatus, volumeStatuses } from './volume-words.ts';
import { readReply } from './xml.ts';
import { childrenOf, childText, firstText, onlyChild, type XmlElement } from './xml-element.ts';

export type VolumeInfo = {
  name: string;
  id: string;
  status: VolumeStatus;
  /** 1 for distribute and disperse. */
  replicaCount: number;
  arbiterCount: number;
  /** 0 if the volume is not dispersed. */
  disperseCount: number;
  redundancyCount: number;
  /** In Gluster's order: consecutive bricks form a subvolume. */
  bricks: InfoBrick[];
  options: Record<string, string>;
};

export type InfoBrick = { host: string; path: string; hostUuid: string; isArbiter: boolean };

/**
 * Returns the volumes in the output of `volume info` (all, or one). A volume with missing data or inconsistent counts is listed in
 * `unread`, as are volumes that are counted but missing. Throws `not-found` for an unknown volume, and what `readReply` throws.
 */
export function parseVolumeInfo(text: string): Entries<VolumeInfo> {
  const list = onlyChild(onlyChild(readReply(text, 'volume info'), 'volInfo'), 'volumes');
  const elements = childrenOf(list, 'volume');
  const whole = readEach('volume', [list], nameless, () => requireCount(list, 'count', elements.length));
  const { read, unread } = readEach('volume', elements, namesOf, parseVolume);
  return { read, unread: [...unread, ...whole.unread] };
}

function nameless(): EntryNames {
  return { name: undefined, id: undefined };
}

function namesOf(element: XmlElement): EntryNames {
  return { name: firstText(element, 'name'), id: firstText(element, 'id') };
}

function parseVolume(element: XmlElement): VolumeInfo {
  const bricks = childrenOf(onlyChild(element, 'bricks'), 'brick').map(parseBrick);
  requireCount(element, 'brickCount', bricks.length);
  const replicaCount = childText(element, 'replicaCount', parseCount);
  const disperseCount = childText(element, 'disperseCount', parseCount);
  const setSize = disperseCount > 0 ? disperseCount : replicaCount;
  if (setSize === 0 || bricks.length % setSize !== 0) {
    throw badOutput(`volume info has ${bricks.length} bricks in sets of ${setSize}`);
  }
  return {
    name: childText(element, 'name', parseWord),
    id: childText(element, 'id', parseUuid),
    status: childText(element, 'statusStr', (word, where) => pickWord(word, volumeStatuses, where)),
    replicaCount,
    arbiterCount: childText(element, 'arbiterCount', parseCount),
    disperseCount,
    redundancyCount: childText(element, 'redundancyCount', parseCount),
    bricks,
    options: parseOptions(element),
  };
}

function parseBrick(element: XmlElement): InfoBrick {
  return {
    ...childText(element, 'name', parseBrickName),
    hostUuid: childText(element, 'hostUuid', parseUuid),
    isArbiter: childText(element, 'isArbiter', parseFlag),
  };
}

function parseOptions(element: XmlElement): Record<string, string> {
  const options = childrenOf(onlyChild(element, 'options'), 'option');
  requireCount(element, 'optCount', options.length);
  return Object.fromEntries(
    options.map((option) => [
      childText(option, 'name', parseWord),
      childText(option, 'value', (text) => text),
    ]),
  );
}

function requireCount(element: XmlElement, name: string, found: number): void {
  const count = childText(element, name, parseCount);
  if (count !== found) throw badOutput(`<${name}> in <${element.name}> is ${count}, but ${found} follow`);
}
