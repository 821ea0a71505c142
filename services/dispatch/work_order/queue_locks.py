"""Keeps a department's reconcile apart from the transactions that send it messages about orders.

A department may drop the offers that come before the answer to its reconcile. So an order must either be
committed before the reconcile reads the open ones, or enter the outbox after the answer is committed.
"""

from typing import ClassVar

from chassis.data import direct
from chassis.data.outbox import Outbox
from chassis.data.store import Journal

_ALONE = "SELECT pg_advisory_xact_lock(hashtext('queue ' || %(department)s))"
_SHARED = (
    "SELECT pg_advisory_xact_lock_shared(hashtext('queue ' || department)) "
    "FROM unnest(%(departments)s::text[]) department"
)


class QueueLocks(Journal[str]):
    """Locks on the queues of the departments that a unit of work sends messages to.

    Senders take a shared lock, so they do not wait for each other.
    """

    flush_order: ClassVar[int] = Outbox.flush_order - 1

    def write_many(self, rows: list[str]) -> None:
        """Take a shared lock on each of these departments' queues until the commit.

        This waits for a running reconciliation of the department, and makes a new one wait.
        """
        direct.execute(self.connection, _SHARED, {"departments": sorted(set(rows))})

    def lock_alone(self, department: str) -> None:
        """Take the exclusive lock on a department's queue until the commit.

        This waits for transactions that are sending to the department, and makes new senders wait.
        """
        direct.execute(self.connection, _ALONE, {"department": department})
