# The checksums that are stored with objects and parts, and their comparison with those that complete a multipart upload.
import base64
from typing import TYPE_CHECKING, Callable

from swift.common.middleware.s3api.etree import fromstring, tostring
from swift.common.middleware.s3api.s3response import BadDigest, InvalidPart, InvalidRequest, S3NotImplemented, S3Response
from swift.common.utils import closing_if_possible

from s3_checksums import CHECKSUMS, PREFIX, Crc, in_base64

if TYPE_CHECKING:
    from swift.common.middleware.s3api.etree import _Element

# Has the name of the checksum, its value, and the size that it covers.
STORED = 'X-Object-Sysmeta-S3api-Mortar-Checksum'
# The client waits meanwhile, usually for a minute at most. Later parts were verified on arrival, too, and Swift compares all ETags.
MOST_COMPARED_PARTS = 500

# Requests a part, by method and number.
Fetch = Callable[[str, int], S3Response]


def stored_checksum(response: S3Response) -> dict[str, str]:
    """Returns the checksum of the content as a header. A range has none, nor has a copy of one, although it inherits the metadata."""
    match response.sysmeta_headers.get(STORED, '').split():
        case [name, value, size] if response.status_int == 200 and int(size) == response.content_length:
            return {name: value}
    return {}


def require_known(name: str) -> None:
    if name not in CHECKSUMS:
        raise S3NotImplemented(f'{name!r} is not supported. Use one of: {", ".join(CHECKSUMS)}.')


class Part:
    """A stored part, which must have the ETag that the client names."""

    def __init__(self, fetch: Fetch, number: int, etag: str) -> None:
        self.fetch = fetch
        self.number = number
        self.etag = etag.strip('"')
        head = self.request('HEAD')
        self.size = head.content_length
        self.checksums = stored_checksum(head)

    def request(self, method: str) -> S3Response:
        response = self.fetch(method, self.number)
        if response.etag != self.etag:
            raise InvalidPart(part_number=self.number)
        return response

    def checksum(self, name: str) -> str:
        """Reads the part if it was copied, or sent without this checksum."""
        if name not in self.checksums:
            require_known(name)
            computed = CHECKSUMS[name]()
            with closing_if_possible(self.request('GET').app_iter) as pieces:
                for piece in pieces:
                    computed.update(piece)
            self.checksums[name] = in_base64(computed.digest())
        return self.checksums[name]


def check_completion(xml: bytes, claims: dict[str, str], size: str | None, fetch: Fetch) -> bytes:
    """Returns the list of parts without its checksums, which Swift refuses or ignores. `claims` and `size` are about the whole object."""
    root = fromstring(xml)
    part_claims = [take_checksums(element) for element in root.iterchildren('Part')]
    plain = tostring(root)
    if not (claims or size or any(part_claims)):
        return plain
    elements = fromstring(plain, 'CompleteMultipartUpload').findall('Part')
    compared = elements if claims else elements[:MOST_COMPARED_PARTS]
    parts = [Part(fetch, int(each.findtext('PartNumber')), each.findtext('ETag')) for each in compared]
    for part, claimed in zip(parts, part_claims):
        if any(part.checksum(name) != value for name, value in claimed.items()):
            raise InvalidPart('The part does not match its checksum.', part_number=part.number)
    if size and compared == elements and size != str(sum(part.size for part in parts)):
        raise InvalidRequest('The parts do not add up to x-amz-mp-object-size.')
    for name, value in claims.items():
        if value not in whole_checksums(name, parts):
            raise BadDigest(f'The parts do not match {name}.')
    return plain


def take_checksums(part: '_Element') -> dict[str, str]:
    elements = [each for each in part.iterchildren('*') if each.tag.startswith('Checksum')]
    for each in elements:
        part.remove(each)
    return {PREFIX + each.tag.removeprefix('Checksum').lower(): each.text for each in elements if each.text}


def whole_checksums(name: str, parts: list[Part]) -> list[str]:
    """Returns the right values: the checksum of the checksums, with and without their number, and for a CRC also that of the content."""
    digests = [base64.b64decode(part.checksum(name)) for part in parts]
    composite, full = CHECKSUMS[name](), CHECKSUMS[name]()
    composite.update(b''.join(digests))
    values = [in_base64(composite.digest()) + end for end in ('', f'-{len(parts)}')]
    if not isinstance(full, Crc):
        return values
    for digest, part in zip(digests, parts):
        full.append(digest, part.size)
    return [*values, in_base64(full.digest())]
