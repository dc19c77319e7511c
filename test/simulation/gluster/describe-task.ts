// The task `describe` on a simulated disk. Only its directories have attributes, and no entry has a gfid.
import { constants } from 'node:fs';
import { posix } from 'node:path';
import type { Described, EntryQuery } from '../../../agent/privileged/brick/describe-entries.ts';
import { describeError, MortarError, systemCodeOf } from '../../../shared/lib/errors.ts';
import { volumeIdAttribute } from './bricks.ts';
import type { DiskNode } from './disk.ts';
import { locate, type Machine } from './machine.ts';
import type { TaskHost } from './task-answer.ts';

export function describeEntries(query: EntryQuery, { daemon: { machine } }: TaskHost): (Described | null)[] {
  const { brick, volumeId, places } = query;
  const root = nodeAt(machine, brick);
  if (root?.kind !== 'directory') throw new MortarError('command-failed', `cannot open ${brick}`);
  if (volumeId !== undefined && root.xattrs.get(volumeIdAttribute) !== volumeId)
    throw new MortarError('command-failed', `${brick} is no brick of the volume`);
  return places.map((place) => {
    if (typeof place !== 'string') return null;
    const node = nodeAt(machine, posix.join(brick, place));
    return node && describe(place, node, query);
  });
}

function nodeAt(machine: Machine, path: string): DiskNode | null {
  try {
    return locate(machine, path).node;
  } catch (error) {
    if (systemCodeOf(error) !== 'EIO') return null;
    throw new MortarError('command-failed', `cannot read ${path}: ${describeError(error)}`);
  }
}

function describe(path: string, node: DiskNode, { attributes = [], mostNames }: EntryQuery): Described {
  const isDirectory = node.kind === 'directory';
  const wanted = [...(isDirectory ? node.xattrs : [])].filter(([name]) =>
    typeof attributes === 'string' ? new RegExp(attributes).test(name) : attributes.includes(name),
  );
  const names = isDirectory ? [...node.entries.keys(), ...node.data.keys()] : [];
  return {
    path,
    gfid: null,
    target: null,
    status: {
      mode: (isDirectory ? constants.S_IFDIR : constants.S_IFREG) | node.mode,
      ...{ uid: 0, gid: 0, links: 1, inode: node.ino, filesystem: 0, device: 0, size: 0, usedBytes: 0 },
      ...{ ctimeMs: node.modifiedAt, mtimeMs: node.modifiedAt },
    },
    attributes: Object.fromEntries(wanted.map(([name, value]) => [name, value.replaceAll('-', '')])),
    ...(mostNames !== undefined && { names: names.slice(0, mostNames) }),
  };
}
