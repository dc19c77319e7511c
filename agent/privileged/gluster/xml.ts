// Parses the output of `gluster --xml` as a tree of elements with its envelope. Gluster never writes comments, CDATA, a DOCTYPE or its own
// entities, so these are rejected before parsing. Some errors are printed as plain text ("Connection failed. …") and are returned as text.
import { XMLParser, XMLValidator } from 'fast-xml-parser';
import { type ErrorCode, MortarError } from '../../../shared/lib/errors.ts';
import { classifyError, type RefusalKind } from './classify-error.ts';
import { badOutput, parseCount, quote, requireSize } from './strict-text.ts';
import { childText, onlyChild, type XmlElement } from './xml-element.ts';

export type XmlReply =
  | { kind: 'xml'; opRet: number; opErrno: number; opErrstr: string; root: XmlElement }
  | { kind: 'text'; text: string };

/** Gluster's deepest output has 7 levels; the limit protects the stack from invalid input. */
const maxDepth = 32;

/**
 * Parses the standard output of any `gluster --xml` command. `what` names the command in errors. An opRet other than 0 is not an error
 * here. Callers must check `opRet`, because the exit code and the element order are not reliable. Throws `bad-output` if the output is
 * truncated, mixed with other text, or lacks Gluster's envelope.
 */
export function parseXml(text: string, what: string): XmlReply {
  requireSize(text, what);
  const trimmed = text.trim();
  if (trimmed === '') throw badOutput(`${what} printed nothing`);
  if (!trimmed.startsWith('<')) {
    if (/<\?xml|<cliOutput|<\//.test(trimmed)) throw badOutput(`${what} mixed XML with other text`);
    return { kind: 'text', text: trimmed };
  }
  const root = parseTree(trimmed, what);
  return {
    kind: 'xml',
    opRet: childText(root, 'opRet', parseReturn),
    opErrno: childText(root, 'opErrno', parseCount),
    opErrstr: onlyChild(root, 'opErrstr').text.trim(),
    root,
  };
}

/** Usually 0 or -1. If a brick does not start, it is the negative exit code of its process. */
function parseReturn(text: string, where: string): number {
  return /^-[1-9]\d{0,8}$/.test(text) ? Number(text) : parseCount(text, where);
}

function parseTree(text: string, what: string): XmlElement {
  const body = text.replace(/^<\?xml [^?<>]*\?>/, '').trimStart();
  const strange = /<[!?]|[\0\ufffd]/.exec(body);
  if (strange)
    throw badOutput(`${what} has ${quote(body.slice(strange.index, strange.index + 20))} in its XML`);
  const verdict = XMLValidator.validate(body);
  if (verdict !== true)
    throw badOutput(`${what} is not whole XML: ${verdict.err.msg} (line ${verdict.err.line})`);
  const [root, ...more] = readNodes(parseNodes(body, what), what, 0).children;
  if (root?.name !== 'cliOutput' || more.length > 0)
    throw badOutput(`${what} is XML, but not one <cliOutput>`);
  return root;
}

type Node = Record<string, unknown>;

function parseNodes(body: string, what: string): Node[] {
  const parser = new XMLParser({
    preserveOrder: true,
    ignoreAttributes: true,
    parseTagValue: false,
    parseAttributeValue: false,
    // The five entities defined by XML; a DOCTYPE with others was rejected above.
    processEntities: true,
    htmlEntities: false,
    // Otherwise a number with a damaged digit would become a smaller one.
    trimValues: false,
  });
  try {
    return parser.parse(body) as Node[];
  } catch (cause) {
    throw badOutput(`${what} is not whole XML`, cause);
  }
}

/** Converts the parser's ordered nodes to elements. Text around children is joined, as in `<brick>h:/p<name>…`. */
function readNodes(nodes: readonly Node[], what: string, depth: number): Omit<XmlElement, 'name'> {
  if (depth > maxDepth) throw badOutput(`${what} nests more than ${maxDepth} elements`);
  const children: XmlElement[] = [];
  let text = '';
  for (const node of nodes) {
    for (const [name, value] of Object.entries(node)) {
      if (name === '#text') text += String(value);
      else if (Array.isArray(value)) children.push({ name, ...readNodes(value as Node[], what, depth + 1) });
    }
  }
  return { text, children };
}

const codes: Readonly<Partial<Record<RefusalKind, ErrorCode>>> = {
  busy: 'gluster-busy',
  'daemon-down': 'command-failed',
  'unknown-volume': 'not-found',
};

/**
 * Returns the `<cliOutput>` of a successful read. `what` names the command. Throws `gluster-busy`, `not-found` or `gluster-refused` if
 * Gluster refused, `command-failed` if the CLI could not reach glusterd or printed plain text, and `bad-output` if the output is invalid.
 */
export function readReply(text: string, what: string): XmlElement {
  const reply = parseXml(text, what);
  if (reply.kind === 'text') throw new MortarError('command-failed', `${what} printed no XML: ${reply.text}`);
  if (reply.opRet === 0) return reply.root;
  const code = codes[classifyError(reply.opErrstr)] ?? 'gluster-refused';
  throw new MortarError(code, `${what} was refused: ${reply.opErrstr || `opErrno ${reply.opErrno}`}`);
}
