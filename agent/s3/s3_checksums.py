# The checksums of S3, with the interface of hashlib. Neither Python nor what Swift depends on has CRC32C or CRC64NVME, the default of the AWS
# CLI. A loop over bytes would be too slow, so the data is taken as one large integer, a polynomial over GF(2), and folded in halves.
import base64
import hashlib
import zlib
from functools import cached_property, partial
from typing import Callable, Protocol

MIRRORED = bytes(int(f'{byte:08b}'[::-1], 2) for byte in range(256))
# So many bytes stay in the cache of the CPU while they are folded.
PIECE = 2**17


class Checksum(Protocol):
    def update(self, data: bytes | bytearray, /) -> None:
        ...

    def digest(self) -> bytes:
        ...


def multiply(large: int, small: int) -> int:
    product = 0
    for bit in range(small.bit_length()):
        if small >> bit & 1:
            product ^= large << bit
    return product


class Polynomial:
    """Computes remainders of the division by the generator of a CRC."""

    def __init__(self, bits: int) -> None:
        self.bits = bits
        self.width = bits.bit_length() - 1

    def remainder(self, value: int) -> int:
        while (excess := value.bit_length() - 1 - self.width) >= 0:
            value ^= self.bits << excess
        return value

    def power(self, exponent: int) -> int:
        """Returns the remainder of x to the power of `exponent`."""
        result = 1
        for digit in f'{exponent:b}':
            result = self.remainder(multiply(result, result) << int(digit))
        return result

    def fold(self, value: int) -> int:
        """Returns the remainder of a long value."""
        for place, factor in self.folds:
            while high := value >> place:
                value ^= (high << place) ^ multiply(high, factor)
        return self.remainder(value)

    @cached_property
    def folds(self) -> list[tuple[int, int]]:
        """Places near each half of a piece, with their powers. Each bit of a power costs a pass, so those with the fewest are chosen."""
        folds = []
        half = PIECE * 8 // 2
        while half > self.width:
            powers = [self.power(half)]
            for _ in range(half // 32):
                powers.append(self.remainder(powers[-1] << 1))
            folds.append(min(enumerate(powers, half), key=lambda fold: fold[1].bit_count()))
            half //= 2
        return folds


class Crc:
    """A CRC that takes the lowest bit of each byte first, and is inverted at its start and end."""

    def __init__(self, polynomial: Polynomial) -> None:
        self.polynomial = polynomial
        self.value = 0

    def update(self, data: bytes | bytearray) -> None:
        width = self.polynomial.width
        ones = 2**width - 1
        for start in range(0, len(data), PIECE):
            piece = data[start : start + PIECE].translate(MIRRORED)
            dividend = ((self.value ^ ones) << 8 * len(piece)) ^ (int.from_bytes(piece, 'big') << width)
            self.value = self.polynomial.fold(dividend) ^ ones

    def append(self, digest: bytes, size: int) -> None:
        """Continues as if with `size` bytes whose own checksum is `digest`."""
        shifted = multiply(self.value, self.polynomial.power(8 * size))
        self.value = self.polynomial.remainder(shifted) ^ value_of(digest)

    def digest(self) -> bytes:
        return self.value.to_bytes(self.polynomial.width // 8, 'little').translate(MIRRORED)


class ZlibCrc(Crc):
    def update(self, data: bytes | bytearray) -> None:
        self.value = value_of(zlib.crc32(data, int.from_bytes(self.digest(), 'big')).to_bytes(4, 'big'))


def value_of(digest: bytes) -> int:
    return int.from_bytes(digest.translate(MIRRORED), 'little')


def in_base64(digest: bytes) -> str:
    return base64.b64encode(digest).decode()


PREFIX = 'x-amz-checksum-'
# By the name of their header.
CHECKSUMS: dict[str, Callable[[], Checksum]] = {
    f'{PREFIX}crc32': partial(ZlibCrc, Polynomial(0x1_04C11DB7)),
    f'{PREFIX}crc32c': partial(Crc, Polynomial(0x1_1EDC6F41)),
    f'{PREFIX}crc64nvme': partial(Crc, Polynomial(0x1_AD93D23594C93659)),
    f'{PREFIX}md5': hashlib.md5,
    f'{PREFIX}sha1': hashlib.sha1,
    f'{PREFIX}sha256': hashlib.sha256,
    f'{PREFIX}sha512': hashlib.sha512,
}
