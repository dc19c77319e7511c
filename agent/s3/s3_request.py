# Extends Swift's S3 requests by what current AWS clients send: aws-chunked bodies and checksums. Each version of Swift knows another part of
# that, so all of them are shown a plain request with an unsigned body, which s3_body.py verifies. Swift still checks the signature of the
# request: it takes the signed headers from `headers_raw`, which is as the client has sent it.
import io
import re
from contextlib import contextmanager
from functools import lru_cache
from typing import TYPE_CHECKING, Any, Callable, Iterable, Iterator, MutableMapping

from swift.common import swob
from swift.common.middleware.s3api import s3api, s3request
from swift.common.middleware.s3api import s3response as answers
from swift.common.middleware.s3api.utils import MULTIUPLOAD_SUFFIX, Config, sysmeta_header
from swift.common.utils import list_from_csv

from s3_body import Body, Chunks, SignatureChain
from s3_checksums import CHECKSUMS, PREFIX, in_base64
from s3_parts import STORED, check_completion, require_known, stored_checksum

UNSIGNED = 'UNSIGNED-PAYLOAD'
SIGNED_CHUNKS = ('STREAMING-AWS4-HMAC-SHA256-PAYLOAD', 'STREAMING-AWS4-HMAC-SHA256-PAYLOAD-TRAILER')
CHUNKED = ('STREAMING-UNSIGNED-PAYLOAD-TRAILER', *SIGNED_CHUNKS)
CHECKSUM_NAME = re.compile(f'{PREFIX}(?!(algorithm|mode|type)$)', re.IGNORECASE)
# With these, a presigned URL for one object would reach all others. Swift 2.30 accepts them without a signature.
SWIFT_HEADERS = ('x-copy-from', 'x-copy-from-account', 'x-object-manifest', 'x-static-large-object')
SIGNED_HEADERS = ('x-amz-copy-source', 'x-amz-acl')

App = Callable[..., Iterable[bytes]]

# The real base class depends on the request, so `extend_requests` adds it.
if TYPE_CHECKING:
    SwiftRequest = s3request.S3Request
else:
    SwiftRequest = object


def extend_requests(secret_of: Callable[[str], str | None]) -> None:
    """Makes Swift use CurrentRequest. `secret_of` returns the secret of an access key."""

    @lru_cache
    def extend(base: type) -> type:
        return type(base.__name__, (CurrentRequest, base), {'secret_of': staticmethod(secret_of)})

    s3api.get_request_class = lambda *arguments: extend(s3request.get_request_class(*arguments))


