"""Deletes expired and unused data."""

from typing import Protocol

import structlog

log = structlog.get_logger()


class Expiring(Protocol):
    """A store whose expired entries can be deleted."""

    def delete_expired(self) -> int:
        """Delete the expired entries, and return their number."""


def clean_up(*stores: Expiring) -> None:
    """Delete the expired entries of each store. A store that fails does not hold up the others."""
    for each in stores:
        name = type(each).__name__.lower()
        try:
            removed = each.delete_expired()
        except Exception as error:  # noqa: BLE001 - the next run tries again
            log.warning("gateway.not_swept", swept=name, error=type(error).__name__)
        else:
            if removed:
                log.info("gateway.swept", swept=name, removed=removed)
