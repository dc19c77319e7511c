# Lists the names on a brick while clients change it. Everything is read through descriptors, so a rename cannot mix up two files, and
# no symbolic link is followed.
import errno
import os
import re
import resource
import stat
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from hashlib import blake2b
from typing import NamedTuple

from changelog import read_changes
from handles import ROOT, handle_of, parse_gfid
from workspace import Workspace

COMPARED_ATTRIBUTES = ('user.', 'security.', 'system.posix_acl_')
DIRECTORY_HANDLE = re.compile(rb'\.\./\.\./../../([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})/([^/]+)')
GONE = (errno.ENOENT, errno.ENODATA, errno.ENOTDIR)
MOST_PASSES = 20
MOST_LEVELS = 2048


class Entry(NamedTuple):
    parent: bytes
    name: bytes
    gfid: bytes
    mode: int
    uid: int
    gid: int
    size: int
    # A hash of the extended attributes, and of the target of a link or the number of a device.
    extras: bytes


def walk(workspace: Workspace) -> Iterator[Entry]:
    """A directory that a client moves into a finished part of the tree is found through the changelog."""
    brick = workspace.brick
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    visited = workspace.scratch()
    visited.execute('CREATE TABLE directories (gfid PRIMARY KEY) WITHOUT ROWID')

    def is_new(gfid: bytes) -> bool:
        return visited.execute('INSERT OR IGNORE INTO directories VALUES (?)', [gfid]).rowcount > 0

    def descend(top: Iterator[tuple[Entry, int]]) -> Iterator[Entry]:
        levels = [top]
        while levels:
            entry, descriptor = next(levels[-1], (None, None))
            if entry is None:
                levels.pop()
            elif not stat.S_ISDIR(entry.mode):
                yield entry
            elif is_new(entry.gfid):
                yield entry
                levels.append(children(descriptor, entry.gfid))

    since = int(time.time())
    yield from descend(find_directory(brick, ROOT))
    # Clients that keep renaming new directories would never let this end.
    for _ in range(MOST_PASSES):
        count, changes, since = visited.total_changes, read_changes(brick, since), int(time.time())
        for change in changes:
            if change.kind == 'renamed-to' and os.path.islink(handle_of(brick, change.gfid)):
                yield from descend(find_directory(brick, change.gfid))
        if visited.total_changes == count:
            return


def children(directory: int, gfid: bytes) -> Iterator[tuple[Entry, int]]:
    with unless_gone(), os.scandir(b'/proc/self/fd/%d' % directory) as found:
        for each in found:
            if gfid != ROOT or not (each.name == b'.glusterfs' or each.name.startswith(b'.glusterfs-anonymous-inode-')):
                yield from child(directory, gfid, each.name)


def child(directory: int, parent: bytes, name: bytes) -> Iterator[tuple[Entry, int]]:
    """Yields the entry with its open descriptor, unless it is gone, has no gfid yet, or only points to another subvolume."""
    with unless_gone():
        descriptor = os.open(name, os.O_PATH | os.O_NOFOLLOW, dir_fd=directory)
        try:
            if entry := describe(descriptor, parent, name):
                yield entry, descriptor
        finally:
            os.close(descriptor)


def describe(descriptor: int, parent: bytes, name: bytes) -> Entry | None:
    path = f'/proc/self/fd/{descriptor}'
    gfid = os.getxattr(path, 'trusted.gfid')
    status = os.fstat(descriptor)
    attributes = os.listxattr(path)
    if status.st_mode == stat.S_IFREG | stat.S_ISVTX and 'trusted.glusterfs.dht.linkto' in attributes:
        return None
    size = status.st_size if stat.S_ISREG(status.st_mode) else 0
    if size and 'trusted.ec.size' in attributes:
        size = int.from_bytes(os.getxattr(path, 'trusted.ec.size'), 'big', signed=True)
    extras = [os.readlink(b'', dir_fd=descriptor) if stat.S_ISLNK(status.st_mode) else status.st_rdev]
    for attribute in sorted(attributes):
        # Each server labels its own disks for SELinux.
        if attribute.startswith(COMPARED_ATTRIBUTES) and attribute != 'security.selinux':
            with unless_gone():
                extras.append((os.fsencode(attribute), os.getxattr(path, attribute)))
    digest = blake2b(repr(extras).encode(), digest_size=8).digest()
    return Entry(parent, name, gfid, status.st_mode, status.st_uid, status.st_gid, size, digest)


def find_directory(brick: str, gfid: bytes) -> Iterator[tuple[Entry, int]]:
    """Like `child`, by the handles. The root is `.` without a parent."""
    with unless_gone():
        names = []
        while gfid != ROOT:
            handle = handle_of(brick, gfid).encode()
            link = DIRECTORY_HANDLE.fullmatch(os.readlink(handle))
            # The handle of a client's symbolic link is a hard link to it.
            if not link or link[2] == b'..' or os.lstat(handle).st_nlink > 1 or len(names) > MOST_LEVELS:
                return
            gfid = parse_gfid(link[1])
            names.append((gfid, link[2]))
        last, *above = names or [(b'', b'.')]
        with ExitStack() as descriptors:
            directory = None
            for name in [f'{brick}/.', *(name for _, name in reversed(above))]:
                directory = os.open(name, os.O_PATH | os.O_NOFOLLOW | os.O_DIRECTORY, dir_fd=directory)
                descriptors.callback(os.close, directory)
            yield from child(directory, *last)


@contextmanager
def unless_gone() -> Iterator[None]:
    try:
        yield
    except OSError as error:
        if error.errno not in GONE:
            raise
