// An operator at the coordinator's terminal: runs commands, applies a cluster.toml, and waits for findings.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { runMortar } from '../../../coordinator/cli/run-mortar.ts';
import type { MortarLab } from '../../mortar.ts';
import type { Server } from '../servers/server.ts';
import { followRemedy } from './follow-remedy.ts';

/** Returns the output of `mortar LINE`. Throws if it ends with an error. */
export async function typeMortar({ url }: MortarLab, line: string): Promise<string> {
  const { code, stdout, stderr } = await runMortar(line.split(' '), { url });
  if (code === 1) throw new MortarError('command-failed', `mortar ${line}: ${stdout}${stderr}`);
  return stdout;
}

export function hostTables(kind: 'servers' | 'clients', hosts: readonly Server[]): string {
  return hosts.map(({ name, address }) => `[[${kind}]]\nname = "${name}"\naddress = "${address}"\n`).join('');
}

export async function applyToml(mortar: MortarLab, text: string): Promise<void> {
  const path = join(mortar.directory, 'cluster.toml');
  await writeFile(path, text);
  await typeMortar(mortar, `apply -f ${path}`);
}

/** Resolves when the findings with `code` have exactly these subjects, which are sorted. */
export async function untilFindings(
  mortar: MortarLab,
  code: string,
  subjects: readonly string[],
): Promise<void> {
  await mortar.until(`${code} about [${subjects}]`, async () => {
    const { items }: { items: { subject: string }[] } = await mortar.get(`/v1/findings?code=${code}`);
    if (`${items.map(({ subject }) => subject).sort()}` === `${subjects}`) return true;
    throw new MortarError('conflict', await typeMortar(mortar, 'findings'));
  });
}

/** Waits for the findings, runs their printed commands, and waits for their end. */
export async function repairFindings(
  mortar: MortarLab,
  code: string,
  subjects: readonly string[],
): Promise<void> {
  await untilFindings(mortar, code, subjects);
  for (const subject of subjects) {
    const text = await typeMortar(mortar, `findings ${code} ${subject}`);
    await followRemedy(mortar, subject, text.split(/\n */));
  }
  await untilFindings(mortar, code, []);
}
