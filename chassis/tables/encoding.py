"""Turns the bytes of a file into text. Pure."""

from chassis.tables.errors import InvalidFile

# Among all encodings, a short list of Chinese names is often taken for another language.
_ENCODINGS = ["utf_8", "gb18030", "utf_16"]


def detect_encoding(content: bytes) -> str | None:
    """Return the encoding of a text, or None. One that the text declares is ignored, as it is often wrong."""
    from charset_normalizer import from_bytes  # noqa: PLC0415 - few processes ever read a file

    # `threshold=1` accepts messy text, since tables are full of signs, codes and rare characters.
    matches = from_bytes(content, cp_isolation=_ENCODINGS, threshold=1, preemptive_behaviour=False)
    # Prefer UTF-8: Chinese in UTF-8 is often valid GB 18030 too, while the reverse is very rare.
    best = min(matches, key=lambda each: each.encoding != "utf_8", default=None)
    return best.encoding if best else None


def decode(content: bytes) -> str:
    """Return the text of a file, without its byte order mark. Raises: InvalidFile."""
    if encoding := detect_encoding(content):
        return content.decode(encoding).removeprefix("\ufeff")
    raise InvalidFile("encoding")
