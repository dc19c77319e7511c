// Parses `gluster --xml peer status`, the other members of the pool. Used if `get-state` does not list them. The command fails while a
// server is being probed.
import type { StatePeer } from './parse-get-state.ts';
import { type Entries, type EntryNames, readEach } from './read-each.ts';
import { parseFlag, parseHost, parseUuid } from './strict-text.ts';
import { readReply } from './xml.ts';
import { childrenOf, childText, firstText, onlyChild, type XmlElement } from './xml-element.ts';

/** Returns the peers in the output. Throws what `readReply` throws. */
export function parsePeerStatus(text: string): Entries<StatePeer> {
  const list = onlyChild(readReply(text, 'peer status'), 'peerStatus');
  return readEach('peer', childrenOf(list, 'peer'), namesOf, parsePeer);
}

function namesOf(element: XmlElement): EntryNames {
  return { name: firstText(element, 'hostname'), id: firstText(element, 'uuid') };
}

function parsePeer(element: XmlElement): StatePeer {
  const hostname = childText(element, 'hostname', parseHost);
  const names = childrenOf(onlyChild(element, 'hostnames'), 'hostname').map(({ text }) =>
    parseHost(text, '<hostname> in <hostnames>'),
  );
  return {
    uuid: childText(element, 'uuid', parseUuid),
    hostname,
    otherNames: names.filter((name) => name !== hostname),
    state: childText(element, 'stateStr', (text) => text),
    connected: childText(element, 'connected', parseFlag),
  };
}
