// Finds files that import each other, directly or through others. Types count too: neither file can be understood first.
import type { SourceTree } from './source-tree.ts';

/** One line for each import that closes a cycle: `a.ts → b.ts → a.ts`. */
export function findImportCycles({ sources }: SourceTree): string[] {
  const visited = new Set<string>();
  const visit = (path: string, trail: readonly string[]): string[] => {
    if (trail.includes(path)) return [[...trail.slice(trail.indexOf(path)), path].join(' → ')];
    if (visited.has(path)) return [];
    visited.add(path);
    return (sources.get(path)?.imports ?? []).flatMap(({ to }) => visit(to, [...trail, path]));
  };
  return [...sources.keys()].flatMap((path) => visit(path, []));
}
