// Keeps the exports of the running NFS-Ganesha as they should be. The service does not retry an export whose volume was unavailable at its
// start, and forgets changes made by D-Bus when it restarts. Exports of others are never changed.
import {
  mostMissingExports,
  type NfsState,
} from '../../../../shared/model/configuration/configuration-state.ts';
import type { NfsExport } from '../../../../shared/model/configuration/nfs-content.ts';
import { pathOfShare } from '../../../../shared/model/share/share.ts';
import { delayBefore } from '../../host/decide-mending.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import type { ExportManager } from './export-manager.ts';
import { isOwnExport, pathOfExport, renderExport } from './ganesha-config.ts';

export const ganeshaUnit = 'nfs-ganesha.service';
/**
 * After a boot, the bricks of a volume need up to half a minute. Until then attempts follow each other closely, and are not reported. Each
 * failed one costs the service a megabyte, so later ones are rare.
 */
const closeAttempts = 6;
/** An export whose volume does not respond takes three seconds, and other parts of the configuration wait. The next check goes on. */
const longestMs = 10_000;

export interface ExportEdges extends Pick<HostEdges, 'systemctl' | 'clock'> {
  manager: ExportManager;
}

export interface ExportReconciler {
  /** Adds, updates and removes exports of the running service until they are as `wanted`. Starts the service if it is not running. */
  reconcile(wanted: readonly NfsExport[]): Promise<void>;
  /** Why an export that is not wanted is still open, as of the last `reconcile`; null if there is none. */
  stillOpen(): string | null;
  /** Forgets failed attempts, because the configuration has changed. */
  forget(): void;
  /** Returns the shares that are not exported, as of the last `reconcile`. */
  missing(): NfsState['missing'];
}

export function createExportReconciler({ manager, systemctl, clock }: ExportEdges): ExportReconciler {
  /** The exports that this run of the service has read since they were changed last. */
  let read = new Map<number, string>();
  let startedAt: string | null = null;
  /** By ID, and 0 for the service. `nextAt` is a time of `clock.elapsed`. */
  const failures = new Map<number, { count: number; nextAt: number; reason: string }>();
  let missing: NfsState['missing'] = [];
  let stillOpen: string | null = null;

  /** Attempts `change` unless it failed recently. */
  async function attempt(id: number, change: () => Promise<string | null>): Promise<boolean> {
    const before = failures.get(id);
    if (before !== undefined && clock.elapsed() < before.nextAt) return false;
    const reason = await change();
    if (reason === null) {
      failures.delete(id);
      return true;
    }
    const count = (before?.count ?? 0) + 1;
    const nextAt = clock.elapsed() + delayBefore(count - closeAttempts + 1);
    failures.set(id, { count, nextAt, reason });
    return false;
  }

  /** Removes the exports that are not `wanted`, and returns the others. */
  async function removeOthers(
    wanted: readonly NfsExport[],
    running: ReadonlyMap<number, string>,
  ): Promise<ReadonlyMap<number, string>> {
    const ids = new Map(wanted.map((one) => [one.id, pathOfExport(one)]));
    const paths = new Map(running);
    for (const [id, path] of running) {
      if (!isOwnExport(path) || ids.get(id) === path) continue;
      const problem = await manager.remove(id);
      if (problem === null) paths.delete(id);
      else stillOpen = `NFS-Ganesha still exports ${path}: ${problem}`;
    }
    return paths;
  }

  async function reconcileOne(one: NfsExport, path: string | undefined): Promise<void> {
    const text = renderExport(one);
    if (path !== undefined && path !== pathOfExport(one)) {
      await attempt(
        one.id,
        async () => `the ID ${one.id} is that of the export ${path}: give that one another ID`,
      );
      return;
    }
    if (path !== undefined && read.get(one.id) === text) return;
    if (path === undefined && one.waits !== null) return;
    const isDone = await attempt(one.id, async () => {
      const problem = await (path === undefined ? manager.add(one.id) : manager.update(one.id));
      return problem === null ? null : describeRefusal(one, problem);
    });
    if (isDone) read.set(one.id, text);
  }

  function listMissing(wanted: readonly NfsExport[]): NfsState['missing'] {
    const service = failures.get(0);
    return wanted
      .flatMap(({ id, share, waits }) => {
        const failure = service ?? failures.get(id);
        const reason = waits ?? ((failure?.count ?? 0) >= closeAttempts ? failure?.reason : undefined);
        return reason === undefined
          ? []
          : [{ share, isWaiting: waits !== null, reason: reason.slice(0, 512) }];
      })
      .slice(0, mostMissingExports);
  }

  return {
    async reconcile(wanted) {
      const running = await manager.list();
      stillOpen = null;
      if (running === null && wanted.length > 0) {
        await attempt(0, async () => {
          const problem = await systemctl.run('start', '--no-block', ganeshaUnit);
          return problem ?? `${ganeshaUnit} does not respond: see journalctl -u nfs-ganesha`;
        });
      } else if (running !== null) {
        failures.delete(0);
        if (running.startedAt !== startedAt) read = new Map();
        startedAt = running.startedAt;
        const paths = await removeOthers(wanted, running.paths);
        const until = clock.elapsed() + longestMs;
        // Existing exports come first, because their clients may have lost access.
        for (const one of wanted.toSorted((a, b) => Number(paths.has(b.id)) - Number(paths.has(a.id))))
          if (clock.elapsed() < until) await reconcileOne(one, paths.get(one.id));
      }
      for (const id of failures.keys())
        if (id !== 0 && !wanted.some((one) => one.id === id)) failures.delete(id);
      missing = listMissing(wanted);
    },
    forget: () => failures.clear(),
    missing: () => missing,
    stillOpen: () => stillOpen,
  };
}

/** The service only says which kind of value is wrong. */
function describeRefusal({ share, volume, directory }: NfsExport, problem: string): string {
  const said = /\(([^)]+)\)/.exec(problem)?.[1] ?? problem.split('\n', 1)[0];
  return `NFS-Ganesha cannot export ${share} (${said}): check that ${volume} is available and has the directory ${directory ?? pathOfShare({ name: share })}, and that no other export is called /${share}`;
}
