"""An entry of the directory. Pure."""

from datetime import date

from contracts.registry.views.community import Listing


class StoredListing(Listing, frozen=True, kw_only=True):
    """A directory entry as stored; a removed entry is kept, with the reason."""

    removed_because: str | None = None


def is_in_use(entry: Listing, day: date) -> bool:
    """Return whether an entry is in use on a day; planned premises and expired leases are not."""
    return entry.premises is None or (not entry.premises.planned and day <= (entry.premises.until or day))
