// Collects the facts for `mortar doctor` on the coordinator host: its unit, its responses and its files. It changes nothing and draws no
// conclusions.
import { X509Certificate } from 'node:crypto';
import { statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { type Sight, sightOf } from '../../../shared/lib/diagnosis.ts';
import { readInputText } from '../../../shared/runtime/input/read-input.ts';
import { runCommand } from '../../../shared/runtime/run-command.ts';
import { readUnitState, type UnitState } from '../../../shared/runtime/unit-state.ts';
import type { BackupView } from '../../api/routes/backups.ts';
import { readCoordinatorConfig } from '../../config.ts';
import { exchange } from '../exchange.ts';

export interface Facts {
  readonly now: number;
  readonly stateDirectory: string;
  readonly unit: Sight<UnitState>;
  /** Why the coordinator does not work, in sentences. Empty if it does. */
  readonly unreadiness: Sight<readonly string[]>;
  /** Start time of the newest backup, in ms since 1970. Null if there is none. */
  readonly backupAt: Sight<number | null>;
  /** Of the filesystem with the coordinator's state. */
  readonly freeBytes: Sight<number>;
  /** When the certificate of the API port expires, in ms since 1970. */
  readonly certificateEndsAt: Sight<number>;
  /** Whether a time service synchronises the clock of this host. */
  readonly isClockKept: Sight<boolean>;
}

const answerLimitMs = 5_000;

/** Collects the facts about the coordinator with the configuration at `path`. Throws MortarError('bad-config') if that is invalid. */
export async function lookAround(path: string): Promise<Facts> {
  const config = await readCoordinatorConfig(path);
  const { state_directory: stateDirectory, http } = config;
  const certificate = http.tls?.certificate ?? join(stateDirectory, 'tls/certificate.pem');
  const [unit, unreadiness, backupAt, freeBytes, certificateEndsAt, isClockKept] = await Promise.all([
    sightOf(() => readUnitState(runCommand, 'mortar-coordinator')),
    sightOf(async () => (await ask<{ reasons?: string[] }>(http.socket, '/readyz')).reasons ?? []),
    sightOf(
      async () => (await ask<{ items: BackupView[] }>(http.socket, '/v1/backups')).items[0]?.at ?? null,
    ),
    sightOf(async () => {
      const { bavail, bsize } = await statfs(stateDirectory);
      return bavail * bsize;
    }),
    sightOf(async () => {
      const pem = await readInputText(certificate);
      return Date.parse(new X509Certificate(pem).validTo);
    }),
    sightOf(isSynchronized),
  ]);
  const now = Date.now();
  return { now, stateDirectory, unit, unreadiness, backupAt, freeBytes, certificateEndsAt, isClockKept };
}

async function ask<T>(socket: string, path: string): Promise<T> {
  const { text } = await exchange(new URL(`unix:${socket}`), {
    method: 'GET',
    path,
    timeoutMs: answerLimitMs,
  });
  return JSON.parse(text) as T;
}

async function isSynchronized(): Promise<boolean> {
  const { stdout, stderr } = await runCommand({
    file: 'timedatectl',
    args: ['show', '--property=NTPSynchronized', '--value'],
    timeoutMs: answerLimitMs,
    maxOutputBytes: 4096,
  });
  const word = stdout.trim();
  if (word !== 'yes' && word !== 'no')
    throw new Error(`unexpected output of timedatectl: ${stderr.split('\n')[0]}`);
  return word === 'yes';
}
