// Checks the limits of a YAML text, PURE. It runs before the parser, which needs seconds to reach the end of a large text. It decodes
// nothing, and leaves mistakes to the parser. Its rough values only serve to count what aliases repeat.
import { isRecord } from './merge-patch.ts';
import { type Branch, Outline, type Places } from './outline.ts';
import { Scanner } from './scanner.ts';
import { Anchors, withMerges } from './yaml-anchors.ts';

const dash = /-(?![^ \t\r\n])/y;
const questionMark = /\?(?![^ \t\r\n])/y;
const colon = /[ \t]*:(?![^ \t\r\n])/y;
/** An anchor and a tag, in any order. */
const properties = /(?:(?:!<[^\s>]*>|[&!][^\s,[\]{}]*)[ \t]*){1,2}/y;
const alias = /\*[^\s,[\]{}]+/y;
const plainLine = /[^\n]*?(?=:(?![^ \t\r\n])|[ \t]#|\n|$)/y;
const plainInBrackets = /.*?(?=[,[\]{}]|:[ \t\r\n,[\]{}]|[ \t\n]#|$)/sy;
const blockHead = /[|>][^\n]*/y;
const lineBreak = /\n\s*/y;
const restOfLine = /[^\n]*/y;
/** Stands for the column of the parent within brackets, where indentation has no meaning. */
const inBrackets = -1;

interface Table {
  readonly branch: Branch;
  readonly own: [string, unknown][];
  readonly merged: object[];
}

/** Returns the places up to the first mistake in `text`. Throws MortarError('bad-input') if it exceeds a limit. */
export function skimYaml(text: string): Places {
  const scanner = new Scanner(text);
  const outline = new Outline(text);
  const anchors = new Anchors(outline);
  /** Outside of anchors, keeping values would only cost time. */
  let openAnchors = 0;
  /** The line breaks around the last place whose column was needed. */
  let [lineStart, lineEnd] = [-1, -1];

  /** `parent` is the column of the key or dash. The list of a key may begin in that same column. */
  function readValue(branch: Branch, parent: number, leastDash = parent + 1, propertiesLeft = 2): unknown {
    scanner.skipBlank();
    if (parent !== inBrackets) {
      const start = column();
      if (start >= leastDash && scanner.sees(dash)) return readList(branch, start);
      if (start <= parent) return null;
      if (seesKey()) return readTable(branch, start);
    }
    if (propertiesLeft > 0 && scanner.sees(properties))
      return readAnchored(() => readValue(branch, parent, leastDash, propertiesLeft - 1));
    if (scanner.take('[')) return readBrackets(branch);
    return scanner.take('{') ? readBraces(branch) : readScalar(branch, parent);
  }

  function readAnchored(read: () => unknown): unknown {
    const name = /(?:^|\s)&(\S+)/.exec(scanner.match(properties))?.[1];
    openAnchors += 1;
    const value = read();
    openAnchors -= 1;
    return anchors.keep(name, value);
  }

  function readList(list: Branch, start: number): unknown[] {
    const values: unknown[] = [];
    while (nextColumn() === start && scanner.sees(dash))
      values.push(readValue(outline.addEntry(list, scanner.offset++), start));
    return openAnchors === 0 ? [] : values;
  }

  function readTable(branch: Branch, start: number): unknown {
    const table: Table = { branch, own: [], merged: [] };
    while (nextColumn() === start) {
      const { offset } = scanner;
      const isExplicit = scanner.sees(questionMark);
      const name = readKey(branch, isExplicit ? start : Infinity);
      if (isExplicit) scanner.skipBlank();
      if (scanner.match(colon) !== '' || isExplicit) readField(table, name, offset, start);
      else scanner.giveUp();
    }
    return finish(table);
  }

  function readBrackets(list: Branch): unknown[] {
    const values: unknown[] = [];
    scanner.items(']', () => {
      const { offset } = scanner;
      const branch = outline.addEntry(list, offset);
      const isExplicit = scanner.match(questionMark) !== '';
      const value = readValue(branch, inBrackets);
      scanner.skipBlank();
      if (scanner.take(':') || isExplicit) {
        const pair: Table = { branch, own: [], merged: [] };
        readField(pair, value, offset, inBrackets);
        values.push(finish(pair));
      } else values.push(value);
    });
    return values;
  }

  function readBraces(branch: Branch): unknown {
    const table: Table = { branch, own: [], merged: [] };
    scanner.items('}', () => {
      const { offset } = scanner;
      const name = readKey(branch, inBrackets);
      scanner.skipBlank();
      scanner.take(':');
      readField(table, name, offset, inBrackets);
    });
    return finish(table);
  }

  function readKey(table: Branch, parent: number): unknown {
    if (scanner.match(questionMark) !== '') scanner.skipBlank();
    return scanner.sees(properties)
      ? readAnchored(() => readScalar(table, parent))
      : readScalar(table, parent);
  }

  function readField({ branch, own, merged }: Table, key: unknown, offset: number, start: number): void {
    const name = typeof key === 'string' ? key : '';
    const field = outline.addKey(branch, name, offset);
    if (text.startsWith('<<', offset) && name === '<<')
      merged.push(...[readValue(outline.addEntry(field, offset), start, start)].flat().filter(isRecord));
    else own.push([name, readValue(field, start, start)]);
  }

  function finish({ own, merged }: Table): unknown {
    return openAnchors === 0 ? null : withMerges(own, merged);
  }

  function readScalar(branch: Branch, parent: number): unknown {
    const { offset } = scanner;
    if (text[offset] === '*') return anchors.repeat(scanner.match(alias).slice(1), branch, offset);
    const written =
      readQuoted() ?? (parent === inBrackets ? scanner.match(plainInBrackets) : readLines(parent)).trim();
    outline.addText(written, offset);
    return written;
  }

  /** Unlike those of TOML and JSON, these texts may have several lines. */
  function readQuoted(): string | null {
    const start = scanner.offset;
    const quote = text[start];
    if (quote !== '"' && quote !== "'") return null;
    for (let at = start + 1; at < text.length; at += 1) {
      if (quote === '"' ? text[at] === '\\' : text[at] === quote && text[at + 1] === quote) at += 1;
      else if (text[at] === quote) {
        scanner.offset = at + 1;
        return text.slice(start + 1, at);
      }
    }
    scanner.giveUp();
    return '';
  }

  /** A text without quotes goes on in the lines that begin to the right of `parent`. */
  function readLines(parent: number): string {
    const isBlock = scanner.match(blockHead) !== '';
    let lines = scanner.match(plainLine);
    while (scanner.match(lineBreak) !== '' && column() > parent && (isBlock || text[scanner.offset] !== '#'))
      lines += `\n${scanner.match(isBlock ? restOfLine : plainLine)}`;
    return lines;
  }

  function seesKey(): boolean {
    if (scanner.sees(questionMark)) return true;
    const { offset } = scanner;
    scanner.match(properties);
    if (readQuoted() === null && !scanner.sees(/[[{#]/y)) scanner.match(plainLine);
    const isKey = scanner.sees(colon);
    scanner.offset = offset;
    return isKey;
  }

  function nextColumn(): number {
    scanner.skipBlank();
    return column();
  }

  /** Counts from 1, and is 0 at the end. */
  function column(): number {
    if (scanner.isAtEnd()) return 0;
    if (scanner.offset > lineEnd) {
      lineStart = text.lastIndexOf('\n', scanner.offset);
      lineEnd = text.indexOf('\n', scanner.offset);
    }
    return scanner.offset - lineStart;
  }

  countWords(text, outline);
  do scanner.skipBlank();
  while (scanner.match(/%[^\n]*|---(?=\s)/y) !== '');
  readValue(outline.root, 0);
  return outline;
}

function countWords(text: string, outline: Outline): void {
  const word = /[^\s,[\]{}"'>]+|[^ \t]/g;
  for (let words = 1; word.test(text); words += 1) outline.check('yamlWords', words, word.lastIndex - 1);
}
