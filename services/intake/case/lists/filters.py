"""Filters and cursors of case lists. Pure."""

from datetime import datetime
from typing import Annotated, NamedTuple
from uuid import UUID

import msgspec

from chassis.cursors import Cursors
from chassis.local_time import get_day_start
from chassis.principal import Principal, require_account_id
from chassis.refusal import Invalid
from contracts.intake.commands.exports import ExportFilters
from contracts.intake.queries import ListCases
from contracts.intake.views.cases import CaseSummary, PageOrder
from services.danger_order import DangerRank, rank_danger
from services.intake.case.model.states import State
from services.intake.reference.values import is_code
from services.intake.search import terms
from services.intake.search.terms import SearchTerms
from services.wording import is_printable_line

_MAX_STREET_LENGTH = 120


class Filters(msgspec.Struct, frozen=True, kw_only=True):
    """The filters of a case list.

    `mine` selects the caller's own cases. `sought` holds the terms of a text search. `since` (inclusive) and
    `until` (exclusive) limit the report time. `categories` are those of a group; see `expand_group`.

    `unfinished` selects cases that are neither closed nor set aside. `archivable` selects cases that the
    archivist can archive now. `handed_to` selects cases last handed over to that colleague. `follow_up`
    selects cases that this account may check or make the return visit for. `ever_in` selects cases that are,
    or once were, in that community or grid. `to_redact` selects confidential cases that are assigned to a
    department but not yet redacted. `callers` selects the reports that the hotline took from these people.
    `street` selects the cases of the communities that belong to the street office of this name.
    `related` adds related cases after the exact matches of a search. `at_window` selects, or leaves out, the
    applications that wait for the window's check. `without_private` leaves out private matters other than
    applications, unless the search is for their number.
    """

    state: State | None = None
    community: str | None = None
    grid: str | None = None
    category: str | None = None
    categories: tuple[str, ...] = ()
    lead: str | None = None
    mine: bool = False
    sought: SearchTerms | None = None
    since: datetime | None = None
    until: datetime | None = None
    unfinished: bool = False
    archivable: bool = False
    handed_to: UUID | None = None
    follow_up: UUID | None = None
    ever_in: str | None = None
    confidential: bool | None = None
    to_redact: bool = False
    unheard: bool = False
    time_claimed: bool = False
    live_danger: bool = False
    callers: tuple[UUID, ...] = ()
    street: str | None = None
    related: bool = False
    at_window: bool | None = None
    without_private: bool = False


def parse_filters(principal: Principal, request: ListCases | ExportFilters, *, mine: bool = False) -> Filters:
    """Validate the filters of a request and convert them.

    Raises: Invalid for a malformed filter; Forbidden if `mine` is set and the caller has no account.
    """
    if mine:
        require_account_id(principal)
    is_handed = isinstance(request, ListCases) and request.handed_over
    since = request.since or None
    until = request.until or None
    if since is not None and until is not None and since >= until:
        raise Invalid("the period must end after it begins", field="until")
    return Filters(
        state=_parse_state(request.state),
        community=_parse_code(request.community, "community"),
        grid=_parse_code(request.grid, "grid"),
        category=_parse_code(request.category, "category"),
        lead=_parse_code(request.lead, "lead"),
        mine=mine,
        sought=None if request.q is None else terms.parse_search(request.q),
        since=None if since is None else get_day_start(since),
        until=None if until is None else get_day_start(until),
        archivable=isinstance(request, ListCases) and request.archivable,
        handed_to=require_account_id(principal) if is_handed else None,
        follow_up=require_account_id(principal)
        if isinstance(request, ListCases) and request.follow_up
        else None,
        ever_in=_parse_code(request.ever_in, "ever_in") if isinstance(request, ListCases) else None,
        confidential=request.confidential if isinstance(request, ListCases) else None,
        to_redact=isinstance(request, ListCases) and request.to_redact,
        unheard=isinstance(request, ListCases) and request.unheard,
        time_claimed=isinstance(request, ListCases) and request.time_claimed,
        live_danger=isinstance(request, ListCases) and request.live_danger,
        street=_parse_street(request.street) if isinstance(request, ListCases) else None,
        related=isinstance(request, ListCases) and request.related and request.q is not None,
        without_private=isinstance(request, ListCases) and request.without_private,
    )


def _parse_state(value: str | None) -> State | None:
    if value is None:
        return None
    try:
        return State(value)
    except ValueError as error:
        raise Invalid("not one of the choices", field="state") from error


def _parse_street(name: str | None) -> str | None:
    if name is not None and not is_printable_line(name, _MAX_STREET_LENGTH):
        raise Invalid("not one of the choices", field="street")
    return name


def _parse_code(value: str | None, field: str) -> str | None:
    if value is not None and not is_code(value):
        raise Invalid("not a valid code", field=field)
    return value


class Cursor(NamedTuple):
    """The sort key of a page's last case, after which the next page starts.

    `due_at` and `rank` are set only when the list is ordered by due time. Once the exact matches of
    a search have ended, `related` counts the related cases that were listed.
    """

    reported_at: datetime
    case_id: UUID
    order: PageOrder
    due_at: datetime | None = None
    related: Annotated[int, msgspec.Meta(ge=1)] | None = None
    rank: DangerRank = DangerRank.NONE

    @property
    def params(self) -> dict[str, object]:
        """The values of the parameters in `conditions.CURSOR_KEY`."""
        return {
            "last_rank": int(self.rank),
            "last_due_at": self.due_at,
            "last_reported_at": self.reported_at,
            "last_id": self.case_id,
        }

    @classmethod
    def of(cls, last: CaseSummary, order: PageOrder) -> Cursor:
        """Return the cursor that points at the last case of a page."""
        if order is PageOrder.DUE:
            rank = rank_danger(
                danger=last.danger,
                certain=last.certain,
                denied=last.danger_denied,
                resembles=last.resembles_danger,
            )
            return cls(last.reported_at, last.case_id, order, last.due_at, rank=rank)
        return cls(last.reported_at, last.case_id, order)


CURSORS = Cursors(Cursor)
