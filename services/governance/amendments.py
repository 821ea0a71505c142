"""The public corrections of consultations and small hearings. Pure."""

from msgspec.structs import replace

from contracts.governance.views.courtyard import Amendment


def add_amendment(known: tuple[Amendment, ...], new: Amendment, *, erase: bool) -> tuple[Amendment, ...]:
    """Append a correction. With `erase`, also delete the earlier wordings stored in all corrections."""
    return tuple(replace(each, earlier=()) if erase else each for each in (*known, new))
