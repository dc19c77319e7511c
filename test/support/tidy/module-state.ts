// Finds state that outlives a call of the core. The formatter starts only the statements of a module in the first column.
import type { SourceTree } from './source-tree.ts';

/** Variables, and constants that are changed or whose type invites it. */
export function findModuleState(tree: SourceTree): string[] {
  return findInCore(tree, (code) => [
    ...matches(code, /^(?:export )?(?:let|var|class) \S+/gm),
    ...matches(code, /^(?:export )?const \w+(?!\w|: Readonly)[^=\n]* = new \w+/gm),
    ...matches(code, /(?<=^(?:export )?const )\w+/gm).flatMap((name) => matches(code, changeOf(name))),
  ]);
}

function changeOf(name: string): RegExp {
  const part = String.raw`(?:\.\w+|\[[^\]]+\])`;
  const call = String.raw`${part}*\.(?:set|add|delete|clear|push|pop|shift|unshift|splice)\(`;
  const assignment = String.raw`${part}+(?: (?:[-+]|\?\?|\|\||&&)?= |\+\+|--)`;
  return new RegExp(String.raw`(?<![\w.])${name}(?:${call}|${assignment})`, 'g');
}

/** What a cache other than `memoize` is made of: weak references, private fields, or a function that a module calls for its closure. */
export function findOtherCaches(tree: SourceTree): string[] {
  return findInCore(tree, (code) => [
    ...matches(code, /\b(?:Weak(?:Map|Set|Ref)|keepLast|memoize\w+)\b|\.#\w+/g),
    ...matches(code, /^(?:export )?const \w+ = \(\(\) =>/gm),
  ]);
}

function findInCore({ texts }: SourceTree, find: (code: string) => string[]): string[] {
  return [...texts]
    .filter(([path]) => path.startsWith('coordinator/core/'))
    .flatMap(([path, text]) =>
      find(text.replace(/^\s*(?:\/\/|\/?\*).*$/gm, '')).map((found) => `${path}: ${found}`),
    );
}

function matches(code: string, pattern: RegExp): string[] {
  return code.match(pattern) ?? [];
}
