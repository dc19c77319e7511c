// Parses JSON that a program wrote, PURE. For what people write, parse-json.ts names the mistake.

/** Returns the value in `text`; undefined if it is not JSON, which no schema accepts. */
export function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
