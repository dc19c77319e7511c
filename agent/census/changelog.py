# Reads what clients have done on a brick. GlusterFS leaves the process that moves files out of its changelog.
import os
import re
from collections.abc import Iterator
from glob import escape, glob
from typing import BinaryIO, NamedTuple

from handles import parse_gfid

# The numbers of GlusterFS for unlink, rmdir and rename.
DELETIONS = (b'5', b'6')
RENAME = b'8'

# Each field ends with a zero byte. A record has its type and gfid, the number of the operation, and its arguments.
RECORD = re.compile(rb'([DME])([0-9a-f-]{36})')
NAME = re.compile(rb'([0-9a-f-]{36})/([^/]+)')


class Change(NamedTuple):
    # written, attributes, created, deleted, renamed-from or renamed-to
    kind: str
    gfid: bytes
    parent: bytes | None = None
    name: bytes | None = None


def live_file(brick: str) -> str:
    """It exists while the changelog is on, and is renamed every 15 seconds."""
    return f'{brick}/.glusterfs/changelogs/CHANGELOG'


def time_in(path: str) -> int:
    return int(path.rpartition('.')[2])


def turned_on_at(brick: str) -> list[int]:
    """Each time that the changelog was turned on, in seconds since 1970, oldest first."""
    return sorted(map(time_in, glob(f'{escape(brick)}/.glusterfs/changelogs/htime/HTIME.*[0-9]')))


def finished_files(brick: str, since: int) -> Iterator[str]:
    for day in glob(f'{escape(brick)}/.glusterfs/changelogs/[0-9]*/*/*'):
        # Geo-replication keeps the files of years. The times of files come from a coarser clock.
        if os.stat(day).st_mtime >= since - 1:
            yield from (path for path in glob(f'{escape(day)}/CHANGELOG.*[0-9]') if time_in(path) >= since)


def read_changes(brick: str, since: int) -> Iterator[Change]:
    """In no order, and some twice. The live file comes first, so that it is not missed if it is renamed meanwhile."""
    try:
        yield from read_file(live_file(brick))
    except FileNotFoundError:
        pass
    for path in finished_files(brick, since):
        yield from read_file(path)


def read_file(path: str) -> Iterator[Change]:
    with open(path, 'rb') as file:
        if file.readline(100).endswith(b'encoding : 1\n'):
            raise OSError('changelog.encoding is not ascii')
        yield from parse(fields_of(file))


def fields_of(file: BinaryIO) -> Iterator[bytes]:
    rest = b''
    while chunk := file.read(65536):
        *fields, rest = (rest + chunk).split(b'\0')
        yield from fields


def parse(fields: Iterator[bytes]) -> Iterator[Change]:
    """Skips what it does not know, such as the zeros that a crash leaves."""
    for field in fields:
        if not (record := RECORD.fullmatch(field)):
            continue
        gfid = parse_gfid(record[2])
        if record[1] != b'E':
            yield Change('written' if record[1] == b'D' else 'attributes', gfid)
        elif (operation := next(fields, b'')) == RENAME:
            yield from named('renamed-from', gfid, fields)
            yield from named('renamed-to', gfid, fields)
        elif operation in DELETIONS:
            yield from named('deleted', gfid, fields)
            # A path can follow, which may look like a record.
            next(fields, b'')
        else:
            yield Change('created', gfid)


def named(kind: str, gfid: bytes, fields: Iterator[bytes]) -> Iterator[Change]:
    if name := NAME.fullmatch(next(fields, b'')):
        yield Change(kind, gfid, parse_gfid(name[1]), name[2])
