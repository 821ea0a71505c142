"""The public corrections of consultations and small hearings. Pure."""

from msgspec.structs import replace

from contracts.governance.views.courtyard import Amendment


def appended(known: tuple[Amendment, ...], new: Amendment, *, erase: bool) -> tuple[Amendment, ...]:
    """Return the corrections with one more; `erase` removes every wording that any of them replaced."""
    return tuple(replace(each, earlier=()) if erase else each for each in (*known, new))
