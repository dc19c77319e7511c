// The program that `readYaml` starts.
import { serialize } from 'node:v8';
import { MortarError } from '../../lib/errors.ts';
import { answerAsReader } from './ask-reader.ts';
import { parseYaml, type YamlContent } from './parse-yaml.ts';

/** The places stay serialised, because they are larger than the value and only needed for errors. */
export type YamlAnswer =
  (Omit<YamlContent, 'root'> & { readonly packedRoot: Uint8Array }) | { readonly problem: string };

await answerAsReader(({ text, isSecret }: { text: string; isSecret: boolean }): YamlAnswer => {
  try {
    const { root, ...content } = parseYaml(text, isSecret);
    return { ...content, packedRoot: serialize(root) };
  } catch (error) {
    if (!(error instanceof MortarError)) throw error;
    return { problem: error.message };
  }
});
