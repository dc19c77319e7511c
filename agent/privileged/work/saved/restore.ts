// Restores a saved copy through a mount. The entry gets its name only when it is complete and checked, so this may be killed at any line.
import type { BigIntStats } from 'node:fs';
import { link, lstat, open, readlink, rename, symlink, unlink } from 'node:fs/promises';
import { join } from 'node:path';
import { counted } from '../../../../shared/lib/counted.ts';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { nameBeside } from '../../../../shared/model/plan/saved-names.ts';
import { workDirectoryOf } from '../../../../shared/model/plan/saved-steps.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { unlessMissing } from '../../../../shared/runtime/files.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';
import { gfidIn } from '../../brick/attributes.ts';
import {
  type OpenEntry,
  placeOf,
  withEntry,
  withExisting,
  withPlace,
} from '../../brick/entries/open-entry.ts';
import { saveAttributes } from '../../brick/entries/save-copy.ts';
import { inodeInMount } from '../../brick/handles.ts';
import { type Assembly, assemble, type ShardList, shown, top } from './assemble.ts';
import { asClientsSee, type Member, type Metadata, readArchive } from './read-archive.ts';
import { metadataIn, type Note, parseNote } from './read-note.ts';
import { openPlain, type Places, removeAll, stagedName, withWorkDirectory } from './work-directory.ts';
import {
  attributesOf,
  expectEntries,
  hasMetadata,
  removeAttributes,
  setMetadata,
  withFile,
  writeEntries,
} from './write-entries.ts';

type RestoreSaved = StepOf<'restore-saved'>;

interface Part {
  readonly name: string;
  readonly note: Note;
  read(archive: string): Promise<Member[]>;
}

/** A symbolic link with the inode of the finished entry. By it, a repeated step recognises its own work. */
const finished = 'finished';
const mostReplaced = 100;

/** Returns a message about the result. Throws if the volume has nothing new outside of the hidden directory. */
export function restore(step: RestoreSaved, places: Places): Promise<string> {
  const { destination, contentOf } = step;
  return withWorkDirectory(step, places, async (work) => {
    await withEntry(places.mount, destination, async (entry) => {
      if (entry.stats.isSymbolicLink() && (await readlink(placeOf(entry))) === placeholderOf(step))
        await unlink(placeOf(entry));
    });
    const present = await withEntry(places.mount, destination, async ({ stats }) => `${stats.ino}`);
    if (present !== null && present === (await unlessMissing(readlink(join(work, finished)))))
      return `restored /${destination}`;
    if (present !== null && !step.isReplacing) throw taken(destination);
    await withPlace(places.mount, destination, async () => {}).catch((cause: unknown) => {
      throw new MortarError(
        'conflict',
        `/${destination} has no directory; create it, or choose a place with --to`,
        { cause },
      );
    });
    const parts = await readNotes(step, places, work);
    if (contentOf === null) return build(step, places, work, await readParts(parts));
    const noted = metadataIn(parts[0]?.note ?? { path: '' });
    const [saved, gfid] = [asClientsSee(noted), gfidIn(noted.attributes)];
    return withExisting(places.mount, contentOf, (entry) => {
      if (gfid !== null && BigInt.asUintN(64, entry.stats.ino) !== inodeInMount(gfid))
        throw new MortarError('conflict', `/${contentOf} is no longer the entry whose attributes were saved`);
      if (contentOf === destination) return overwriteMetadata(entry, saved, step.volume, places);
      return build(step, places, work, {
        entries: [withMetadata(entry, saved)],
        onlyLinked: [],
        incomplete: [],
      });
    });
  });
}

async function readNotes(step: RestoreSaved, { savedRoot }: Places, work: string): Promise<Part[]> {
  const parts: Part[] = [];
  for (const { server, name } of step.parts) {
    const source = (file: string) => () =>
      openPlain(
        server === step.server ? join(savedRoot, step.volume, file) : join(work, stagedName(server, file)),
      );
    const note = parseNote(await withFile(source(`${name}.json`)(), (file) => file.readFile('utf8')));
    if (note === null) throw new MortarError('bad-input', `${name}.json on ${server} is damaged`);
    parts.push({
      name,
      note,
      read: (file) => Array.fromAsync(readArchive(source(file), `${file} on ${server}`)),
    });
  }
  return parts;
}

async function readParts(parts: readonly Part[]): Promise<Assembly> {
  const archives: Member[][] = [];
  const lists: ShardList[] = [];
  for (const { name, note, read } of parts) {
    if (note.shards === undefined) archives.push(await read(`${name}.tar`));
    else {
      const shards: ShardList['shards'][number][] = [];
      for (const { index, archive } of note.shards.archives)
        shards.push(...(await read(archive)).map((member) => ({ index, member })));
      lists.push({ subvolume: 0, subvolumes: 1, ...note.group, gfid: note.shards.gfid, shards });
    }
  }
  return assemble(archives, lists);
}

