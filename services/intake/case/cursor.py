"""The cursors of case lists. Pure."""

from datetime import datetime
from typing import NamedTuple
from uuid import UUID

from chassis.cursors import Cursors
from contracts.intake.views.cases import CaseSummary, PageOrder


class Cursor(NamedTuple):
    """The last case of a page; the next page begins after it, in the same order.

    `danger` and `due_at` are those of a list by due time.
    """

    reported_at: datetime
    case_id: UUID
    order: PageOrder
    danger: bool | None = None
    due_at: datetime | None = None

    @classmethod
    def of(cls, last: CaseSummary, order: PageOrder) -> "Cursor":
        """Return the cursor of a page by its last case."""
        if order is PageOrder.DUE:
            return cls(last.reported_at, last.case_id, order, last.danger, last.due_at)
        return cls(last.reported_at, last.case_id, order)


CURSORS = Cursors(Cursor)
