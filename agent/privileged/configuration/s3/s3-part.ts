// The S3 gateway as a part of the configuration. This process only writes one file with the shares and their keys, which the service reads
// again after each change, and keeps the service running. On a server that is no gateway, the file is looked for once.
import {
  mostMissingExports,
  type PartFacts,
} from '../../../../shared/model/configuration/configuration-state.ts';
import type { S3Content } from '../../../../shared/model/configuration/s3-content.ts';
import { warnOfFailure } from '../../../../shared/runtime/failures.ts';
import { isThere, readTextOrNull, writeFileDurably } from '../../../../shared/runtime/files.ts';
import { createPeriodic } from '../../../../shared/runtime/periodic.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { type Part, type PartLook, refusedBy, type Wanted } from '../part.ts';
import {
  certificatePath,
  renderSettings,
  serviceOf,
  settingsDirectory,
  settingsPath,
} from './s3-settings.ts';

const unit = 'mortar-s3.service';
const installed = ['/usr/lib/python3/dist-packages/swift/__init__.py', '/usr/bin/openssl'];
const maxBytes = 1024 * 1024;
/** Limits the time until a failed service is started again. Each check costs one process. */
const checkEveryMs = 5_000;
/** Python needs some seconds to start on a busy server. */
const patientChecks = 6;

export type S3Edges = Pick<HostEdges, 'filesystem' | 'systemctl' | 'clock' | 'log'>;

export interface S3Part extends Part<'s3'> {
  /** Starts the service if it is not running; runs every few seconds. */
  check(): Promise<void>;
}

export function createS3Part({ filesystem, systemctl, clock, log }: S3Edges): S3Part {
  /** Whether no gateway is wanted, and nothing of one was found. */
  let isAbsent = false;
  /** The number of checks since the service was last running. */
  let failedChecks = 0;
  const periodic = createPeriodic({
    clock,
    periodMs: checkEveryMs,
    task: check,
    onError: warnOfFailure(log, 'cannot check the S3 gateway'),
  });

  async function check(): Promise<void> {
    const state = await systemctl.show(unit);
    failedChecks = state?.active === 'active' ? 0 : failedChecks + 1;
    if (failedChecks > 0) await systemctl.run('start', '--no-block', unit);
  }

  async function factsOf(content: S3Content | undefined): Promise<PartFacts<'s3'>> {
    if (content === undefined) return { missing: [], certificate: null };
    const missing = content.shares.flatMap(({ share, waits }) =>
      waits === null ? [] : [{ share, isWaiting: true, reason: waits }],
    );
    const pem =
      content.certificate === null
        ? await readTextOrNull(filesystem, certificatePath(content), maxBytes)
        : null;
    const [certificate = null] =
      /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----\n/.exec(pem ?? '') ?? [];
    return { missing: missing.slice(0, mostMissingExports), certificate };
  }

  async function whyNotInstalled(): Promise<string | null> {
    const found = await Promise.all(installed.map((path) => isThere(filesystem, path)));
    return found.every(Boolean)
      ? null
      : 'OpenStack Swift is not installed: apt install python3-swift openssl';
  }

  async function compare({ content }: Wanted<'s3'>): Promise<PartLook<'s3'>> {
    const facts = await factsOf(content);
    const refusal = content === undefined ? null : await whyNotInstalled();
    if (refusal !== null) return { kind: 'refused', sentence: refusal, facts };
    const found = await readTextOrNull(filesystem, settingsPath, maxBytes);
    // The file has secrets, so its lines are not compared.
    if (found !== (content === undefined ? null : renderSettings(content, found)))
      return { kind: 'differs', difference: [`${found === null ? '-' : '+'} ${settingsPath}`], facts };
    isAbsent = content === undefined;
    if (isAbsent) return { kind: 'as-wanted', facts };
    periodic.start();
    const certificate = content?.certificate ?? null;
    if (certificate !== null && !(await isThere(filesystem, certificate)))
      return { kind: 'refused', sentence: `there is no certificate ${certificate}`, facts };
    if (failedChecks < patientChecks) return { kind: 'as-wanted', facts };
    return { kind: 'refused', sentence: `${unit} does not run: see journalctl -u mortar-s3`, facts };
  }

  async function write({ content }: Wanted<'s3'>): Promise<string | null> {
    isAbsent = false;
    if (content === undefined) {
      await periodic.stop();
      const problem = await systemctl.run('stop', unit);
      if (problem === null) await filesystem.rm(settingsDirectory, { recursive: true, force: true });
      return problem;
    }
    const before = await readTextOrNull(filesystem, settingsPath, maxBytes);
    const after = renderSettings(content, before);
    await filesystem.mkdir(settingsDirectory, { recursive: true, mode: 0o750 });
    // The service may read it, because the directory has its group.
    await writeFileDurably(filesystem, settingsPath, after, { mode: 0o640 });
    failedChecks = 0;
    const isNew = before === null || serviceOf(before) !== serviceOf(after);
    // If it fails, the regular check tries again, and reports it.
    await systemctl.run(isNew ? 'restart' : 'start', unit);
    return null;
  }

  return {
    name: 'the S3 gateway',
    begin: async () => undefined,
    async look(wanted) {
      const facts = { missing: [], certificate: null };
      if (wanted.content === undefined && isAbsent) return { kind: 'as-wanted', facts };
      return compare(wanted).catch((error) => refusedBy(error, facts));
    },
    write,
    check,
    stop: () => periodic.stop(),
  };
}
