# Decodes and verifies the body of an S3 request while Swift reads it. Swift stores an object as soon as it has the announced number of bytes,
# so it gets the last ones only after every check has passed.
import hashlib
import hmac
import re
from typing import BinaryIO

from swift.common.middleware.s3api.s3response import BadDigest, ErrorResponse, IncompleteBody, InvalidRequest, SignatureDoesNotMatch

from s3_checksums import CHECKSUMS, in_base64

CHUNK_HEAD = re.compile(rb'([0-9a-fA-F]{1,16})(?:;chunk-signature=(\w*))?\r\n')
# The longest trailer, with SHA512 and a signature, has about 210 bytes.
MOST_FRAMING_BYTES = 1024
EMPTY_SHA256 = hashlib.sha256().hexdigest()


class SignatureChain:
    """Each signature of a chunk or trailer covers the one before, starting with `seed`, that of the request."""

    def __init__(self, secret: str, time: str, scope: list[str], seed: str) -> None:
        self.key = f'AWS4{secret}'.encode()
        for part in scope:
            self.key = hmac.digest(self.key, part.encode(), 'sha256')
        self.context = [time, '/'.join(scope)]
        self.last = seed

    def check(self, signature: bytes, kind: str, *hashes: str) -> None:
        text = '\n'.join([f'AWS4-HMAC-SHA256-{kind}', *self.context, self.last, *hashes])
        self.last = hmac.digest(self.key, text.encode(), 'sha256').hex()
        if not hmac.compare_digest(self.last.encode(), signature):
            raise SignatureDoesNotMatch()


class Chunks:
    """Reads the encoding aws-chunked. `trailer` is the name of the announced one, which is added to `claims` at the end."""

    def __init__(self, source: BinaryIO, chain: SignatureChain | None, trailer: str | None, claims: dict[str, str]) -> None:
        self.source = source
        self.chain = chain
        self.trailer = trailer
        self.claims = claims
        self.left = 0

    def read(self, size: int) -> bytes:
        """Returns up to `size` bytes, and none at the end."""
        if self.left == 0:
            self.start_chunk()
        if self.left == 0:
            self.check_chunk()
            self.read_trailer()
            return b''
        data = self.source.read(min(size, self.left))
        self.left -= len(data)
        if not data or (self.left == 0 and self.source.read(2) != b'\r\n'):
            raise IncompleteBody('A chunk does not have the announced size.')
        if self.chain:
            self.hash.update(data)
        if self.left == 0:
            self.check_chunk()
        return data

    def start_chunk(self) -> None:
        head = CHUNK_HEAD.fullmatch(self.source.readline(MOST_FRAMING_BYTES))
        if head is None:
            raise IncompleteBody('The size of the next chunk is missing.')
        self.left, self.signature, self.hash = int(head[1], 16), head[2] or b'', hashlib.sha256()

    def check_chunk(self) -> None:
        if self.chain:
            self.chain.check(self.signature, 'PAYLOAD', EMPTY_SHA256, self.hash.hexdigest())

    def read_trailer(self) -> None:
        rest = self.source.read(MOST_FRAMING_BYTES).decode('latin1')
        if len(rest) == MOST_FRAMING_BYTES or not f'\n{rest}'.endswith(('\n\r\n', '\n\n')):
            raise IncompleteBody('The trailer does not end with an empty line.')
        lines = [line.partition(':') for line in rest.splitlines() if line]
        fields = {name.lower(): value.strip() for name, _, value in lines}
        signature = fields.pop('x-amz-trailer-signature', '')
        if list(fields) != ([self.trailer] if self.trailer else []):
            raise InvalidRequest('The trailer is not the one that x-amz-trailer announces.')
        if self.chain and self.trailer:
            text = f'{self.trailer}:{fields[self.trailer]}\n'
            self.chain.check(signature.encode(), 'TRAILER', hashlib.sha256(text.encode()).hexdigest())
        self.claims.update(fields)


class Body:
    """
    The input for Swift. `length` and `sha256`, the signed hash, are None if unknown. `claims` are checksums by header; their values are needed
    only at the end. A wrong body looks like a broken connection to Swift, and `refusal` has the answer for the client.
    """

    def __init__(self, source: BinaryIO | Chunks, length: int | None, sha256: str | None, claims: dict[str, str]) -> None:
        self.source = source
        self.length = length
        self.sha256 = sha256
        self.claims = claims
        self.hashes = {name: CHECKSUMS[name]() for name in claims}
        self.signed_hash = hashlib.sha256()
        self.size = 0
        self.is_verified = False
        self.refusal: ErrorResponse | None = None

    def read(self, size: int) -> bytes:
        if self.refusal is None:
            try:
                return b'' if self.is_verified else self.read_on(size)
            except ErrorResponse as refusal:
                self.refusal = refusal
            except (OSError, ValueError):
                self.refusal = IncompleteBody()
        raise OSError('the body of the request is refused')

    def read_on(self, size: int) -> bytes:
        if self.length is not None and self.size + size >= self.length:
            # One byte more, to reach the end of the source.
            size = self.length - self.size + 1
        data = bytearray()
        while len(data) < size and (piece := self.source.read(size - len(data))):
            data += piece
        self.size += len(data)
        for each in self.hashes.values():
            each.update(data)
        if self.sha256 is not None:
            self.signed_hash.update(data)
        if len(data) < size or (self.length is not None and self.size > self.length):
            self.verify()
        return bytes(data)

    def verify(self) -> None:
        if self.length not in (None, self.size):
            raise IncompleteBody(f'The body does not have the announced {self.length} bytes.')
        if self.sha256 is not None and self.sha256.lower() != self.signed_hash.hexdigest():
            raise BadDigest('The body does not match x-amz-content-sha256.')
        for name, each in self.hashes.items():
            if self.claims[name] != in_base64(each.digest()):
                raise BadDigest(f'The body does not match {name}.')
        self.is_verified = True
