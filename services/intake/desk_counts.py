"""Counts of what is waiting at the caller's desks."""

from typing import Any, NamedTuple

import msgspec
from sqlalchemy import Connection

from chassis.data import direct
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from contracts.desks import Desk, DeskCount, DeskCounts
from contracts.intake.queries import CountDesks
from contracts.intake.views.cases import PageOrder
from contracts.vocabulary import Role
from services.intake.case.authority import Visibility, visibility_of
from services.intake.case.lists import conditions
from services.intake.case.lists.filters import Filters
from services.intake.case.states import State
from services.intake.recurring import reads

_COUNT = """
SELECT count(*), min(c.state_since), count(*) FILTER (WHERE wait.due_at < (SELECT cell_now()))
FROM cases AS c LEFT JOIN case_wait AS wait ON wait.case_id = c.case_id AND wait.state = c.state
WHERE ({whose}) AND {passing}
"""


class _DeskSpec(NamedTuple):
    """The role that owns a desk, and the filters that select its cases."""

    role: Role
    filters: Filters


_DESKS = {
    Desk.TRIAGE: _DeskSpec(Role.DISPATCHER, Filters(state=State.REPORTED)),
    Desk.CONFERENCE: _DeskSpec(Role.DISPATCHER, Filters(state=State.AWAITING_CONFERENCE)),
    Desk.CHECKS: _DeskSpec(Role.GRID_WORKER, Filters(state=State.ANSWERED)),
    Desk.VISITS: _DeskSpec(Role.CLERK, Filters()),
    Desk.ARCHIVE: _DeskSpec(Role.ARCHIVIST, Filters(archivable=True)),
}
# Whoever can get a case from a colleague.
_COLLEAGUES = tuple(role for role in Role if role not in (Role.RESIDENT, Role.DEPARTMENT, Role.HOTLINE))


def desk_counts(database: Database, principal: Principal, _query: CountDesks) -> DeskCounts:
    """Return the number of cases waiting at each of the caller's desks."""
    own = {
        desk: _desk_statement(each, principal) for desk, each in _DESKS.items() if principal.has(each.role)
    }
    if principal.has(Role.INSPECTOR):
        own[Desk.VISITS] = _count_statement(visibility_of(principal), Filters(follow_up=principal.account))
    if principal.has(*_COLLEAGUES):
        own[Desk.HANDED_OVER] = _count_statement(
            visibility_of(principal), Filters(handed_to=principal.account)
        )
    with database.reading() as connection:
        counted = direct.rows_of_each(connection, list(own.values()))
        counts = {
            desk: DeskCount(desk=desk, waiting=waiting, oldest=oldest, late=late)
            for desk, ((waiting, oldest, late),) in zip(own, counted, strict=True)
            if waiting or desk is not Desk.HANDED_OVER
        }
        if Desk.CONFERENCE in counts:
            counts[Desk.CONFERENCE] = _with_problems(counts[Desk.CONFERENCE], connection, principal)
    return DeskCounts(items=tuple(counts.values()))


def _with_problems(cases: DeskCount, connection: Connection, principal: Principal) -> DeskCount:
    """Add the recurring problems that wait for the joint conference."""
    problems = reads.referred(connection, principal)
    if not problems:
        return cases
    now = cell_now(connection)
    return DeskCount(
        desk=cases.desk,
        waiting=cases.waiting + len(problems),
        oldest=min(at for at in (cases.oldest, *(each.referred_at for each in problems)) if at),
        late=cases.late + sum(each.due_at < now for each in problems if each.due_at),
    )


def _desk_statement(spec: _DeskSpec, principal: Principal) -> tuple[str, dict[str, Any]]:
    """Return the SQL and parameters that count the cases at one desk."""
    follow_up = principal.account if spec.role in {Role.GRID_WORKER, Role.CLERK} else None
    filters = msgspec.structs.replace(spec.filters, follow_up=follow_up)
    return _count_statement(_visibility_in_role(spec.role, visibility_of(principal)), filters)


def _count_statement(visibility: Visibility, filters: Filters) -> tuple[str, dict[str, Any]]:
    listing = conditions.Listing(
        visibility=visibility, places=visibility, filters=filters, order=PageOrder.OLDEST
    )
    whose = " OR ".join(conditions.visibility_conditions(listing))
    return _COUNT.format(
        whose=whose, passing=conditions.filter_condition(listing, None)
    ), conditions.sql_parameters(listing)


def _visibility_in_role(role: Role, visibility: Visibility) -> Visibility:
    """Narrow a visibility to one role, leaving out the caller's own reports and other roles."""
    own = msgspec.structs.replace(visibility, district=False, reporter_id=None, department=None)
    if role is Role.GRID_WORKER:
        return msgspec.structs.replace(own, community=None)
    if role is Role.CLERK:
        return msgspec.structs.replace(own, grids=())
    return visibility


QUERIES = (answer(CountDesks, desk_counts),)
