// Collects the settings of one cloud as openstacksdk does. Each of these overrides those before it: the profile in clouds-public.yaml,
// clouds.yaml, secure.yaml, and the values of the region.
import { dirname, join } from 'node:path';
import { didYouMean } from '../../../shared/lib/did-you-mean.ts';
import { describeError, errorCodeOf, MortarError } from '../../../shared/lib/errors.ts';
import { isRecord, mergePatch } from '../../../shared/lib/merge-patch.ts';
import { readInputText } from '../../../shared/runtime/input/read-input.ts';
import { readYaml } from '../../../shared/runtime/input/read-yaml.ts';
import { currentPath } from '../../settings/adopted-files.ts';

type Table = Readonly<Record<string, unknown>>;

export interface CloudSettings {
  /** Returns the value of the first of `keys` that is set, in `auth` or beside it. */
  text(...keys: readonly string[]): string | null;
  /** The same for a value that may be a list. */
  list(...keys: readonly string[]): readonly string[];
  /** The same as `text`, but throws if none is set. */
  need(...keys: readonly string[]): string;
  /** `problem` begins with its key. */
  refuse(problem: string): MortarError;
  /** Returns a sentence for each thing that has had no effect so far, without values. */
  ignored(): readonly string[];
}

/** Throws MortarError('bad-config'). */
export async function readCloudSettings(path: string, name: string): Promise<CloudSettings> {
  const skipped: string[] = [];
  const files = [await parse(path, await readCloudText(path)), await readBeside(path, 'secure', skipped)];
  const clouds = files.map((file) => tableOf(file.clouds));
  if (!clouds.some((each) => isRecord(each[name]))) {
    const names = [...new Set(clouds.flatMap(Object.keys))];
    const others =
      names.length === 0 ? '; the file has no clouds in a table "clouds"' : didYouMean(name, names);
    throw new MortarError('bad-config', `${path}: no cloud is called ${name}${others}`);
  }
  const own = merged(...clouds.map((each) => each[name]));
  const profile = await readProfile(path, own.profile ?? own.cloud, skipped);
  const region = regionOf(own) ?? regionOf(profile);
  const cloud = merged(profile, own, region?.values, { region_name: region?.name });
  return settingsOf(cloud, `${path}: clouds.${name}`, skipped);
}

/** Returns the text of clouds.yaml or of a file that it names. Throws MortarError('bad-config'). */
export async function readCloudText(path: string): Promise<string> {
  try {
    return await readInputText(await currentPath(path));
  } catch (cause) {
    // Only the content is wrong: its encoding, or its size.
    if (['bad-input', 'too-large'].includes(errorCodeOf(cause)))
      throw new MortarError('bad-config', describeError(cause));
    const advice = 'the user mortar-coordinator must be able to read it';
    throw new MortarError('bad-config', `${path} cannot be read; ${advice}`, { cause });
  }
}

async function parse(path: string, text: string): Promise<Table> {
  // A password may look like a number.
  return tableOf((await readYaml(path, text, { isSecret: true })).typed);
}

/** An unreadable file is no error: it may hold the passwords of other users. */
async function readBeside(path: string, stem: string, skipped: string[]): Promise<Table> {
  for (const ending of ['yaml', 'yml', 'json']) {
    const other = join(dirname(path), `${stem}.${ending}`);
    const text = await readCloudText(other).catch(({ cause, message }: MortarError) => {
      if (errorCodeOf(cause) !== 'not-found') skipped.push(message);
      return null;
    });
    if (text !== null) return parse(other, text);
  }
  return {};
}

async function readProfile(path: string, name: unknown, skipped: string[]): Promise<Table> {
  if (typeof name !== 'string') return {};
  const profile = tableOf((await readBeside(path, 'clouds-public', skipped))['public-clouds'])[name];
  if (!isRecord(profile)) {
    const file = join(dirname(path), 'clouds-public.yaml');
    skipped.push(`the profile is not in ${file}, and Mortar has no built-in or remote profiles`);
  }
  return merged(profile);
}

/** Returns the `name` and `values` of the named region, else of the first one. openstacksdk would prefer the first to a named one. */
function regionOf({ region_name, regions }: Table): Table | undefined {
  const all = [regions ?? []].flat().map((each): Table => (isRecord(each) ? each : { name: each }));
  const name = textsOf(region_name)[0]?.split(',')[0];
  return name === undefined ? all[0] : (all.find((each) => each.name === name) ?? { name });
}

function merged(...layers: readonly unknown[]): Table {
  return tableOf(layers.reduce((all, layer) => mergePatch(all, withCurrentKeys(tableOf(layer))), {}));
}

/** If a table has a key in two spellings, the current one counts. */
function withCurrentKeys(table: Table): Table {
  const entries = Object.entries(table).map(([written, value]) => {
    const key = written
      .replaceAll('-', '_')
      .replace(/^tenant_/, 'project_')
      .replace(/^user_name$/, 'username')
      .replace(/^auth_token$/, 'token')
      .replace(/endpoint_type$/, 'interface');
    return [key, key === 'auth' ? withCurrentKeys(tableOf(value)) : table[key] || value];
  });
  return Object.fromEntries(entries);
}

function settingsOf(cloud: Table, place: string, skipped: readonly string[]): CloudSettings {
  const auth = tableOf(cloud.auth);
  const unused = new Set(Object.keys(auth));
  const settings: CloudSettings = {
    list(...keys) {
      for (const key of keys) unused.delete(key);
      const values = keys.flatMap((key) => [auth[key], cloud[key]]).map(textsOf);
      return values.find((texts) => texts.length > 0) ?? [];
    },
    text(...keys) {
      const wrong = keys.find((key) => (auth[key] ?? cloud[key]) instanceof Object);
      if (wrong !== undefined) throw settings.refuse(`${wrong} must be a text: put it in quotes`);
      return settings.list(...keys)[0] ?? null;
    },
    need(...keys) {
      const text = settings.text(...keys);
      if (text === null) throw settings.refuse([`auth needs ${keys.join(' or ')}`, ...skipped].join('; '));
      return text;
    },
    refuse: (problem) => new MortarError('bad-config', `${place}.${problem}`),
    ignored() {
      // In braces, the part of a password after a comma becomes a key without a value.
      const keys = [...unused].filter((key) => /^\w{1,40}$/.test(key) && auth[key] !== null).slice(0, 10);
      return keys.length === 0 ? skipped : [...skipped, `not used in auth: ${keys.join(', ')}`];
    },
  };
  return settings;
}

function textsOf(value: unknown): string[] {
  return [value].flat().filter((each): each is string => typeof each === 'string' && each !== '');
}

function tableOf(value: unknown): Table {
  return isRecord(value) ? value : {};
}
