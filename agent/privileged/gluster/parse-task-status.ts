// Parses `gluster --xml volume rebalance V status` and `volume remove-brick V BRICKS status`, the task status of every server, which
// get-state lacks. The commands take the volume's lock, so they run rarely and on one server. `nodeCount` includes servers without a part
// in the task, which have no `<node>`, so it cannot be used to check completeness.
import type { RebalanceStatus } from '../../../shared/model/volume/volume.ts';
import { badOutput, parseCount, parseUuid, quote } from './strict-text.ts';
import { rebalanceTexts } from './volume-words.ts';
import { parseXml, readReply } from './xml.ts';
import { childrenOf, childText, onlyChild, type XmlElement } from './xml-element.ts';

export type TaskReport =
  /** Never started, or stopped: Gluster forgets a stopped task. */
  { kind: 'none' } | { kind: 'task'; taskId: string; nodes: TaskNode[] };

export type TaskNode = {
  uuid: string;
  status: RebalanceStatus;
  files: number;
  failures: number;
  skipped: number;
};

/** Returns the volume's task of that kind. Throws `bad-output`, and what `readReply` throws for other errors. */
export function parseTaskStatus(text: string, kind: 'rebalance' | 'remove-brick'): TaskReport {
  const what = `${kind} status`;
  const reply = parseXml(text, what);
  if (reply.kind === 'xml' && reply.opRet !== 0 && noTask.test(reply.opErrstr)) return { kind: 'none' };
  const report = onlyChild(readReply(text, what), kind === 'rebalance' ? 'volRebalance' : 'volRemoveBrick');
  return {
    kind: 'task',
    taskId: childText(report, 'task-id', parseUuid),
    nodes: childrenOf(report, 'node').map(parseNode),
  };
}

const noTask = /^(Rebalance|remove-brick) not started for volume \S+\.$/;

function parseNode(element: XmlElement): TaskNode {
  return {
    uuid: childText(element, 'id', parseUuid),
    status: parseStatus(element),
    files: childText(element, 'files', parseCount),
    failures: childText(element, 'failures', parseCount),
    skipped: childText(element, 'skipped', parseCount),
  };
}

/** The number and the text next to it must match, to detect damage in one of them. */
function parseStatus(element: XmlElement): RebalanceStatus {
  const code = childText(element, 'status', parseCount);
  const words = onlyChild(element, 'statusStr').text;
  const [expected, status] = rebalanceTexts[code] ?? [];
  if (status && expected === words) return status;
  throw badOutput(`<status> in <${element.name}> is ${code}, ${quote(words)}`);
}
