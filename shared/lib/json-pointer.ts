// JSON pointers (RFC 6901) identify a place in a file or a message, for example in errors.

/** A problem of the value at `pointer`. */
export interface PlacedProblem {
  readonly pointer: string;
  readonly sentence: string;
}

/** Returns the problem as a list, which is empty if `sentence` is null. */
export function problemAt(pointer: string, sentence: string | null): PlacedProblem[] {
  return sentence === null ? [] : [{ pointer, sentence }];
}

export function pointerOf(path: readonly string[]): string {
  return path.map((part) => `/${part.replaceAll('~', '~0').replaceAll('/', '~1')}`).join('');
}

export function pathOf(pointer: string): string[] {
  return pointer
    .split('/')
    .slice(1)
    .map((part) => part.replaceAll('~1', '/').replaceAll('~0', '~'));
}

/** Returns the value at `path` in `value`, or undefined if there is none. */
export function valueAt(value: unknown, path: readonly string[]): unknown {
  return path.reduce<unknown>(
    (part, name) =>
      typeof part === 'object' && part !== null && Object.hasOwn(part, name)
        ? (part as Readonly<Record<string, unknown>>)[name]
        : undefined,
    value,
  );
}
