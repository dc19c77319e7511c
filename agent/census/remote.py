# Gives access to the lists of a brick. One of another server is mounted alone and read-only, so nothing is healed or laid out.
import os
import re
import subprocess
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import NamedTemporaryFile, mkdtemp

from handles import handle_of
from workspace import gfid_of_list

LOG = '/var/log/glusterfs/mortar-census.log'


@contextmanager
def visit_brick(volfile: str, source: dict) -> Iterator[Callable[[str], str]]:
    """Yields a function that returns the path of a list by its name."""
    def local(name: str) -> str:
        return handle_of(source['path'], gfid_of_list(source['key'], name).bytes)

    if os.path.exists(local('changes')):
        yield local
        return
    with mounted(volfile, source['host'], source['path']) as mount:
        def remote(name: str) -> str:
            path = f'{mount}/.gfid/{gfid_of_list(source["key"], name)}'
            if not os.path.exists(path):
                raise OSError(f'cannot read the list of {source["host"]}:{source["path"]}: see {LOG}')
            return path

        yield remote


@contextmanager
def mounted(volfile: str, host: str, path: str) -> Iterator[str]:
    mount = mkdtemp()
    with NamedTemporaryFile('w') as graph:
        graph.write(client_of(Path(volfile).read_text(), host, path))
        graph.flush()
        # A failure shows when the list is read.
        quietly('glusterfs', '-f', graph.name, '-l', LOG, '--aux-gfid-mount', '--no-root-squash', '--fuse-mountopts=ro', mount)
        try:
            yield mount
        finally:
            quietly('umount', '--lazy', mount)


def client_of(volfile: str, host: str, path: str) -> str:
    """The paragraph of a volfile that connects to a brick, with its password and TLS settings."""
    for paragraph in volfile.split('\n\n'):
        options = dict(re.findall(r'^ *option (\S+) (.*)$', paragraph, re.MULTILINE))
        if options.get('remote-host', '').lower() == host.lower() and options.get('remote-subvolume') == path:
            return f'{paragraph}\n'
    raise OSError(f'{host}:{path} is no longer a brick of the volume')


def quietly(*command: str) -> None:
    subprocess.run(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=False)
