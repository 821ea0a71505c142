"""How many cases wait at the caller's desks."""

from typing import Any, NamedTuple

import msgspec

from chassis.data import direct
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from contracts.desks import Desk, DeskCount, DeskCounts
from contracts.intake.queries import CountDesks
from contracts.intake.views.cases import PageOrder
from contracts.vocabulary import Role
from services.intake.case.authority import Visibility, visibility_of
from services.intake.case.lifecycle import State
from services.intake.case.lists import conditions as terms
from services.intake.case.lists.filters import Filters

_COUNT = """
SELECT count(*), min(c.state_since), count(*) FILTER (WHERE wait.due_at < (SELECT cell_now()))
FROM cases AS c LEFT JOIN case_wait AS wait ON wait.case_id = c.case_id AND wait.state = c.state
WHERE ({whose}) AND {passing}
"""


class _Waiting(NamedTuple):
    """The cases that wait at a desk, and whose desk it is."""

    role: Role
    filters: Filters


_DESKS = {
    Desk.TRIAGE: _Waiting(Role.DISPATCHER, Filters(state=State.REPORTED)),
    Desk.CONFERENCE: _Waiting(Role.DISPATCHER, Filters(state=State.AWAITING_CONFERENCE)),
    Desk.CHECKS: _Waiting(Role.GRID_WORKER, Filters(state=State.ANSWERED)),
    Desk.VISITS: _Waiting(Role.CLERK, Filters(state=State.CHECKED, confidential=False)),
    Desk.ARCHIVE: _Waiting(Role.ARCHIVIST, Filters(archivable=True)),
}
# Whoever can get a case from a colleague.
_COLLEAGUES = tuple(role for role in Role if role not in (Role.RESIDENT, Role.DEPARTMENT, Role.HOTLINE))


def desk_counts(database: Database, principal: Principal, _query: CountDesks) -> DeskCounts:
    """Return what waits at each of the caller's desks."""
    own = {desk: _of_role(each, principal) for desk, each in _DESKS.items() if principal.has(each.role)}
    if principal.has(*_COLLEAGUES):
        own[Desk.HANDED_OVER] = _statement(visibility_of(principal), Filters(handed_to=principal.account))
    with database.reading() as connection:
        counted = direct.rows_of_each(connection, list(own.values()))
    return DeskCounts(
        items=tuple(
            DeskCount(desk=desk, waiting=waiting, oldest=oldest, late=late)
            for desk, ((waiting, oldest, late),) in zip(own, counted, strict=True)
            if waiting or desk is not Desk.HANDED_OVER
        )
    )


def _of_role(waiting: _Waiting, principal: Principal) -> tuple[str, dict[str, Any]]:
    return _statement(_seen_as(waiting.role, visibility_of(principal)), waiting.filters)


def _statement(seen: Visibility, filters: Filters) -> tuple[str, dict[str, Any]]:
    listing = terms.Listing(visibility=seen, places=seen, filters=filters, order=PageOrder.OLDEST)
    whose = " OR ".join(terms.whose(listing))
    return _COUNT.format(whose=whose, passing=terms.passing(listing, None)), terms.given(listing)


def _seen_as(role: Role, visibility: Visibility) -> Visibility:
    """Return what somebody sees in one role alone: not the own reports, nor what a further role shows."""
    own = msgspec.structs.replace(visibility, district=False, reporter_id=None, department=None)
    if role is Role.GRID_WORKER:
        return msgspec.structs.replace(own, community=None)
    if role is Role.CLERK:
        return msgspec.structs.replace(own, grids=())
    return visibility


QUERIES = (answer(CountDesks, desk_counts),)
