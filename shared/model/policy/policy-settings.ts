// Converts a policy to `key=value` pairs, PURE. Keys are paths with dots.
import { isRecord } from '../../lib/merge-patch.ts';

/** Returns `value` as rows of key and value, with nested keys joined by dots. Null and empty lists are "none". */
export function settingsOf(value: object): [key: string, value: string][] {
  return entriesOf(value).map(([key, one]) => [key, String(one)]);
}

/** Returns `mode: plan → auto` for each setting that differs. A group of settings that is "none" has no single values. */
export function changedSettings(before: object, after: object): string[] {
  const old = new Map(settingsOf(before));
  const now = new Map(settingsOf(after));
  return [...new Set([...old.keys(), ...now.keys()])]
    .map((key) => ({ key, was: old.get(key) ?? 'none', is: now.get(key) ?? 'none' }))
    .filter(({ was, is }) => was !== is)
    .map(({ key, was, is }) => `${key}: ${was} → ${is}`);
}

/** The same, but numbers and lists keep their type. */
export function entriesOf(value: object, prefix = ''): [key: string, value: unknown][] {
  return Object.entries(value).flatMap(([name, one]): [string, unknown][] =>
    isRecord(one) ? entriesOf(one, `${prefix}${name}.`) : [[`${prefix}${name}`, isNone(one) ? 'none' : one]],
  );
}

/** Whether a setting has the value "none". */
export function isNone(value: unknown): boolean {
  return value === null || (Array.isArray(value) && value.length === 0);
}
