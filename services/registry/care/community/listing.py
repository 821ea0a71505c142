"""An entry of the directory. Pure."""

from datetime import date

from contracts.registry.views.community import Listing


class Listed(Listing, frozen=True, kw_only=True):
    """An entry, which stays on record when it is taken out."""

    removed_because: str | None = None


def is_in_use(entry: Listing, day: date) -> bool:
    """Return whether an entry counts on a day: planned rooms do not, nor those whose lease is over."""
    return entry.premises is None or (not entry.premises.planned and day <= (entry.premises.until or day))