class CurrentRequest(SwiftRequest):
    secret_of: Callable[[str], str | None]

    def __init__(self, env: dict[str, Any], app: App, conf: Config) -> None:
        self.swift = app
        self.is_v4 = isinstance(self, s3request.SigV4Mixin)
        self.payload_hash: str | None = None
        self.input: Body | None = None
        super().__init__(env, app, conf)
        if self.is_v4 and self._is_query_auth:
            # Presigning moves headers into the query, which is signed.
            metadata = [each for each in self.params.items() if each[0].startswith('x-amz-meta-')]
            if any(re.search('[\r\n]', name + value) for name, value in metadata):
                raise answers.InvalidRequest('Metadata cannot have line breaks.')
            env['headers_raw'] = [*env['headers_raw'], *metadata]
        if self.input and self.input.length == 0:
            # Swift would store an empty object before it reads anything.
            with self.reading():
                self.input.read(1)

    def _validate_headers(self) -> None:
        """Swift calls this when it knows that the request is for S3, and before it looks at the body."""
        for name in SWIFT_HEADERS:
            self.headers.pop(name, None)
        for name in SIGNED_HEADERS:
            if name in self.headers and not self.is_signed(name):
                raise answers.AccessDenied(f'The header {name} is not signed.')
        if self.method in ('PUT', 'POST'):
            self.environ['wsgi.input'] = self.input = self.take_body()
        if self.is_checked_upload():
            self.environ['swift.callback.update_footers'] = self.store_checksum
        super()._validate_headers()

    def is_signed(self, name: str) -> bool:
        # Version 2 signs all that begin with x-amz-, but `self.headers` also has those that are spelled with underscores.
        spellings = {raw.lower() for raw, _ in self.environ['headers_raw'] if raw.lower().replace('_', '-') == name}
        return spellings == {name} and (not self.is_v4 or name in self._signed_headers)

    def take_body(self) -> Body:
        """Returns the body, and removes the headers that describe its encoding and checksums."""
        self.payload_hash = self.headers.get('x-amz-content-sha256')
        if self.payload_hash is not None:
            self.headers['x-amz-content-sha256'] = UNSIGNED
        trailer = self.headers.pop('x-amz-trailer', '').strip().lower() or None
        self.claims = self.take_claims(trailer)
        claims = {} if self.is_completion() else self.claims
        source = self.environ['wsgi.input']
        if self.content_length is None and 'transfer-encoding' not in self.headers:
            source = io.BytesIO()
        if trailer or self.payload_hash in CHUNKED:
            source = Chunks(source, self.signature_chain(), trailer, self.claims)
            self.take_encoding()
        length = None if 'transfer-encoding' in self.headers else self.content_length or 0
        return Body(source, length, None if self.payload_hash in (UNSIGNED, *CHUNKED) else self.payload_hash, claims)

    def take_claims(self, trailer: str | None) -> dict[str, str]:
        """Returns the checksum by its name, if there is one. That of a trailer is still empty."""
        self.headers.pop('x-amz-sdk-checksum-algorithm', None)
        in_headers = [(name.lower(), self.headers.pop(name)) for name in list(self.headers) if CHECKSUM_NAME.match(name)]
        in_query = [(name.lower(), value) for name, value in self.params.items() if CHECKSUM_NAME.match(name)]
        claims = [*in_headers, *([(trailer, '')] if trailer else [])]
        for name, _ in [*claims, *in_query]:
            require_known(name)
        # The SDK for JavaScript presigns an upload of unknown content with the checksum of no bytes.
        claims += [(name, value) for name, value in in_query if value != in_base64(CHECKSUMS[name]().digest())]
        if len(set(claims)) > 1:
            raise answers.InvalidRequest('A request can have only one checksum.')
        return dict(claims)

    def take_encoding(self) -> None:
        length = self.headers.pop('x-amz-decoded-content-length', '')
        if not re.fullmatch('[0-9]{1,18}', length):
            raise answers.MissingContentLength('An aws-chunked body needs its size in x-amz-decoded-content-length.')
        self.content_length = int(length)
        self.headers.pop('transfer-encoding', None)
        others = [each for each in list_from_csv(self.headers.pop('content-encoding', '')) if each != 'aws-chunked']
        if others:
            self.headers['content-encoding'] = ', '.join(others)

    def signature_chain(self) -> SignatureChain | None:
        if self.payload_hash not in SIGNED_CHUNKS:
            return None
        secret = self.secret_of(self.access_key)
        if secret is None or not self.is_v4:
            raise answers.SignatureDoesNotMatch()
        return SignatureChain(secret, self.timestamp.amz_date_format, list(self.scope.values()), self.signature)

    def _canonical_request(self) -> bytes:
        """The signed text. Its last line is the client's hash of the payload, not the one that Swift is shown."""
        text = super()._canonical_request()
        if self.payload_hash is None or (self._is_query_auth and not self.is_signed('x-amz-content-sha256')):
            return text
        payload_hash: bytes = swob.wsgi_to_bytes(self.payload_hash)
        return text.removesuffix(UNSIGNED.encode()) + payload_hash

    def _copy_source_headers(self) -> MutableMapping[str, str]:
        """The AWS CLI copies only if the ETag matches. For an object in parts, Swift would compare another one than it has shown."""
        headers = super()._copy_source_headers()
        for name in ('if-match', 'if-none-match'):
            if name in headers:
                # The suffix marks the large objects of Swift's own clients.
                headers[name] = headers[name].replace('-N', '')
                headers['x-backend-etag-is-at'] = sysmeta_header('object', 'etag')
        return headers

    def is_completion(self) -> bool:
        return self.method == 'POST' and 'uploadId' in self.params

    def is_checked_upload(self) -> bool:
        return self.method == 'PUT' and bool(self.claims) and 'x-amz-copy-source' not in self.headers

    def store_checksum(self, footers: dict[str, str]) -> None:
        assert self.input is not None
        [(name, value)] = self.claims.items()
        footers[STORED] = f'{name} {value} {self.input.size}'

    @contextmanager
    def reading(self) -> Iterator[None]:
        """Answers with the reason why the body was refused, whatever Swift has made of it."""
        try:
            yield
        finally:
            if self.input and self.input.refusal is not None:
                raise self.input.refusal

    def get_response(self, app: App, method: str | None = None, *arguments: Any, **options: Any) -> answers.S3Response:
        """Swift names a method for its own requests, and none for that of the client."""
        with self.reading():
            response = super().get_response(app, method, *arguments, **options)
        if method is None and self.is_checked_upload():
            response.headers.update(self.claims)
        elif method is None and self.headers.get('x-amz-checksum-mode') == 'ENABLED' and 'range' not in self.headers:
            response.headers.update(stored_checksum(response))
        return response

    def xml(self, max_length: int) -> bytes | None:
        with self.reading():
            xml = super().xml(max_length)
        if xml and self.input and not self.input.is_verified:
            raise answers.MalformedXML(f'The body must be shorter than {max_length} bytes.')
        if not xml or not self.is_completion():
            return xml
        if 'content-md5' in self.headers:
            # Swift would compare it with the changed list.
            self.check_md5(xml)
            del self.headers['content-md5'], self.headers['etag']
        return check_completion(xml, self.claims, self.headers.get('x-amz-mp-object-size'), self.fetch_part)

    def fetch_part(self, method: str, number: int) -> answers.S3Response:
        name = f"{self.object_name}/{self.params['uploadId']}/{number}"
        try:
            return self.get_response(self.swift, method, self.container_name + MULTIUPLOAD_SUFFIX, name, body=b'')
        except answers.NoSuchKey:
            raise answers.InvalidPart(part_number=number) from None

    def check_md5(self, body: bytes) -> None:
        """Another checksum can take the place of Content-MD5."""
        if 'content-md5' in self.headers or not self.claims:
            super().check_md5(body)