async function build(step: RestoreSaved, places: Places, work: string, assembly: Assembly): Promise<string> {
  const { entries, incomplete, onlyLinked } = assembly;
  if (incomplete.length > 0 && !step.isPartial)
    throw new MortarError(
      'conflict',
      `only a part was saved of ${some(incomplete)}; to restore that part, add --partial`,
    );
  const leftovers = [top, 'node', finished].map((name) => join(work, name));
  await removeAll(...leftovers);
  await writeEntries(work, entries);
  await withExisting(places.freshMount, workDirectoryOf(step.copy), ({ pinned }) =>
    expectEntries(pinned, entries),
  );
  const stats = await lstat(join(work, top), { bigint: true });
  await symlink(`${stats.ino}`, join(work, finished));
  const replaced = await putInPlace(join(work, top), stats, step, places.mount);
  if (!(await withEntry(places.freshMount, step.destination, async (found) => found.stats.ino === stats.ino)))
    throw new MortarError(
      'conflict',
      `/${step.destination} was restored, but a fresh mount does not show it`,
    );
  return [
    `restored /${step.destination}${entries.length > 1 ? ` with ${counted(entries.length - 1, 'entry', 'entries')}` : ''}`,
    ...(replaced === null ? [] : [`the former one is now /${replaced}`]),
    ...(incomplete.length === 0 ? [] : [`only a part was saved of ${some(incomplete)}`]),
    ...(onlyLinked.length === 0
      ? []
      : [`left out ${some(onlyLinked)}, whose content was on another subvolume`]),
  ].join('; ');
}

/** Returns the new name of the entry that was there. */
async function putInPlace(
  from: string,
  stats: BigIntStats,
  step: RestoreSaved,
  mount: string,
): Promise<string | null> {
  const { destination } = step;
  return withPlace(mount, destination, async (place) => {
    // GlusterFS has no rename that refuses to overwrite. But a link does, and a directory can only replace an empty one.
    async function put(): Promise<void> {
      if (stats.isFile()) return link(from, place);
      if (stats.isDirectory()) return rename(from, place);
      // A sharded volume only links files, so the others replace a placeholder, whose creation refuses as well.
      await symlink(placeholderOf(step), place);
      await rename(from, place).catch(async (error: unknown) => {
        if ((await readlink(place)) === placeholderOf(step)) await unlink(place);
        throw error;
      });
    }
    let aside: string | null = null;
    if ((await unlessMissing(lstat(place))) === null) await put();
    else if (!step.isReplacing) throw taken(destination);
    else {
      aside = await freeName(step, mount);
      await withPlace(mount, aside, async (other) => {
        await rename(place, other);
        await put().catch(async (error: unknown) => {
          if ((await unlessMissing(lstat(place))) === null) await rename(other, place);
          throw error;
        });
      });
    }
    if (stats.isFile()) await unlink(from);
    return aside;
  });
}

/** The target of the symbolic link that holds a name. By it, a repeated step recognises that link. */
function placeholderOf({ copy }: RestoreSaved): string {
  return `being restored in ${workDirectoryOf(copy)}`;
}

async function freeName({ destination, copy }: RestoreSaved, mount: string): Promise<string> {
  for (let count = 1; count <= mostReplaced; count += 1) {
    const name = nameBeside(destination, `.replaced-${copy}${count === 1 ? '' : `-${count}`}`);
    if ((await withEntry(mount, name, async () => true)) === null) return name;
  }
  throw new MortarError(
    'conflict',
    `/${destination} was replaced ${mostReplaced} times; delete the former ones`,
  );
}

async function overwriteMetadata(
  entry: OpenEntry,
  saved: Metadata,
  volume: string,
  { freshMount, savedRoot }: Places,
): Promise<string> {
  const { path } = entry;
  const isChanging = !(await hasMetadata(entry, saved));
  if (isChanging) {
    await saveAttributes({ ...entry, attributes: attributesOf(entry) }, volume, { runCommand, savedRoot });
    removeAttributes(entry, (name) => !(name in saved.attributes));
    await setMetadata(entry, saved);
  }
  if (!(await withEntry(freshMount, path, (found) => hasMetadata(found, saved))))
    throw new MortarError(
      'conflict',
      `a fresh mount does not show the saved owner, mode and attributes of /${path}`,
    );
  return `restored the attributes of /${path}${isChanging ? '; mortar saved lists the former ones' : ''}`;
}

/** A copy of a file, or an empty directory. */
function withMetadata({ path, stats, pinned }: OpenEntry, saved: Metadata): Member {
  if (!stats.isFile() && !stats.isDirectory())
    throw new MortarError('conflict', `/${path} is neither a file nor a directory; use --replace`);
  const sizeBytes = Number(stats.size);
  const extents = [{ source: () => open(pinned), at: 0, offset: 0, length: sizeBytes }];
  return {
    ...saved,
    path: top,
    kind: stats.isFile() ? 'file' : 'directory',
    sizeBytes,
    extents,
    link: '',
    device: [0, 0],
  };
}

function taken(destination: string): MortarError {
  return new MortarError('conflict', `/${destination} exists; use --beside, --to PATH or --replace`);
}

function some(paths: readonly string[]): string {
  const more = paths.length > 3 ? ` and ${paths.length - 3} more` : '';
  return `${paths.slice(0, 3).map(shown).join(', ')}${more}`;
}
