"""Spells Chinese in Latin letters, for logins and codes. Pure."""


def to_pinyin(text: str) -> str:
    """Return a text in lower-case pinyin without tones; characters without a reading are left out."""
    # Few processes ever make a login or a code.
    from anyascii import anyascii  # noqa: PLC0415

    return anyascii(text).lower()
