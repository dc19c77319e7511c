// Reads the file of `mortar policy --file`: some settings in TOML, JSON or YAML, or the output of `mortar policy`. Values are written as for
// `--set`.
import { MortarError } from '../../shared/lib/errors.ts';
import { isRecord } from '../../shared/lib/merge-patch.ts';
import { defaultPolicy, Policy } from '../../shared/model/policy/policy.ts';
import { readPolicyTable } from '../../shared/model/policy/policy-table.ts';
import { configError, type ParsedFile } from '../../shared/runtime/config-file.ts';
import { readSettings } from '../../shared/runtime/input/parse-settings.ts';
import { withTypedTexts } from '../../shared/runtime/input/typed-texts.ts';

/** The fields in which the output of `mortar policy` has the policy. */
const outputFields = { policy: Policy, defaults: Policy };
const policyOrOutput = { anyOf: [Policy, { properties: outputFields }] };

const remedy = 'write settings, such as mode = "plan" or {"mode": "plan"}; {} means the defaults';

/**
 * Returns the whole policy in `file` ("-": stdin). Missing settings get their defaults. `known` is a policy of the coordinator, which may
 * have more settings than this program. Throws MortarError with the line of each mistake.
 */
export async function readPolicyFile(file: string, known: Policy): Promise<Policy> {
  const parsed = withTypedTexts(await readSettings(file, remedy), policyOrOutput);
  const { place, table } = tableIn(parsed);
  const { policy, problems } = readPolicyTable(defaultPolicy, table, known);
  if (problems.length === 0) return policy;
  const placed = problems.map(({ pointer, sentence }) => ({ pointer: place + pointer, sentence }));
  throw configError(parsed, placed);
}

/** Returns the policy and its JSON pointer in the file. The output of `mortar policy` has it in a field, and no setting beside it. */
function tableIn({ path, value }: ParsedFile): { place: string; table: Readonly<Record<string, unknown>> } {
  if (!isRecord(value)) throw new MortarError('bad-input', `${path}: the file has no settings; ${remedy}`);
  const hasSettings = Object.keys(value).some((key) =>
    Object.hasOwn(defaultPolicy, key.replace(/\..*/s, '')),
  );
  if (hasSettings) return { place: '', table: value };
  for (const field of Object.keys(outputFields)) {
    const table = value[field];
    if (isRecord(table)) return { place: `/${field}`, table };
  }
  return { place: '', table: value };
}
