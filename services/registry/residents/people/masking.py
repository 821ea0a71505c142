"""Masked personal data, for callers who do not need all of it. Pure."""

_ID_HEAD, _ID_TAIL, _ID_LENGTH = 6, 4, 15
_PHONE_HEAD, _PHONE_TAIL = 3, 4


def mask_name(text: str) -> str:
    """Mask a name, including its length: `张三` -> `张*`."""
    return f"{text[:1]}*"


def mask_id_number(text: str | None) -> str | None:
    """Mask a document's number: `140303199001011234` -> `140303********1234`, a passport `H******01`."""
    if text is not None and len(text) < _ID_LENGTH:
        return f"{text[:1]}******{text[-2:]}"
    return None if text is None else f"{text[:_ID_HEAD]}********{text[-_ID_TAIL:]}"


def mask_phone(text: str | None) -> str | None:
    """Mask a phone number: `13800000001` -> `138****0001`."""
    return None if text is None else f"{text[:_PHONE_HEAD]}****{text[-_PHONE_TAIL:]}"


def mask_address(text: str | None) -> str | None:
    """Show only that there is an address."""
    return None if text is None else "****"
