"""Limits the nesting of untrusted JSON. What a decoder refuses by itself depends on Python and its stack."""

from itertools import accumulate

import msgspec

MAX_DEPTH = 200
_STEPS = {ord("["): 1, ord("{"): 1, ord("]"): -1, ord("}"): -1}
_OTHER_BYTES = bytes(set(range(256)) - {*_STEPS, ord('"')})


class NestingError(msgspec.DecodeError):
    """Arrays and objects are nested more than `MAX_DEPTH` deep."""


def check_depth(document: bytes | msgspec.Raw | str) -> bytes:
    """Check that JSON is not nested too deeply, and return it as UTF-8. Raises: NestingError."""
    data = document.encode() if isinstance(document, str) else bytes(memoryview(document))
    if data.count(b"[") + data.count(b"{") <= MAX_DEPTH:
        return data
    marks = data.replace(b"\\\\", b"").replace(b'\\"', b"").translate(None, _OTHER_BYTES)
    outside_strings = b"".join(marks.replace(b'""', b"").split(b'"')[::2])
    if MAX_DEPTH + 1 in accumulate(map(_STEPS.__getitem__, outside_strings)):
        raise NestingError(f"JSON is nested more than {MAX_DEPTH} deep")
    return data
