# Keeps the lists of a brick in its `.glusterfs/mortar-census`, each as a SQLite file. A finished list gets a gfid and a handle, but no
# name in the volume: another server can read it through GlusterFS, and clients do not see it.
import json
import math
import os
import shutil
import sqlite3
import time
from collections.abc import Iterable
from pathlib import Path
from uuid import UUID, uuid5

import changelog
from handles import handle_of

LISTS = ('before', 'after', 'changes')
# Half of what GlusterFS reserves by default, so that a brick which is full for clients can still be listed.
LEAST_FREE_SHARE = 0.005


def gfid_of_list(key: str, name: str) -> UUID:
    return uuid5(UUID(key), name)


def boot_id() -> str:
    return Path('/proc/sys/kernel/random/boot_id').read_text()


class Workspace:
    def __init__(self, brick: str, volume_id: str) -> None:
        mark = 'trusted.glusterfs.volume-id'
        if mark not in os.listxattr(brick) or os.getxattr(brick, mark) != UUID(volume_id).bytes:
            raise OSError(f'the disk of {brick} is not mounted')
        self.brick = brick
        self.directory = Path(brick, '.glusterfs/mortar-census')
        self.is_full = False

    def open(self, key: str, owns_changelog: bool) -> None:
        self.close()
        start = {'key': key, 'time': int(time.time()), 'boot': boot_id(), 'changelog': self.changelog_start(), 'isOwn': owns_changelog}
        self.directory.mkdir()
        (self.directory / 'partial').write_text(json.dumps(start))
        self.finish('start')

    def start(self) -> dict:
        return json.loads((self.directory / 'start').read_text())

    def changelog_start(self) -> int:
        times = changelog.turned_on_at(self.brick)
        if not times or not os.path.exists(changelog.live_file(self.brick)):
            raise OSError('its changelog is off')
        return times[-1]

    def require_whole_changelog(self) -> None:
        if self.changelog_start() != self.start()['changelog']:
            raise OSError('its changelog was turned off during the move')

    def publish(self, name: str, columns: tuple[str, ...], rows: Iterable[tuple]) -> None:
        start = self.start()
        gfid = gfid_of_list(start['key'], name).bytes
        partial, handle = self.directory / 'partial', Path(handle_of(self.brick, gfid))
        for path in (partial, handle):
            path.unlink(missing_ok=True)
        try:
            database = self.connect(str(partial))
            database.execute(f'CREATE TABLE list ({", ".join(columns)})')
            database.executemany(f'INSERT INTO list VALUES ({", ".join("?" * len(columns))})', rows)
            database.execute('CREATE TABLE server AS SELECT ? AS has_restarted', [boot_id() != start['boot']])
            database.commit()
            database.close()
            os.setxattr(partial, 'trusted.gfid', gfid)
            handle.parent.mkdir(parents=True, exist_ok=True)
            os.link(partial, handle)
            self.finish(name)
        finally:
            partial.unlink(missing_ok=True)

    def finish(self, name: str) -> None:
        sync(self.directory / 'partial')
        os.rename(self.directory / 'partial', self.directory / name)
        sync(self.directory)

    def scratch(self) -> sqlite3.Connection:
        """A database on the brick that ends with this process."""
        return self.connect('')

    def connect(self, path: str) -> sqlite3.Connection:
        database = sqlite3.connect(path, uri=True)
        directory = str(self.directory).replace("'", "''")
        database.executescript(f"""
            PRAGMA temp_store = FILE; PRAGMA temp_store_directory = '{directory}';
            PRAGMA page_size = 16384; PRAGMA cache_size = -4096; PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF;""")
        database.set_progress_handler(self.must_stop, 50_000)
        return database

    def must_stop(self) -> bool:
        """Also stops a comparison whose workspace was closed, by the error."""
        space = os.statvfs(self.directory)
        self.is_full = space.f_bfree < LEAST_FREE_SHARE * space.f_blocks
        return self.is_full

    def close(self) -> None:
        if (self.directory / 'start').exists():
            start = self.start()
            for name in LISTS:
                Path(handle_of(self.brick, gfid_of_list(start['key'], name).bytes)).unlink(missing_ok=True)
            if start['isOwn']:
                self.delete_changelog(start['changelog'])
        if self.directory.exists():
            shutil.rmtree(self.directory)

    def delete_changelog(self, since: int) -> None:
        """Keeps one that was never turned off: another program has taken it over. Its index stays, because a brick may not start without."""
        until = min((at for at in changelog.turned_on_at(self.brick) if at > since), default=math.inf)
        if until == math.inf and os.path.exists(changelog.live_file(self.brick)):
            return
        for path in changelog.finished_files(self.brick, since):
            if changelog.time_in(path) < until:
                os.unlink(path)


def sync(path: Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)
