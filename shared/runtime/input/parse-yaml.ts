// Parses YAML within the limits for users' files. The library only builds the tree: its own checks of keys and aliases take quadratic time,
// and it would collect any number of errors.
import {
  Composer,
  type CST,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  Lexer,
  type ParsedNode,
  Parser,
  type YAMLMap,
} from 'yaml';
import { MortarError } from '../../lib/errors.ts';
import { isRecord } from '../../lib/merge-patch.ts';
import { type Branch, Outline } from '../../lib/outline.ts';
import { skimYaml } from '../../lib/skim-yaml.ts';
import { Anchors, withMerges } from '../../lib/yaml-anchors.ts';
import { withPlainSpaces } from '../../lib/yaml-spaces.ts';
import { inFile, type ParsedFile } from '../config-file.ts';

interface YamlOptions {
  /** Errors quote nothing of the text. */
  readonly isSecret?: boolean;
  /** All values except null are texts, as a password may look like a number. */
  readonly asTexts?: boolean;
}

interface Reading extends YamlOptions {
  readonly text: string;
  readonly outline: Outline;
}

const useQuotes = 'put texts with special characters in quotes';
/** The messages of the library may quote a line of any length. */
const longestMessage = 200;

/** Returns the content of `text`, with aliases and merges (`<<`) resolved. `path` is only used in errors. Throws ConfigError. */
export function parseYaml(path: string, text: string, options: YamlOptions = {}): ParsedFile {
  const outline = new Outline(text);
  const reading = { ...options, text: withPlainSpaces(text), outline };
  inFile(path, () => skimYaml(reading.text));
  return { path, value: inFile(path, () => contentOf(treeOf(reading), reading)), places: () => outline };
}

function treeOf(reading: Reading): ParsedNode | null {
  // Also after `%YAML 1.1`, where the key `on` would be true and 22:00 a number.
  const schema = reading.asTexts ? 'failsafe' : 'core';
  const composer = new Composer({ schema, merge: false, resolveKnownTags: false, uniqueKeys: false });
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
  const { text, outline } = reading;
  const parser = new Parser();
  for (const lexeme of new Lexer().lex(text)) {
    for (const token of parser.next(lexeme)) {
      if (token.type === 'error') throw syntaxError(reading, token.offset, token.message);
      yield token;
    }
    // For what follows a mistake, where `skimYaml` ends. The stack also has the document and a scalar, and a collection an unfinished item.
    const open = parser.stack.at(-1);
    outline.check('depth', parser.stack.length - 2, parser.offset);
    if (open !== undefined && 'items' in open) outline.check('width', open.items.length - 1, parser.offset);
  }
  yield* parser.end();
}

function contentOf(tree: ParsedNode | null, reading: Reading): unknown {
  const { outline, asTexts } = reading;
  const anchors = new Anchors(outline);

  function read(node: ParsedNode | null, branch: Branch): unknown {
    if (node === null) return null;
    if (isAlias(node)) {
      const value = anchors.repeat(node.source, branch, node.range[0]);
      if (value !== undefined) return structuredClone(value);
      throw mistake(reading, node.range[0], `an alias (*name) has no anchor; ${useQuotes}`);
    }
    let value: unknown = null;
    if (isMap(node)) value = readTable(node, branch);
    else if (isSeq(node))
      value = node.items.map((item) => read(item, outline.addEntry(branch, item.range[0])));
    else if (!(asTexts && node.type === 'PLAIN' && /^(~|null|Null|NULL|)$/.test(node.source)))
      value = node.value;
    if (typeof value === 'string') outline.addText(value, node.range[0]);
    return anchors.keep(node.anchor, value);
  }

  function readTable({ items }: YAMLMap.Parsed, table: Branch): unknown {
    const own = new Map<string, unknown>();
    const merged: object[] = [];
    for (const { key, value } of items) {
      const [offset] = key.range;
      const written = read(key, table) ?? '';
      if (typeof written === 'object')
        throw mistake(reading, offset, `a key is a table or a list; ${useQuotes}`);
      const name = String(written);
      const branch = outline.addKey(table, name, offset);
      if (own.has(name))
        throw mistake(reading, offset, `the key exists twice; the first one is on line ${branch.line}`);
      if (name === '<<' && isScalar(key) && key.type === 'PLAIN') {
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
