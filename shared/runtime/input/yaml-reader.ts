// The program that `readYaml` starts: one request on standard input, one answer on standard output.
import { buffer } from 'node:stream/consumers';
import { deserialize, serialize } from 'node:v8';
import { MortarError } from '../../lib/errors.ts';
import { parseYaml, type YamlContent } from './parse-yaml.ts';

export interface YamlRequest {
  readonly text: string;
  readonly isSecret: boolean;
}

/** The places stay serialised, because they are larger than the value and only needed for errors. */
export type YamlAnswer =
  | (Omit<YamlContent, 'root'> & { readonly packedRoot: Uint8Array })
  | { readonly problem: string };

function answer({ text, isSecret }: YamlRequest): YamlAnswer {
  try {
    const { root, ...content } = parseYaml(text, isSecret);
    return { ...content, packedRoot: serialize(root) };
  } catch (error) {
    if (!(error instanceof MortarError)) throw error;
    return { problem: error.message };
  }
}

process.stdout.write(serialize(answer(deserialize(await buffer(process.stdin)))));
