// Wraps text for a terminal, PURE. Continuation lines are indented, so the start of the next sentence is easy to find.
import widthOf from 'fast-string-width';
import { unbreakableParts } from '../../shared/lib/printed-commands.ts';

/** Looks like a space, but does not allow a line break. */
const unbreakable = '\u00a0';

/** Keeps `command` on one line, whatever its length, so it can be copied as a whole. */
export function unbroken(command: string): string {
  return command.replaceAll(' ', unbreakable);
}

/** Wraps `text` at spaces to lines of at most `width`, except within commands, so they can be copied. Null disables wrapping. */
export function fold(text: string, width: number | null): string {
  const lines =
    width === null
      ? [text]
      : text
          .replace(unbreakableParts, unbroken)
          .split('\n')
          .flatMap((line) => foldLine(line, width));
  return lines.join('\n').replaceAll(unbreakable, ' ');
}

function foldLine(line: string, width: number): string[] {
  if (widthOf(line) <= width) return [line];
  // Continuation lines of a list item align with its text, not with its bullet.
  const begin = /^ *(?:(?:[-*+~]|\d+\.) )?/.exec(line)?.[0] ?? '';
  const indent = ' '.repeat(Math.max(2, begin.length));
  const lines: string[] = [];
  let current = begin;
  let isEmpty = true;
  for (const word of line.slice(begin.length).split(' ')) {
    const longer = isEmpty ? current + word : `${current} ${word}`;
    if (isEmpty || widthOf(longer) <= width) current = longer;
    else {
      lines.push(current.trimEnd());
      current = indent + word;
    }
    isEmpty = false;
  }
  return [...lines, current];
}
