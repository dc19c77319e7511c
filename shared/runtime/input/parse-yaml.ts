// Parses YAML within the limits for users' files. The library only builds the tree: its own checks of keys and aliases take quadratic time,
// and it would collect any number of errors.
import {
  Composer,
  CST,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  Lexer,
  type ParsedNode,
  Parser,
  type Scalar,
  type YAMLMap,
} from 'yaml';
import { MortarError } from '../../lib/errors.ts';
import { isRecord } from '../../lib/merge-patch.ts';
import { type Branch, Outline } from '../../lib/outline.ts';
import { Anchors, withMerges } from '../../lib/yaml-anchors.ts';
import { withPlainSpaces } from '../../lib/yaml-spaces.ts';

export interface YamlContent {
  readonly value: unknown;
  /** The same, with each number and boolean as the text that was typed. */
  readonly typed: unknown;
  /** The places of its keys and list entries. */
  readonly root: Branch;
}

interface Reading {
  readonly written: string;
  /** The same after `withPlainSpaces`. */
  readonly text: string;
  readonly outline: Outline;
  readonly isSecret: boolean;
}

const mergeKey = 'tag:yaml.org,2002:merge';
/** A list of tables with one key each, as Python writes an OrderedDict. */
const orderedTable = 'tag:yaml.org,2002:omap';

const useQuotes = 'put texts with special characters in quotes';
/** The messages of the library may quote a line of any length. */
const longestMessage = 200;

/**
 * Returns the content of `written`, with aliases and merges (`<<`) resolved. With `isSecret`, errors quote nothing of it. Throws
 * MortarError('bad-input'). It may take seconds, so call `readYaml` instead.
 */
export function parseYaml(written: string, isSecret = false): YamlContent {
  const text = withPlainSpaces(written);
  const start = (): Reading => ({ written, text, outline: new Outline(text), isSecret });
  const tree = treeOf(start());
  const typed = contentOf(tree, start(), typedIn);
  const reading = start();
  return { value: contentOf(tree, reading, ({ value }) => value), typed, root: reading.outline.root };
}

function typedIn({ value, source }: Scalar.Parsed): string | null {
  return value === null ? null : source;
}

function treeOf(reading: Reading): ParsedNode | null {
  // Also after `%YAML 1.1`, where the key `on` would be true and 22:00 a number.
  const composer = new Composer({ schema: 'core', merge: false, resolveKnownTags: false, uniqueKeys: false });
  let first: MortarError | undefined;
  // The library has no option to stop at an error. It reports a thrown one again at each level.
  Object.assign(composer, {
    onError(at: number | [number] | { offset: number }, code: string, message: string, isWarning?: boolean) {
      if (isWarning) return;
      first ??= syntaxError(
        reading,
        typeof at === 'number' ? at : 'offset' in at ? at.offset : at[0],
        message,
        code,
      );
      throw first;
    },
  });
  const [document, second] = composer.compose(tokensOf(reading));
  if (second !== undefined)
    throw mistake(reading, second.range[0], 'a second document begins; remove its ---');
  return document?.contents ?? null;
}

function* tokensOf(reading: Reading): Generator<CST.Token> {
  const { written, text, outline } = reading;
  const parser = new Parser();
  let entries = 0;
  let previous = '';
  for (const lexeme of new Lexer().lex(text)) {
    // A line within a text may look like a key, and keeps its spaces.
    const isText = previous === CST.SCALAR || /^["']/.test(lexeme);
    previous = lexeme;
    const source = isText ? written.slice(parser.offset, parser.offset + lexeme.length) : lexeme;
    for (const token of parser.next(source)) {
      if (token.type === 'error') throw syntaxError(reading, token.offset, token.message);
      yield token;
    }
    // Checked early, so that a refusal costs no more than a valid text. The stack also has the document and a scalar, and a collection an
    // unfinished item.
    const open = parser.stack.at(-1);
    outline.check('depth', parser.stack.length - 2, parser.offset);
    if (open !== undefined && 'items' in open)
      outline.check(isList(open) ? 'width' : 'keys', open.items.length - 1, parser.offset);
    if (isMarkOfEntry(lexeme, open)) outline.check('entries', ++entries, parser.offset);
  }
  yield* parser.end();
}

function isList(token: CST.Token | undefined): boolean {
  return token?.type === 'block-seq' || (token?.type === 'flow-collection' && token.start.source === '[');
}

function isMarkOfEntry(lexeme: string, open: CST.Token | undefined): boolean {
  return isList(open) && lexeme === (open?.type === 'block-seq' ? '-' : ',');
}

function contentOf(
  tree: ParsedNode | null,
  reading: Reading,
  valueIn: (scalar: Scalar.Parsed) => unknown,
): unknown {
  const { outline } = reading;
  const anchors = new Anchors(outline);

  function read(node: ParsedNode | null, branch: Branch): unknown {
    if (node === null) return null;
    if (isAlias(node)) {
      const value = anchors.repeat(node.source, branch, node.range[0]);
      if (value !== undefined) return structuredClone(value);
      throw mistake(reading, node.range[0], `an alias (*name) has no anchor; ${useQuotes}`);
    }
    let value: unknown;
    if (isMap(node)) value = readTable(node.items, branch);
    else if (isSeq(node) && node.tag === orderedTable && node.items.every(isMap))
      value = readTable(
        node.items.flatMap((entry) => (entry as YAMLMap.Parsed).items),
        branch,
      );
    else if (isSeq(node))
      value = node.items.map((item) => read(item, outline.addEntry(branch, item.range[0])));
    else value = valueIn(node);
    if (typeof value === 'string') outline.check('textChars', value.length, node.range[0]);
    return anchors.keep(node.anchor, value, node.range[0]);
  }

  function readTable(items: YAMLMap.Parsed['items'], table: Branch): unknown {
    const own = new Map<string, unknown>();
    const merged: object[] = [];
    for (const { key, value } of items) {
      const [offset] = key.range;
      const written = read(key, table) ?? '';
      if (typeof written === 'object')
        throw mistake(reading, offset, `a key is a table or a list; ${useQuotes}`);
      const name = isScalar(key) ? key.source : String(written);
      const branch = outline.addKey(table, name, offset);
      if (own.has(name))
        throw mistake(reading, offset, `the key exists twice; the first one is on line ${branch.line}`);
      if (name === '<<' && isScalar(key) && (key.type === 'PLAIN' || key.tag === mergeKey)) {
        // A table may have several merges, and each one counts.
        const tables = [read(value, outline.addEntry(branch, offset))].flat();
        if (!tables.every(isRecord)) throw mistake(reading, offset, '<< takes only tables');
        merged.push(...tables);
      } else own.set(name, read(value, branch));
    }
    return withMerges(own, merged);
  }

  return read(tree, outline.root);
}

function syntaxError(reading: Reading, offset: number, message: string, code = ''): MortarError {
  const { line, column } = reading.outline.placeAt(offset);
  if (reading.text.startsWith('```', offset - column + 1))
    return mistake(reading, offset, 'remove this line, which marks code in Markdown');
  if (reading.isSecret)
    return mistake(
      reading,
      offset,
      code === 'TAB_AS_INDENT' ? 'indent with spaces instead of tabs' : useQuotes,
    );
  return new MortarError(
    'bad-input',
    `invalid YAML: ${message.slice(0, longestMessage)} at line ${line}, column ${column}`,
  );
}

function mistake({ outline }: Reading, offset: number, sentence: string): MortarError {
  return new MortarError('bad-input', `line ${outline.placeAt(offset).line}: invalid YAML; ${sentence}`);
}
