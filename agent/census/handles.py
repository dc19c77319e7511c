# A brick has a handle for each gfid: a hard link to a file, or a symbolic link to a name in the handle of the parent directory.
from uuid import UUID

ROOT = UUID(int=1).bytes


def handle_of(brick: str, gfid: bytes) -> str:
    text = str(UUID(bytes=gfid))
    return f'{brick}/.glusterfs/{text[:2]}/{text[2:4]}/{text}'


def parse_gfid(text: bytes) -> bytes:
    return bytes.fromhex(text.replace(b'-', b'').decode())
