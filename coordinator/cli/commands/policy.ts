// `mortar policy [VOLUME]`: shows or changes the policy of a volume, or the default policy. `--set` changes single values, `--file`
// replaces the whole policy. The API validates them, so a misspelt limit is refused in all clients.

import { Option } from 'commander';
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { formatDuration } from '../../../shared/lib/duration.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import type { ClusterIntent } from '../../../shared/model/policy/cluster-intent.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import type { PolicyChange } from '../../../shared/model/policy/policy-change.ts';
import { settingsOf } from '../../../shared/model/policy/policy-settings.ts';
import type { PolicyView } from '../../api/views/volume-view.ts';
import type { Query } from '../client.ts';
import { confirmPolicy } from '../confirm-risks.ts';
import { everydayHelp } from '../everyday-help.ts';
import type { MortarCommand } from '../mortar-command.ts';
import type { Run } from '../run.ts';
import { renderTable } from '../table.ts';
import { warn } from '../terminal.ts';
import { tagsIn, warnOfUnknownTags } from '../unknown-tags.ts';

export function addPolicyCommand(program: MortarCommand): void {
  program
    .apiCommand('policy [volume]', 'Show or change the policy of a volume, or the default')
    .alias('policies')
    .addHelpText('after', everydayHelp.policy)
    .option('--set <key=value...>', 'Change settings, such as mode=auto holdSeconds=5m')
    .option('--explain', 'Explain each setting and its default')
    .option('--file <file>', 'Replace the whole policy: TOML, JSON or YAML ("-": stdin)')
    .addOption(new Option('--reset', 'Return the volume to the default policy').conflicts(['set', 'file']))
    .option('--yes', 'Do not ask before existing snapshots expire')
    .apiAction(async (run, volume: string | undefined, options: Options) => {
      const reasons = options.explain === true ? `\n${await explanations()}` : '';
      const { answer, before, after } =
        volume === undefined ? await workOnDefaults(run, options) : await workOnVolume(run, volume, options);
      const { width } = program.terminal;
      const isChange = options.set !== undefined || options.file !== undefined || options.reset;
      run.show(answer, (_, __, isWide) =>
        isChange && !isWide
          ? renderChanges(before, after, width) + reasons
          : renderPolicy(after, width, reasons),
      );
      showWarning(run, answer);
    });
}

interface Options {
  set?: string[];
  file?: string;
  explain?: boolean;
  reset?: true;
}

/** The response to a change can have a warning. */
interface Warned {
  readonly warning?: string;
}

type Shown = Pick<PolicyView, 'policy' | 'isDefault'>;

/** The last response of the API, and the policy before and after the command. */
interface Worked {
  readonly answer: (PolicyView | ClusterIntent) & Warned;
  readonly before: Shown;
  readonly after: Shown;
}

/** Call this after the table, which is longer than a screen. */
function showWarning({ terminal }: Run, { warning }: Warned): void {
  if (warning !== undefined) warn(terminal, warning);
}

async function workOnVolume(run: Run, volume: string, options: Options): Promise<Worked> {
  const path = `/v1/volumes/${encodeURIComponent(volume)}/policy` as const;
  const present = await run.client.get(path);
  if (options.reset) {
    const look = () => run.client.send('POST', '/v1/policy-preview', { volume, settings: {}, reset: true });
    const reset = await run.client.send('DELETE', path, {}, await confirmPolicy(run, look));
    return { answer: reset, before: present, after: reset };
  }
  const change = await wantedChange(present.policy, options);
  if (change === null) return { answer: present, before: present, after: present };
  const query = await confirmChange(run, volume, change);
  const changed = await run.client.send('PATCH', path, change, query);
  await warnOfUnknownTags(run, tagsIn(changed.policy), () => tagsIn(present.policy));
  return { answer: changed, before: present, after: changed };
}

async function workOnDefaults(run: Run, options: Options): Promise<Worked> {
  if (options.reset)
    throw new MortarError('bad-input', '--reset needs a volume: mortar policy VOLUME --reset');
  const path = '/v1/cluster';
  const present = await run.client.get(path);
  const defaults = await wantedChange(present.defaults, options);
  const before = { policy: present.defaults, isDefault: false };
  if (defaults === null) return { answer: present, before, after: before };
  const query = await confirmChange(run, null, defaults);
  const changed = await run.client.send('PATCH', path, { defaults }, query).catch((error) => {
    if (!(error instanceof MortarError)) throw error;
    // The user has typed `level.freePercent`, not `defaults.level.freePercent`.
    const message = error.message.replaceAll(/(^|; )defaults(\.|: )/g, '$1');
    throw new MortarError(error.code, message, { cause: error });
  });
  await warnOfUnknownTags(run, tagsIn(changed.defaults), () => tagsIn(present.defaults));
  return { answer: changed, before, after: { ...before, policy: changed.defaults } };
}

