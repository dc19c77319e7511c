// All work on an uploaded declaration that needs no state: parsing, defaults and checks. Uploads and results are plain data, so that a reader
// can do it in another process.
import { type Static, Type } from 'typebox';
import { Value } from 'typebox/value';
import { MortarError } from '../../../shared/lib/errors.ts';
import { invalidPlaces } from '../../../shared/lib/invalid-places.ts';
import type { PlacedProblem } from '../../../shared/lib/json-pointer.ts';
import { readValue } from '../../../shared/lib/read-value.ts';
import { declarationProblems } from '../../../shared/model/declared/declaration-problems.ts';
import { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import { Strict } from '../../../shared/model/schema.ts';
import { howToBegin, readClusterFile } from '../../../shared/runtime/cluster-toml.ts';
import { ConfigError } from '../../../shared/runtime/config-file.ts';
import { keyAt } from '../../../shared/runtime/config-problems.ts';
import { parseSettings } from '../../../shared/runtime/input/parse-settings.ts';
import { type Described, describePlaces } from '../errors.ts';
import { jsonTextIn } from '../json-body.ts';
import { CloseVolume } from '../views/access-view.ts';

const Removable = Type.String({
  pattern: '^[a-z0-9][a-z0-9.-]*(:/[^\\s]+)?$',
  maxLength: 512,
  'x-kind': 'place',
});
/** Previously declared hosts that are missing now, and mounts as `machine:/place`. */
export const Removals = Type.Array(Removable, { maxItems: 4_000, default: [] });

export const DeclarationBody = Strict({
  cluster: DeclaredCluster,
  remove: Removals,
  /** The `hash` of a preview. The request is refused if its result would differ by now. */
  shown: Type.Optional(Type.String({ maxLength: 64, 'x-kind': 'hash' })),
  closeVolume: CloseVolume,
});

export type Upload =
  /** The JSON of a `DeclarationBody`. */
  | { readonly kind: 'body'; readonly bytes: Uint8Array }
  /** A cluster.toml, and problems whose lines are wanted. */
  | { readonly kind: 'file'; readonly text: string; readonly problems: readonly PlacedProblem[] };

export interface Examined {
  /** With all defaults, as JSON. */
  readonly body: string;
  readonly file: {
    readonly cluster: DeclaredCluster;
    readonly warning: string | null;
    readonly located: string[];
  };
}

export type Examination = { readonly value: Examined[Upload['kind']] } | { readonly problem: Described };

export async function examineUpload(upload: Upload): Promise<Examination> {
  try {
    if (upload.kind === 'body') return examineBody(upload.bytes);
    const parsed = await parseSettings('cluster.toml', upload.text, howToBegin, { mayBlock: true });
    const { cluster, warning, locate } = readClusterFile(parsed);
    return { value: { cluster, warning, located: upload.problems.map(locate) } };
  } catch (error) {
    if (!(error instanceof MortarError)) throw error;
    return { problem: describeMistake(error) };
  }
}

/** An invalid file is the caller's mistake, with a reason for each problem. */
export function describeMistake(error: MortarError): Described {
  if (!(error instanceof ConfigError)) return { code: error.code, detail: error.message };
  return { code: 'bad-input', detail: error.problems.join(' '), reasons: [...error.problems] };
}

/** Missing values get their defaults, as in cluster.toml. */
function examineBody(bytes: Uint8Array): Examination {
  const written = JSON.parse(jsonTextIn(bytes));
  const body = Value.Default(DeclarationBody, readValue(DeclarationBody, written));
  const errors = invalidPlaces(DeclarationBody, Value.Errors(DeclarationBody, body), body);
  if (errors.length > 0) return { problem: describePlaces(errors, 'body') };
  const problems = declarationProblems((body as Static<typeof DeclarationBody>).cluster);
  if (problems.length === 0) return { value: JSON.stringify(body) };
  const sentences = problems.map(({ pointer, sentence }) => `${keyAt(pointer)}: ${sentence}`);
  throw new MortarError('bad-input', sentences.slice(0, 20).join('; '));
}
