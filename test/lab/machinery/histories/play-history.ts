// Plays a history on a pool: runs its commands, calls the oracle after each step, and lets Mortar make a change at the end.
import { setTimeout as sleep } from 'node:timers/promises';
import { describeError } from '../../../../shared/lib/errors.ts';
import { createRandom } from '../../../simulation/random.ts';
import { changeByMortar, drawChange } from './change-by-mortar.ts';
import { mountVolume, teachNames } from './client.ts';
import type { Cluster, Command } from './cluster-model.ts';
import { settle } from './look-at-cluster.ts';
import { namePeers, type Pool } from './pool.ts';
import { describeSite, type Site } from './site.ts';
import { writeHistory } from './write-history.ts';

export interface Played {
  readonly seed: number;
  readonly site: Site;
  /** All commands and problems in order, in the form of a shell session. */
  readonly lines: readonly string[];
  /** Errors of Mortar or of the history itself; empty if there were none. */
  readonly faults: readonly string[];
}

/** Gluster refuses a command while another one runs, or until a restarted glusterd has started its volumes, so it is repeated. */
const busy =
  /Another transaction|Locking failed|Unlocking failed|in progress|not connected|is (probably )?down|Found stopped brick|needs to be started/i;
const busyMs = 30_000;
const commandMs = 90_000;

/** `onLine` is called with each line as soon as it is known. */
export async function playHistory(
  pool: Pool,
  seed: number,
  count: number,
  onLine: (line: string) => void,
): Promise<Played> {
  const { mortar, client, site } = pool;
  const lines: string[] = [];
  const faults: string[] = [];
  const tell = (line: string) => {
    lines.push(line);
    onLine(line);
  };
  const blame = (found: readonly string[]) => {
    faults.push(...found);
    for (const fault of found) tell(`# WRONG: ${fault}`);
  };
  // A persistent problem is reported once, so that it does not hide others.
  const differ = async (cluster: Cluster) =>
    blame(await settle(pool, cluster, faults, (difference) => onLine(`  waiting: ${difference}`)));

  const steps = writeHistory(seed, { steps: count, site, subnet: mortar.lab.subnet });
  let cluster: Cluster | null = null;
  try {
    for (const { kind, commands, after } of steps) {
      tell(`# ${kind}`);
      if (cluster === null) {
        await teachNames(client, after);
        await namePeers(pool, after);
      }
      for (const command of commands) {
        tell(`gluster${command.on}# ${command.line}`);
        await type(pool, command);
      }
      for (const { name } of after.volumes.slice(cluster?.volumes.length ?? 0)) {
        await mountVolume(client, after, name);
      }
      cluster = after;
      await differ(after);
    }
    if (cluster === null) return { seed, site, lines, faults };
    const change = drawChange(cluster, createRandom(`change ${seed}`));
    tell(`# Mortar is asked for: ${JSON.stringify(change.wanted)} of ${change.volume.name}`);
    const changed = await changeByMortar(mortar, client, cluster, change);
    tell(`# ${changed.outcome}`);
    blame(changed.faults);
    await differ(changed.after);
  } catch (error) {
    blame([`this history cannot be played: ${describeError(error)}`]);
  }
  return { seed, site, lines, faults };
}

async function type({ mortar }: Pool, { on, line }: Command): Promise<void> {
  const deadline = performance.now() + busyMs;
  // A refused command may have marked the directories of its new bricks.
  const again = /volume (create|add-brick) /.test(line) ? line.replace(/( force)?$/, ' force') : line;
  for (let typed = line; ; typed = again) {
    const { code, stdout, stderr } = await mortar.lab
      .server(on)
      .run(['sh', '-c', typed], { timeoutMs: commandMs });
    if (code === 0) return;
    const said = `${stderr}${stdout}`.trim();
    if (!busy.test(said) || performance.now() > deadline) throw new Error(said);
    await sleep(500);
  }
}

/** Formats a failed history for developers. */
export function describePlayed({ seed, site, lines, faults }: Played): string {
  return [
    `seed ${seed} (${describeSite(site)}) fails:`,
    ...faults.map((fault) => `  ${fault}`),
    '  what was typed:',
    ...lines.map((line) => `    ${line}`),
    `  to play it again: node test/lab/machinery/histories/main.ts --seeds 1 --from ${seed} --distribution ${site.distribution}`,
  ].join('\n');
}