/** Returns the query with which `change` is saved. The schedule and the mode decide which snapshots expire, and a mode can need limits. */
async function confirmChange(run: Run, volume: string | null, change: PolicyChange): Promise<Query> {
  if (change.snapshots === undefined && change.mode === undefined) return {};
  const settings = settingsOf(change).filter(([key]) => /^(mode$|snapshots\.|limits\.)/.test(key));
  const body = { volume, settings: Object.fromEntries(settings) };
  return confirmPolicy(run, () => run.client.send('POST', '/v1/policy-preview', body));
}

/** Returns null if the options change nothing. */
async function wantedChange(present: Policy, { file, set }: Options): Promise<PolicyChange | null> {
  if (file !== undefined) return changeFromFile(file, present, set);
  return set === undefined ? null : changeOf(present, set);
}

/** Returns only the given settings, because other users may change the rest at the same time. */
async function changeOf(present: Policy, settings: readonly string[]): Promise<PolicyChange> {
  // Imported here, as the explanations are, because the schemas are the largest part of what this program would load.
  const { changeIn } = await import('../../../shared/model/policy/policy-change.ts');
  return changeIn(present, settings);
}

/**
 * Returns what turns the policy `present` of the coordinator into the one in `file` with the changes in `settings`. What others change while
 * the file is read stays.
 */
async function changeFromFile(
  file: string,
  present: Policy,
  settings: readonly string[] = [],
): Promise<PolicyChange> {
  const { readPolicyFile } = await import('../policy-file.ts');
  const { changedPolicy } = await import('../../../shared/model/policy/policy-change.ts');
  const { patchBetween } = await import('../../../shared/lib/merge-patch.ts');
  const wanted = changedPolicy(await readPolicyFile(file, present), await changeOf(present, settings));
  return patchBetween(present, wanted);
}

function renderPolicy({ policy, isDefault }: Shown, width: number | null, reasons: string): string {
  const rows = settingsOf(policy).map(([key, value]) => [key, value, inWords(key, value)]);
  const table = renderTable(
    [{ title: 'KEY' }, { title: 'VALUE', canShrink: true }, { title: 'WITH UNIT' }],
    rows,
    width,
  );
  return isDefault ? `${table}\nThis volume uses the default policy.\n${reasons}` : `${table}${reasons}`;
}

/** Returns a line for each setting that differs. */
function renderChanges(before: Shown, after: Shown, width: number | null): string {
  const [old, now] = [new Map(settingsOf(before.policy)), new Map(settingsOf(after.policy))];
  const shown = (key: string, value = 'none'): string => {
    const words = inWords(key, value);
    return words === '' ? value : `${value} (${words})`;
  };
  const rows = [...new Set([...now.keys(), ...old.keys()])]
    .map((key) => [key, shown(key, old.get(key)), shown(key, now.get(key))])
    .filter(([, was, is]) => was !== is);
  const columns = [
    { title: 'KEY' },
    { title: 'BEFORE', canShrink: true },
    { title: 'NOW', canShrink: true },
  ] as const;
  const table = rows.length === 0 ? 'No setting has changed.\n' : renderTable(columns, rows, width);
  if (before.isDefault === after.isDefault) return table;
  return after.isDefault
    ? `${table}\nThis volume follows the default policy again.\n`
    : `${table}\nThis volume now has its own policy, and no longer follows the default.\n`;
}

async function explanations(): Promise<string> {
  const { policyFields } = await import('../../../shared/model/policy/policy-fields.ts');
  return policyFields()
    .map(({ key, fallback, description }) => `${key} (default ${fallback})\n  ${description}.\n`)
    .join('');
}

/** Formats a number of bytes or seconds. */
function inWords(key: string, value: string): string {
  if (value === 'none' || value === '0') return '';
  if (key.endsWith('Bytes')) return formatBytes(Number(value));
  return key.endsWith('Seconds') ? formatDuration(Number(value) * 1000) : '';
}
