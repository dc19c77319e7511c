// Follows the remedy of a finding as an operator at a terminal would: reads the text of `mortar health` and runs the command at its end.

import { MortarError } from '../../../../shared/lib/errors.ts';
import { runMortar } from '../../../coordinator/cli/run-mortar.ts';
import type { MortarLab } from '../../mortar.ts';
import { mustHaveSucceeded } from '../host/run-command.ts';

/** The output of `mortar health`. */
export interface Health {
  /** The summary line of the cluster. */
  readonly firstLine: string;
  /** By `CODE SUBJECT` of each cause: its sentence, its remedy and its consequences. */
  readonly findings: ReadonlyMap<string, readonly string[]>;
}

export async function readHealth({ url }: Pick<MortarLab, 'url'>): Promise<Health> {
  const { stdout } = await runMortar(['health'], { url });
  const [firstLine = '', ...blocks] = stdout.trimEnd().split(/\n\n/);
  // The sentence of the worst finding is only in the first line, unless the cluster is healthy.
  const worst = firstLine.replace(/^\w+ +/, '').replace(/ \(other findings: \d+\)$/, '');
  const missing = firstLine.startsWith('OK ') ? [] : [worst];
  const findings = blocks.map((block, index) => {
    const [head = '', ...lines] = block.split('\n').map((line) => line.trim());
    return [head.replace(/^\w+ /, ''), index === 0 ? [...missing, ...lines] : lines] as const;
  });
  return { firstLine, findings: new Map(findings) };
}

/** Whether a line contains a command to run, and where to run it. */
export function isCommand(line: string): boolean {
  return /^(Run|On [^:]+): /.test(line);
}

/** Runs the command in the `lines` of a finding, on the servers that it names. */
export async function followRemedy(
  mortar: MortarLab,
  subject: string,
  lines: readonly string[],
): Promise<void> {
  const [, where, command] = lines.map((line) => /^(Run|On [^:]+): (.+)$/.exec(line)).find(Boolean) ?? [];
  if (where === undefined || command === undefined) {
    throw new MortarError('bad-input', `there is nothing to type in: ${lines.join('\n')}`);
  }
  if (command.startsWith('mortar ')) return await followCommand(mortar, subject, command);
  const named = namesIn(where);
  const servers = mortar.lab.servers.filter(({ name }) => named.includes(name));
  // The command may run on any server.
  if (servers.length === 0) servers.push(mortar.lab.server(1));
  // `server.sh` would repeat a refused `gluster` command, and a remedy must work when it is typed once.
  for (const server of servers)
    mustHaveSucceeded([`${server.name}:`, command], await server.run(['sh', '-euc', command]));
}

function namesIn(text: string): string[] {
  return text.match(/gluster\d+/g) ?? [];
}

/**
 * Runs a command, and any command that its output asks for next, here or on the server of the finding. Repeats a command that cannot
 * succeed yet because a server has not reported.
 */
export async function followCommand(mortar: MortarLab, subject: string, command: string): Promise<void> {
  const stdout = await mortar.until(
    command,
    async () => {
      const { code, stdout, stderr } = await runMortar(command.split(' ').slice(1), { url: mortar.url });
      if (code !== 0) throw new MortarError('command-failed', `${command}: ${stdout}${stderr}`);
      return stdout;
    },
    30_000,
  );
  const next = /^ {2}(mortar plan approve .+)$/m.exec(stdout)?.[1];
  if (next !== undefined) await followCommand(mortar, subject, next);
  // Like a pasted command, a repair has had its effect when this returns.
  const repair = /^mortar plan approve (repair-\S+)/.exec(command)?.[1];
  if (repair !== undefined) await runMortar(['wait', repair], { url: mortar.url });
  const line = /^mortar-agent .+$/m.exec(stdout)?.[0];
  if (line !== undefined) await mortar.lab.servers.find(({ name }) => name === subject)?.sh(line);
}
