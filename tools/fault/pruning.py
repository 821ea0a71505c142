"""Prunes the cell in the middle of a run, so that later faults are tested on a pruned cell."""

from datetime import timedelta

from chassis.data.engine import Database
from chassis.pruning import prune
from ops.cell import SERVICES
from ops.errors import OperatorError
from ops.waiting import wait_until
from tools.fault.inconsistencies import Url, find_inconsistencies

_APPLIED_S = 60.0


def prune_checked(url: Url) -> int:
    """Delete all applied events regardless of their age, and return how many were deleted.

    Pruning also deletes the rows that prove that the events were applied, so these rows are checked first.
    Raises: OperatorError.
    """

    def is_applied() -> bool:
        found = find_inconsistencies(url, received=(), departments=())
        return not (found.never_applied or found.applied_out_of_order)

    if not wait_until(is_applied, seconds=_APPLIED_S, pause_s=1.0):
        raise OperatorError("Before pruning, events were not applied or out of order.")
    databases = {service: Database(url(service), pool_size=1) for service in SERVICES}
    try:
        return sum(prune(service, databases, events_kept=timedelta()) for service in databases)
    finally:
        for each in databases.values():
            each.close()
