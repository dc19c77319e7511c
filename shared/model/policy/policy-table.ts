// Reads and writes a policy as a TOML table, PURE. It has the same settings and notation for sizes, durations and "none" as `mortar policy
// --set`. Keys can have dots or be in nested tables.
import { writeBytes } from '../../lib/bytes.ts';
import { MortarError } from '../../lib/errors.ts';
import { inputLimits } from '../../lib/input-limits.ts';
import { invalidPlaces } from '../../lib/invalid-places.ts';
import { type PlacedProblem, pathOf, pointerOf, valueAt } from '../../lib/json-pointer.ts';
import { isRecord } from '../../lib/merge-patch.ts';
import { readValue } from '../../lib/read-value.ts';
import { isSameJson } from '../../lib/same-json.ts';
import { isSize, schemaAt } from '../../lib/schema-shape.ts';
import { Compile } from '../compile.ts';
import { defaultPolicy, Policy } from './policy.ts';
import {
  changedPolicy,
  type PolicyChange,
  readSetting,
  withoutEmptiedParts,
  withSetting,
} from './policy-change.ts';
import { entriesOf, isNone } from './policy-settings.ts';

export interface PolicyReading {
  /** Equals `base` if there are problems. */
  readonly policy: Policy;
  /** Problems of single settings, each with its JSON pointer in the table. Conflicts between settings are reported by policyProblems. */
  readonly problems: readonly PlacedProblem[];
}

/**
 * Returns `base` with the settings of `table`. Missing settings keep their value. `known` is a policy of a newer program, which may have
 * more settings.
 */
export function readPolicyTable(base: Policy, table: unknown, known: object = base): PolicyReading {
  const problems: PlacedProblem[] = [];
  /** The pointer of each setting in the table, by its pointer in a policy. */
  const places = new Map<string, string>();
  let change: PolicyChange = {};
  for (const { path, value } of settingsIn(table)) {
    if (problems.length === inputLimits.problems) break;
    const key = path.join('.');
    places.set(pointerOf(key.split('.')), pointerOf(path));
    try {
      // A policy that was printed can be given back, even with a small size that a program has set.
      const isSame = value === valueAt(known, key.split('.'));
      change = withSetting(known, change, key, isSame ? value : meantBy(key, value));
    } catch (error) {
      if (!(error instanceof MortarError)) throw error;
      problems.push({ pointer: pointerOf(path), sentence: error.message });
    }
  }
  const policy = changedPolicy(base, withoutEmptiedParts(change));
  const invalid = invalidPlaces(Policy, Compile(Policy).Errors(policy), policy);
  for (const { pointer, detail } of invalid) {
    // Only the newer program knows the values of its settings.
    if (schemaAt(Policy, pathOf(pointer)) === undefined) continue;
    const sentence = `${pointer.slice(1).replaceAll('/', '.')} ${detail}`;
    problems.push({ pointer: places.get(pointer) ?? pointer, sentence });
  }
  return { policy: problems.length === 0 ? policy : base, problems };
}

/** Returns `policy` as a table for readPolicyTable. It includes every setting, because a missing one would keep its current value. */
export function writePolicyTable(policy: Policy): Record<string, unknown> {
  return Object.fromEntries(
    entriesOf(policy).map(([key, value]) => [
      key,
      typeof value === 'number' && isSize(schemaAt(Policy, key.split('.'))) ? writeBytes(value) : value,
    ]),
  );
}

/** Reads the table of a declared volume. With `others = "default"`, missing settings get their default instead of keeping their value. */
export function readDeclaredPolicy(present: Policy, table: Readonly<Record<string, unknown>>): PolicyReading {
  const { others, ...settings } = table;
  return others === 'default' ? readPolicyTable(defaultPolicy, settings) : readPolicyTable(present, table);
}

/** Returns a table of writePolicyTable without its default values. For readDeclaredPolicy, it means the same. */
export function shortenPolicyTable(table: Record<string, unknown>): Record<string, unknown> {
  if (!isSameJson(table, writePolicyTable(readPolicyTable(defaultPolicy, table).policy))) return table;
  const defaults = writePolicyTable(defaultPolicy);
  const own = Object.entries(table).filter(([key, value]) => !isSameJson(value, defaults[key]));
  return { ...Object.fromEntries(own), others: 'default' };
}

/** Returns the meaning of `value` for a setting. TOML has no null, so an empty list also means "none". */
function meantBy(key: string, value: unknown): unknown {
  if (isNone(value)) return readSetting(key, 'none');
  if (typeof value === 'string') return readSetting(key, value);
  const written = Array.isArray(value)
    ? value.map((each) => (isRecord(each) || Array.isArray(each) ? each : String(each)))
    : value;
  return readValue(schemaAt(Policy, key.split('.')), written, true);
}

/** Returns the values of a table with their paths. */
function settingsIn(
  value: unknown,
  path: readonly string[] = [],
): { path: readonly string[]; value: unknown }[] {
  return isRecord(value) && !(value instanceof Date)
    ? Object.entries(value).flatMap(([name, one]) => settingsIn(one, [...path, name]))
    : [{ path, value }];
}
