// New mounts of a volume, or of one of its bricks, for the time of one step. This process has no network, so a unit holds each mount, and
// it is used through /proc, with the same care as a brick. The unit ends automatically if this process is killed.
import { randomUUID } from 'node:crypto';
import { MortarError, systemCodeOf } from '../../../shared/lib/errors.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import type { BrickCopy } from '../brick/entries/entry-attributes.ts';
import { gfidIn, readAttributes } from '../brick/entries/entry-attributes.ts';
import { inodeInMount } from '../brick/entries/entry-parts.ts';
import { withEntry } from '../brick/entries/open-entry.ts';
import { type MountEdges, mountArguments, mountScript, partLog, partMount } from './volume-graph.ts';
import { readOnlyHost } from './volume-script.ts';

export interface MountWork extends MountEdges {
  /** The directory that shows the translator `part`. Throws MortarError unless all its bricks respond. */
  rootOf(part: string): Promise<string>;
}

/** A call that hangs ends with the mount, before the order does. */
const lifeMs = 10 * minuteMs;
const limits = { timeoutMs: minuteMs, maxOutputBytes: 64 * 1024 };

/** A mount lists some others that it refuses to read. */
export const neededAttributes =
  '^(trusted\\.(gfid$|afr\\.|ec\\.size|glusterfs\\.(shard\\.|dht\\.linkto))|system\\.posix_acl_|user\\.)';

/** Each part is mounted when it is first needed. */
export async function withMounts<Edges extends MountEdges, T>(
  edges: Edges,
  use: (work: Edges & MountWork) => Promise<T>,
  options: readonly string[] = [],
): Promise<T> {
  const { graph, runCommand } = edges;
  const units: string[] = [];
  const roots = new Map<string, Promise<string>>();

  async function mount(part: string): Promise<string> {
    const unit = `mortar-mount-${randomUUID()}.service`;
    units.push(unit);
    // A file that was put on a brick is rarely on the subvolume that its name selects.
    const search = part === graph.distribute ? [`--xlator-option=${part}.lookup-optimize=off`] : [];
    const settings = [
      `Description=Mortar: mount of ${part} for a repair`,
      'Type=forking',
      'PrivateMounts=yes',
      `RuntimeMaxSec=${lifeMs / 1_000}`,
      'TimeoutStopSec=5',
      ...readOnlyHost,
    ];
    await runCommand({
      file: '/usr/bin/systemd-run',
      args: [
        ...['--quiet', '--collect', `--unit=${unit}`, ...settings.map((setting) => `--property=${setting}`)],
        ...[
          '/bin/sh',
          '-c',
          mountScript,
          'sh',
          ...mountArguments(graph, part, ['--no-root-squash', ...search, ...options]),
        ],
      ],
      ...limits,
    });
    const args = ['show', '--value', '--property=MainPID', unit];
    const pid = Number((await runCommand({ file: '/usr/bin/systemctl', args, ...limits })).stdout);
    if (pid > 0) return `/proc/${pid}/root${partMount}`;
    throw new MortarError(
      'command-failed',
      `cannot mount ${part}, or a brick does not respond; see ${partLog}`,
    );
  }

  function rootOf(part: string): Promise<string> {
    const root = roots.get(part) ?? mount(part);
    roots.set(part, root);
    return root;
  }

  try {
    return await use({ ...edges, rootOf: edges.rootOf ?? rootOf });
  } finally {
    if (units.length > 0)
      await runCommand({ file: '/usr/bin/systemctl', args: ['stop', '--no-block', ...units], ...limits });
  }
}

/** The option of a mount whose lookups create each missing name. With a quorum they skip one that most bricks have (afr_lookup_entry_heal). */
export function withoutQuorum(subvolume: string): string {
  return `--xlator-option=${subvolume}.quorum-type=none`;
}

/** As `withEntry`, in a part of the volume. Without a path, the entry is found by its gfid. */
export async function withMounted<T>(
  part: string,
  { path, gfid }: { readonly path: string | null; readonly gfid?: string | null },
  { rootOf, runCommand }: MountWork,
  use: (copy: BrickCopy) => T | Promise<T>,
): Promise<T | null> {
  let isOpen = false;
  try {
    return await withEntry(await rootOf(part), path ?? `.gfid/${gfid}`, async (entry) => {
      isOpen = true;
      return use({ ...entry, attributes: await readAttributes(entry, runCommand, neededAttributes) });
    });
  } catch (error) {
    // A brick gives this answer for an unknown gfid.
    if (!isOpen && systemCodeOf(error) === 'ESTALE') return null;
    throw error;
  }
}

/** A mount hides the attribute. */
export function hasGfid({ path, stats, attributes }: BrickCopy, gfid: string): boolean {
  if (path === `.gfid/${gfid}`) return true;
  const noted = gfidIn(attributes);
  return noted === null ? BigInt.asUintN(64, stats.ino) === inodeInMount(gfid) : noted === gfid;
}
