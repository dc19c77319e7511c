// Changes to single settings of a policy, PURE. Simultaneous changes to different settings therefore do not overwrite each other. They come
// as JSON or as `key=value`, where sizes and durations can have units.
import type { Static, TSchema } from 'typebox';
import { Value } from 'typebox/value';
import { nearest } from '../../lib/did-you-mean.ts';
import { MortarError } from '../../lib/errors.ts';
import { valueAt } from '../../lib/json-pointer.ts';
import { memoize } from '../../lib/memoize.ts';
import { isRecord, mergePatch } from '../../lib/merge-patch.ts';
import { readValue } from '../../lib/read-value.ts';
import { schemaAt, variantsOf } from '../../lib/schema-shape.ts';
import { weekdays } from '../../lib/weekdays.ts';
import { Partially } from '../schema.ts';
import { defaultPolicy, Policy } from './policy.ts';
import { entriesOf } from './policy-settings.ts';

/** Some settings of a policy. Null means "none". */
export const PolicyChange = Partially(Policy);
export type PolicyChange = Static<typeof PolicyChange>;

/** The initial values of an unset part when one of its settings is changed. */
const window = { days: [...weekdays], from: '00:00', to: '06:00' };
const parts = { forecast: defaultPolicy.forecast, window, balance: { window } };

/** Returns `before` with the valid `change` applied. */
export function changedPolicy(before: Policy, change: PolicyChange): Policy {
  return mergePatch(before, change, parts) as Policy;
}

/**
 * Converts `settings` (`a.b=1`) to a change of a policy like `known`, which may have settings that this program does not know. Throws
 * MortarError('bad-input') for invalid syntax or names. Values are checked by the schema.
 */
export function changeIn(known: object, settings: readonly string[]): PolicyChange {
  const whole = settings.reduce<PolicyChange>((change, setting) => {
    const [, key, text] = /^\s*([A-Za-z_]+(?:\.[A-Za-z_]+)*)\s*=(.*)$/s.exec(setting) ?? [];
    if (key === undefined || text === undefined) {
      throw new MortarError(
        'bad-input',
        `"${setting}" is not a valid setting; write for example level.freePercent=15`,
      );
    }
    return withSetting(known, change, key, readSetting(key, text));
  }, {});
  return withoutEmptiedParts(whole);
}

/** The settings without which their part means nothing. */
const essentials = ['days', 'from', 'to', 'leadTimeHours'];

/** Returns `change` with "none" for each window without days or times, and for a forecast without a lead time. */
export function withoutEmptiedParts(change: PolicyChange): PolicyChange {
  const settle = (value: unknown): unknown => {
    if (!isRecord(value)) return value;
    if (essentials.some((name) => value[name] === null)) return null;
    return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, settle(part)]));
  };
  return settle(change) as PolicyChange;
}

/** Returns `change` with one more setting of a policy like `known`. Throws MortarError('bad-input') if there is no such setting. */
export function withSetting(known: object, change: PolicyChange, key: string, value: unknown): PolicyChange {
  const names = key.split('.');
  const whole = withAllParts(known);
  const place = valueAt(whole, names);
  if (place === undefined)
    throw new MortarError('bad-input', `unknown setting "${key}"; ${settingsLike(whole, key)}`);
  if (isRecord(place) && !(value === null && mayBeNone(names))) {
    const only = mayBeNone(names) ? ', only "none"' : '';
    const settings = keysBelow(whole, key).join(', ');
    throw new MortarError(
      'bad-input',
      `${key} cannot be "${value ?? 'none'}"${only}; its settings are ${settings}`,
    );
  }
  return mergePatch(change, nested(names, value), parts) as PolicyChange;
}

/** Returns the settings of `policy` that may be meant by `key`, or all of them. */
function settingsLike(policy: object, key: string): string {
  const all = keysBelow(policy);
  const meant = nearest(key, [...all, ...Object.keys(policy)]);
  if (meant === null) return `valid settings: ${all.join(', ')}`;
  return `did you mean ${all.includes(meant) ? meant : keysBelow(policy, meant).join(', ')}?`;
}

/** Returns the settings in the part `key` of `policy`, or in the whole policy. */
function keysBelow(policy: object, key = ''): string[] {
  const keys = entriesOf(policy).map(([name]) => name);
  return key === '' ? keys : keys.filter((name) => name.startsWith(`${key}.`));
}

/** Whether a part of a policy can be "none". Only the coordinator knows it for parts that this version does not know. */
function mayBeNone(names: readonly string[]): boolean {
  const variants = variantsOf(schemaAt(Policy, names));
  return variants.length === 0 || variants.some(({ type }) => type === 'null');
}

/** A table asks this for each of its settings. */
const withAllParts = memoize((known: object) => begun(known, parts));

/** Returns `known` with the initial values of its unset parts. */
function begun(known: object, beginnings: object): object {
  const changed = Object.entries(known).map(([name, value]) => {
    const part = Object.entries(beginnings).find(([other]) => other === name)?.[1];
    if (part === undefined) return [name, value];
    return [name, isRecord(value) ? begun(value, part) : (value ?? part)];
  });
  return Object.fromEntries(changed);
}

function nested(names: readonly string[], value: unknown): unknown {
  return names.reduceRight((inner, name) => ({ [name]: inner }), value);
}

/** Parses `text` as the value of a setting. Settings that this version does not know are numbers or texts. */
export function readSetting(key: string, text: string): unknown {
  const typed = text.trim();
  if (['', 'none', 'null', '[]'].includes(typed.toLowerCase())) return noneOf(key);
  const schema = schemaAt(Policy, key.split('.'));
  if (schema !== undefined) return readValue(schema, text);
  return /^-?\d+(\.\d+)?$/.test(typed) ? Number(typed) : text;
}

/** Returns the value that means "none" for a setting: the word itself, an empty list, or null. */
function noneOf(key: string): unknown {
  const schema = schemaAt(Policy, key.split('.'));
  const fits = (value: unknown) => schema !== undefined && Value.Check(schema as TSchema, value);
  return ['none', []].find(fits) ?? null;
}
