# Lists the files of a brick before and after a move, and compares the lists of all bricks (README.md).
# It is Python, which GlusterFS needs too, because Node cannot read extended attributes.
#
# Usage: python3 census TASK BRICK ARGUMENTS-AS-JSON...
import json
import os
import sqlite3
import sys

from changelog import Change, read_changes
from compare import compare
from walk import Entry, walk
from workspace import Workspace


def run(task: str, workspace: Workspace, settings: dict, sources: list[dict]) -> dict | None:
    if task == 'open':
        workspace.open(settings['key'], settings['ownsChangelog'])
    elif task in ('before', 'after'):
        workspace.publish(task, Entry._fields, walk(workspace))
    elif task == 'changes':
        workspace.require_whole_changelog()
        workspace.publish(task, Change._fields, read_changes(workspace.brick, workspace.start()['time']))
    elif task == 'compare':
        return compare(workspace, sources, settings['volfile'], settings['report'])
    else:
        workspace.close()
    return None


def main(task: str, brick: str, *arguments: str) -> None:
    settings, *sources = map(json.loads, arguments)
    os.umask(0o077)
    # The priority of its reads follows from this.
    os.nice(10)
    try:
        workspace = Workspace(brick, settings['volumeId'])
        print(json.dumps(run(task, workspace, settings, sources)))
    except sqlite3.Error as error:
        sys.exit('its disk is too full for the lists' if workspace.is_full else str(error))
    except OSError as error:
        sys.exit(str(error))


main(*sys.argv[1:])
