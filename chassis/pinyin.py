"""Spells Chinese in Latin letters, for logins, codes and misspelt names. Pure."""


def to_pinyin(text: str) -> str:
    """Return a text in lower-case pinyin without tones; characters without a reading are left out."""
    # Few processes ever need it.
    from anyascii import anyascii  # noqa: PLC0415

    return anyascii(text).lower()
