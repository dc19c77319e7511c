# Collects the lists of all bricks in one database, applies differences.sql, and reports the result with paths.
import os
import sqlite3
from functools import lru_cache
from pathlib import Path

from changelog import Change
from handles import ROOT
from remote import visit_brick
from walk import MOST_LEVELS, Entry
from workspace import Workspace

# The most serious first, because a report can be cut short.
KINDS = ('lost', 'doubtful', 'doubled', 'changed', 'directories')
MOST_EXAMPLES = 5
LONGEST_EXAMPLE = 256
MOST_REPORT_BYTES = 32 * 1024**2
MOST_REPORTS = 10


def compare(workspace: Workspace, sources: list[dict], volfile: str, report: str) -> dict:
    database = workspace.scratch()
    for table, row in (('before', Entry), ('after', Entry), ('changes', Change)):
        database.execute(f'CREATE TABLE "{table}" ({", ".join(row._fields)}, subvolume)')
    database.execute('CREATE TABLE bricks (subvolume, is_leaving, has_restarted)')
    for source in sources:
        with visit_brick(volfile, source) as path_of:
            for name in source['lists']:
                collect(database, name, path_of(name), source)
    database.executescript(Path(__file__).with_name('differences.sql').read_text())
    [names] = database.execute("SELECT count(*) FROM (SELECT DISTINCT parent, name FROM before WHERE parent != x'')").fetchone()
    counts = dict(database.execute('SELECT kind, count(*) FROM differences GROUP BY kind'))
    examples = write_report(database, Path(report)) if counts else {}
    return {'names': names, 'report': report, **{kind: {'count': counts.get(kind, 0), 'examples': examples.get(kind, [])} for kind in KINDS}}


def collect(database: sqlite3.Connection, table: str, path: str, source: dict) -> None:
    database.execute('ATTACH ? AS brick', [f'{Path(path).as_uri()}?immutable=1'])
    database.execute(f'INSERT INTO "{table}" SELECT *, :subvolume FROM brick.list', source)
    database.execute('INSERT INTO bricks SELECT :subvolume, :isLeaving, has_restarted FROM brick.server', source)
    database.commit()
    database.execute('DETACH brick')


def write_report(database: sqlite3.Connection, report: Path) -> dict[str, list[str]]:
    """Writes one line for each difference. Returns the first paths of each kind."""
    @lru_cache(maxsize=1024)
    def path_of(gfid: bytes) -> bytes:
        names = []
        while gfid not in (ROOT, b'') and len(names) < MOST_LEVELS:
            place = database.execute('SELECT parent, name FROM places WHERE gfid = ? ORDER BY age', [gfid]).fetchone()
            gfid, name = place or (ROOT, b'?')
            names.append(name + b'/')
        return b''.join(reversed(names))

    report.parent.mkdir(exist_ok=True)
    for old in sorted(report.parent.iterdir(), key=os.path.getmtime, reverse=True)[MOST_REPORTS - 1:]:
        old.unlink()
    examples = {kind: [] for kind in KINDS}
    with report.open('wb') as file:
        for kind, first in examples.items():
            for parent, name, detail in database.execute('SELECT parent, name, detail FROM differences WHERE kind = ? ORDER BY 1, 2', [kind]):
                path = path_text(path_of(parent) + name)
                if len(first) < MOST_EXAMPLES:
                    first.append(path if len(path) <= LONGEST_EXAMPLE else f'…{path[1 - LONGEST_EXAMPLE:]}')
                elif file.tell() > MOST_REPORT_BYTES:
                    break
                file.write(f'{kind}\t{path}\t{detail}\n'.encode())
        file.flush()
        os.fsync(file)
    return examples


def path_text(path: bytes) -> str:
    """The form that shared/lib/path-text.ts reads."""
    def shown(character: str) -> str:
        if character.isprintable() and character != '\\':
            return character
        return ''.join(f'\\{byte:03o}' for byte in character.encode(errors='surrogateescape'))

    return ''.join(map(shown, path.decode(errors='surrogateescape')))
