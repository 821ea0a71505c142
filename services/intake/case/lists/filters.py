"""The filters and cursors of case lists, within what the caller may see. Pure."""

from datetime import datetime
from typing import NamedTuple
from uuid import UUID

import msgspec

from chassis.cursors import Cursors
from chassis.local_time import first_moment
from chassis.principal import Principal, own_account
from chassis.refusal import Invalid
from contracts.intake.commands.exports import ExportFilters
from contracts.intake.queries import ListCases
from contracts.intake.views.cases import CaseSummary, PageOrder
from services.intake.case.lifecycle import State
from services.intake.case.search import terms
from services.intake.case.search.terms import Sought
from services.intake.reference.values import is_code


class Filters(msgspec.Struct, frozen=True, kw_only=True):
    """What a case must be like; `mine` for the caller's own, `sought` for what it says.

    It was reported from the day `since` up to, not including, `until`. If `unfinished`, it is neither closed
    nor set aside; if `archivable`, the archivist can archive it now. `handed_to` is the colleague to whom it
    was handed over last. `ever_in` is a community or a grid where it is, or was before a reorganisation.
    A case `to_redact` is confidential, with a department, and has no redaction.
    """

    state: State | None = None
    community: str | None = None
    grid: str | None = None
    category: str | None = None
    lead: str | None = None
    mine: bool = False
    sought: Sought | None = None
    since: datetime | None = None
    until: datetime | None = None
    unfinished: bool = False
    archivable: bool = False
    handed_to: UUID | None = None
    ever_in: str | None = None
    confidential: bool | None = None
    to_redact: bool = False


def asked_for(principal: Principal, asked: ListCases | ExportFilters, *, mine: bool = False) -> Filters:
    """Return the filters that a caller has named.

    Raises: Invalid for one that makes no sense; Forbidden where nobody's own cases are asked for.
    """
    if mine:
        own_account(principal)
    is_handed = isinstance(asked, ListCases) and asked.handed_over
    since, until = asked.since or None, asked.until or None
    if since is not None and until is not None and since >= until:
        raise Invalid(field="until")
    return Filters(
        state=_state(asked.state),
        community=_code(asked.community, "community"),
        grid=_code(asked.grid, "grid"),
        category=_code(asked.category, "category"),
        lead=_code(asked.lead, "lead"),
        mine=mine,
        sought=None if asked.q is None else terms.sought(asked.q),
        since=None if since is None else first_moment(since),
        until=None if until is None else first_moment(until),
        archivable=isinstance(asked, ListCases) and asked.archivable,
        handed_to=own_account(principal) if is_handed else None,
        ever_in=_code(asked.ever_in, "ever_in") if isinstance(asked, ListCases) else None,
        confidential=asked.confidential if isinstance(asked, ListCases) else None,
        to_redact=isinstance(asked, ListCases) and asked.to_redact,
    )


def _state(value: str | None) -> State | None:
    if value is None:
        return None
    try:
        return State(value)
    except ValueError as error:
        raise Invalid(field="state") from error


def _code(value: str | None, field: str) -> str | None:
    if value is not None and not is_code(value):
        raise Invalid(field=field)
    return value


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
