// The NFS exports as a part of the configuration. The reconciler compares and writes the files. In addition, the running services are checked
// every few seconds. On a server that is no gateway, the files are looked for once, and nothing else is done.
import type { NfsContent } from '../../../../shared/model/configuration/nfs-content.ts';
import { warnOfFailure } from '../../../../shared/runtime/failures.ts';
import { createPeriodic } from '../../../../shared/runtime/periodic.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { createTurns } from '../../host/turns.ts';
import { type Part, type PartLook, refusedBy, type Wanted } from '../part.ts';
import { createAddressReconciler } from './address-reconciler.ts';
import { createExportManager } from './export-manager.ts';
import { createExportReconciler } from './export-reconciler.ts';
import { type OwnAddress, parseAddresses, renderKeepalived } from './keepalived-config.ts';
import { createLayoutReconciler } from './layout-reconciler.ts';
import {
  describeFiles,
  type NfsFiles,
  readGaneshaVersion,
  readNfsFiles,
  wantedGanesha,
  whyNoGanesha,
  whyNoKeepalived,
} from './nfs-files.ts';
import { writeNfs } from './write-nfs.ts';

/** Limits the time until a missing export is restored. Each check costs one process. */
const checkEveryMs = 5_000;
/** The reconciler's write, and a check. */
const maxWaiting = 4;

export type NfsEdges = Pick<HostEdges, 'filesystem' | 'runCommand' | 'systemctl' | 'clock' | 'log'>;

export interface NfsPart extends Part<'nfs'> {
  /** Compares the exports of the running service with the files once; runs every few seconds. */
  check(): Promise<void>;
}

export function createNfsPart(edges: NfsEdges): NfsPart {
  const { filesystem, runCommand, systemctl, clock, log } = edges;
  const manager = createExportManager(runCommand);
  const exportReconciler = createExportReconciler({ manager, systemctl, clock });
  const layouts = createLayoutReconciler(edges);
  const address = createAddressReconciler(systemctl);
  const turns = createTurns(maxWaiting);
  /** Whether no gateway is wanted, and nothing of one was found. */
  let isAbsent = false;
  /** What the files were written for; undefined if there are none. */
  let written: NfsContent | undefined;
  let addresses: readonly OwnAddress[] = [];
  const periodic = createPeriodic({
    clock,
    periodMs: checkEveryMs,
    task: check,
    onError: warnOfFailure(log, 'cannot check the NFS exports'),
  });

  /** Skipped if too many calls are waiting; the next one follows soon. */
  async function check(): Promise<void> {
    await turns.take(async () => {
      if (written === undefined) return;
      await exportReconciler.reconcile(written.exports);
      if (written.floating !== null) await address.reconcile();
      await layouts.reconcile(written.exports);
    });
  }

  /** The files that `content` wants, and why this gateway cannot have the address, whose file then stays as it is. */
  async function want(content: NfsContent | undefined, found: NfsFiles) {
    const files = wantedGanesha(content, found);
    if (!content?.floating) return { files: { ...files, keepalived: null }, problem: null };
    const problem = await whyNoKeepalived(found, filesystem);
    if (problem !== null) return { files: { ...files, keepalived: found.keepalived }, problem };
    if (addresses.length === 0) addresses = await readAddresses();
    const keepalived = renderKeepalived(content.floating, addresses);
    if ('text' in keepalived) return { files: { ...files, keepalived: keepalived.text }, problem: null };
    addresses = [];
    return { files: { ...files, keepalived: found.keepalived }, problem: keepalived.problem };
  }

  async function compare({ content }: Wanted<'nfs'>): Promise<PartLook<'nfs'>> {
    const found = await readNfsFiles(filesystem);
    const refusal = content === undefined ? null : await whyNoGanesha(found, filesystem);
    if (refusal !== null) return { kind: 'refused', sentence: refusal, facts: { missing: [] } };
    const { files, problem } = await want(content, found);
    const missing = exportReconciler.missing();
    const version = content === undefined ? null : await readGaneshaVersion(filesystem);
    const facts = { missing, ...(version !== null && { version }) };
    const difference = describeFiles(files, found);
    if (difference.length > 0) return { kind: 'differs', difference, facts };
    isAbsent = content === undefined;
    written = content && problem !== null ? { ...content, floating: null } : content;
    if (written !== undefined) periodic.start();
    const failed = missing.filter(({ isWaiting }) => !isWaiting).map(({ reason }) => reason);
    const others = [problem, written?.floating ? address.problem() : null, exportReconciler.stillOpen()];
    failed.push(...others.filter((each) => each !== null));
    if (failed.length === 0) return { kind: 'as-wanted', facts };
    return { kind: 'refused', sentence: [...new Set(failed)].join('; '), facts };
  }

  async function readAddresses(): Promise<OwnAddress[]> {
    const limits = { timeoutMs: 5_000, maxOutputBytes: 1024 * 1024 };
    const { code, stdout } = await runCommand({ file: 'ip', args: ['-json', 'address'], ...limits });
    return code === 0 ? parseAddresses(stdout) : [];
  }

  async function write({ content }: Wanted<'nfs'>): Promise<string | null> {
    const found = await readNfsFiles(filesystem);
    const { files } = await want(content, found);
    isAbsent = false;
    written = undefined;
    const reconcileExports = async () => {
      exportReconciler.forget();
      await exportReconciler.reconcile(content?.exports ?? []);
      return exportReconciler.stillOpen();
    };
    return writeNfs(files, found, reconcileExports, { filesystem, systemctl, manager, address });
  }

  return {
    name: 'NFS exports',
    begin: async () => undefined,
    async look(wanted) {
      if (wanted.content === undefined && isAbsent) return { kind: 'as-wanted', facts: { missing: [] } };
      return compare(wanted).catch((error) => refusedBy(error, { missing: [] }));
    },
    write: async (wanted) =>
      turns.take(() => write(wanted)) ?? 'another change of the NFS exports is in progress',
    check,
    async stop() {
      await periodic.stop();
      await turns.idle();
    },
  };
}
