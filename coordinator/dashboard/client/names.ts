// The names of servers, volumes and plans, and where they are in a text.
import { createContext } from 'preact';
import type { NamesView } from '../../api/views/search-view.ts';

interface Part {
  readonly text: string;
  /** The screen that shows the object with this name. Null for plain text. */
  readonly screen: string | null;
}

/** Where each name leads. The same names are used for many texts. */
const screensOf = new WeakMap<NamesView, ReadonlyMap<string, string>>();

/** Splits `text` into plain text and names. Only whole words count: `gluster1` is not part of `gluster10`. */
export function splitByNames(text: string, names: NamesView): Part[] {
  let screens = screensOf.get(names);
  if (screens === undefined) {
    const entries = (['volumes', 'servers', 'plans'] as const).flatMap((screen) =>
      names[screen].map((name) => [name, screen] as const),
    );
    screens = new Map(entries);
    screensOf.set(names, screens);
  }
  const parts: Part[] = [];
  let rest = 0;
  for (const { 0: word, index } of text.matchAll(/[\w.-]*\w/g)) {
    const screen = screens.get(word);
    // A word in a path or after a slash is a directory.
    if (screen === undefined || text[index - 1] === '/') continue;
    if (index > rest) parts.push({ text: text.slice(rest, index), screen: null });
    parts.push({ text: word, screen });
    rest = index + word.length;
  }
  if (rest < text.length) parts.push({ text: text.slice(rest), screen: null });
  return parts;
}

export const noNames: NamesView = { servers: [], volumes: [], plans: [] };

/** The frame requests them once for all texts. */
export const NamesContext = createContext<NamesView>(noNames);
