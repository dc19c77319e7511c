// The program that `readYaml` starts: one request on standard input, one answer on standard output.
import { buffer } from 'node:stream/consumers';
import { deserialize, serialize } from 'node:v8';
import { Worker } from 'node:worker_threads';
import { MortarError } from '../../lib/errors.ts';
import { parseYaml, type YamlContent } from './parse-yaml.ts';

export interface YamlRequest {
  readonly text: string;
  readonly isSecret: boolean;
  /** The id of the process that waits for the answer and enforces the limit of time. */
  readonly parent: number;
}

/** The places stay serialised, because they are larger than the value and only needed for errors. */
export type YamlAnswer =
  (Omit<YamlContent, 'root'> & { readonly packedRoot: Uint8Array }) | { readonly problem: string };

function answer({ text, isSecret }: YamlRequest): YamlAnswer {
  try {
    const { root, ...content } = parseYaml(text, isSecret);
    return { ...content, packedRoot: serialize(root) };
  } catch (error) {
    if (!(error instanceof MortarError)) throw error;
    return { problem: error.message };
  }
}

/** The parser blocks the main thread, so another one has to watch. */
function endWith(parent: number): void {
  const look = `if (process.ppid !== ${parent}) process.kill(process.pid, 'SIGKILL')`;
  new Worker(`setInterval(() => { ${look} }, 100)`, { eval: true }).unref();
}

const request: YamlRequest = deserialize(await buffer(process.stdin));
endWith(request.parent);
process.stdout.write(serialize(answer(request)));
