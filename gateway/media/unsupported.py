"""Recognizes files that people choose by mistake, so that a refusal can name them."""

_SIGNATURES = (
    (b"GIF8", "gif"),
    (b"BM", "other_picture"),
    (b"II*\x00", "other_picture"),
    (b"MM\x00*", "other_picture"),
    (b"\xd0\xcf\x11\xe0", "office_file"),
    (b"PK\x03\x04", "archive"),
    (b"Rar!", "archive"),
    (b"7z\xbc\xaf\x27\x1c", "archive"),
)
# Major brands of ISO 14496-12.
_BRANDS = {b"avif": "other_picture", b"avis": "other_picture"}
# The first entry of Word's, Excel's and WPS's files.
_OFFICE = b"[Content_Types].xml"


def detect_kind(head: bytes) -> str | None:
    """Identify a file by its first bytes; return its name in `contracts.details.VALUES`, or None."""
    if not head:
        return "empty"
    if head[4:8] == b"ftyp":
        return _BRANDS.get(head[8:12])
    if _OFFICE in head:
        return "office_file"
    return next((kind for signature, kind in _SIGNATURES if head.startswith(signature)), None)
