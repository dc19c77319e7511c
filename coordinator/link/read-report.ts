// Decodes reports. Every glusterd lists all volumes of its pool, which is most of a report in a large pool. The list is byte-identical on
// all members, so it is parsed and validated once.

import type { Gluster } from '../../shared/model/report/gluster.ts';
import { seen } from '../../shared/model/report/section.ts';
import type { Volume } from '../../shared/model/volume/volume.ts';
import { type Decoded, decodeMessage, mostUnpackedBytes } from '../../shared/protocol/messages.ts';
import { unpack } from '../../shared/protocol/packing.ts';
import { tryOrNull } from '../../shared/runtime/failures.ts';

/** One list for each large pool. A list can take several hundred kB. */
const mostLists = 8;

const decode = (data: Uint8Array) => decodeMessage('report', data);

const beforeList = Buffer.from('"volumes":');
const emptyList = Buffer.from('[]');

interface List {
  readonly text: Buffer;
  readonly volumes: Volume[];
}

/** Decodes reports as `decodeMessage` does. Long reports with the same list of volumes share one array. */
export function createReportReader(): (data: Uint8Array) => Decoded<'report'> {
  const lists: List[] = [];

  return (data) => {
    const text = unpackLong(data);
    const listAt = text === null ? 0 : text.indexOf(beforeList) + beforeList.length;
    if (text === null || listAt < beforeList.length) return decode(data);
    const known = lists.find((list) => isAt(text, listAt, list));
    if (known !== undefined) {
      const rest = [text.subarray(0, listAt), emptyList, text.subarray(listAt + known.text.length)];
      const decoded = decode(Buffer.concat(rest));
      const gluster = glusterIn(decoded);
      if (gluster?.volumes.length === 0) {
        gluster.volumes = known.volumes;
        return decoded;
      }
    }
    const decoded = decode(data);
    const volumes = glusterIn(decoded)?.volumes ?? [];
    const list = { text: Buffer.from(JSON.stringify(volumes)), volumes };
    if (volumes.length > 0 && isAt(text, listAt, list)) {
      lists.unshift(list);
      lists.splice(mostLists);
    }
    return decoded;
  };
}

/**
 * Returns the content of a packed message. Returns null if it is not packed, and therefore too short for this optimisation, or if it is
 * damaged.
 */
function unpackLong(data: Uint8Array): Buffer | null {
  const text = tryOrNull(() => unpack(data, mostUnpackedBytes('report'))) ?? data;
  return text === data ? null : Buffer.from(text.buffer, text.byteOffset, text.byteLength);
}

function isAt(text: Buffer, at: number, list: List): boolean {
  return text.subarray(at, at + list.text.length).equals(list.text);
}

function glusterIn(decoded: Decoded<'report'>): Gluster | null {
  return decoded.ok ? seen(decoded.body.sections.gluster) : null;
}
