# The part of Swift's requests that agent/s3 uses.
from typing import Any, Callable, Iterable, MutableMapping, Protocol

from swift.common.middleware.s3api.s3response import S3Response

class _Timestamp(Protocol):
    amz_date_format: str

class S3Request:
    environ: dict[str, Any]
    method: str
    headers: MutableMapping[str, str]
    params: dict[str, str]
    content_length: int | None
    container_name: str
    object_name: str
    access_key: str
    signature: str
    timestamp: _Timestamp
    _is_query_auth: bool
    # Only requests with SigV4Mixin have the next three.
    scope: dict[str, str]
    _signed_headers: set[str]
    def _canonical_request(self) -> bytes: ...
    def __init__(self, env: dict[str, Any], app: Callable[..., Iterable[bytes]], conf: object) -> None: ...
    def _validate_headers(self) -> None: ...
    def _copy_source_headers(self) -> MutableMapping[str, str]: ...
    def get_response(self, app: Callable[..., Iterable[bytes]], method: str | None = ..., *arguments: Any, **options: Any) -> S3Response: ...
    def xml(self, max_length: int) -> bytes | None: ...
    def check_md5(self, body: bytes) -> None: ...

class SigV4Mixin: ...

def get_request_class(env: dict[str, Any], s3_acl: bool) -> type: ...
