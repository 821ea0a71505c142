"""Counts of what is waiting at the caller's desks."""

from functools import lru_cache
from typing import Any, NamedTuple

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.sql import inline
from chassis.principal import Principal
from chassis.processing.queries import answer
from contracts.desks import Desk, DeskCount, DeskCounts
from contracts.intake.queries import CountDesks
from contracts.intake.views.cases import PageOrder
from contracts.vocabulary import Role
from services.intake.case.authority import Visibility, get_visibility
from services.intake.case.lists import conditions
from services.intake.case.lists.conditions import Listing
from services.intake.case.lists.expressions import IS_CURRENT_WAIT
from services.intake.case.lists.filters import Filters
from services.intake.case.models import cases, waits
from services.intake.case.states import State
from services.intake.recurring import reads

_COUNT = sa.select(
    sa.func.count(),
    sa.func.min(cases.c.state_since),
    sa.func.count().filter(waits.c.due_at < sa.select(sa.func.cell_now()).scalar_subquery()),
).outerjoin_from(cases, waits, IS_CURRENT_WAIT)


class _DeskSpec(NamedTuple):
    """The role that owns a desk, and the filters that select its cases."""

    role: Role
    filters: Filters


_DESKS = {
    Desk.TRIAGE: _DeskSpec(Role.DISPATCHER, Filters(state=State.REPORTED, at_window=False)),
    Desk.CONFERENCE: _DeskSpec(Role.DISPATCHER, Filters(state=State.AWAITING_CONFERENCE)),
    Desk.CHECKS: _DeskSpec(Role.GRID_WORKER, Filters(state=State.ANSWERED)),
    Desk.VISITS: _DeskSpec(Role.CLERK, Filters()),
    Desk.WINDOW: _DeskSpec(Role.CLERK, Filters(state=State.REPORTED, at_window=True)),
    Desk.ARCHIVE: _DeskSpec(Role.ARCHIVIST, Filters(archivable=True)),
}
_ONLY_WITH_WORK = (Desk.HANDED_OVER, Desk.WINDOW)
# Whoever can get a case from a colleague.
_COLLEAGUES = tuple(role for role in Role if role not in (Role.RESIDENT, Role.DEPARTMENT, Role.HOTLINE))


def count_desks(database: Database, principal: Principal, _query: CountDesks) -> DeskCounts:
    """Return the number of cases waiting at each of the caller's desks."""
    own = _list_desks(principal)
    if not own:
        return DeskCounts(items=())
    with database.reading() as connection:
        found = {
            Desk(desk): DeskCount(desk=Desk(desk), waiting=waiting, oldest=oldest, late=late)
            for waiting, oldest, late, desk in connection.execute(_select_counts(tuple(own.items())))
        }
        counts = {desk: found[desk] for desk in own if found[desk].waiting or desk not in _ONLY_WITH_WORK}
        if Desk.CONFERENCE in counts:
            counts[Desk.CONFERENCE] = _add_problems(counts[Desk.CONFERENCE], connection, principal)
    return DeskCounts(items=tuple(counts.values()))


def _add_problems(count: DeskCount, connection: Connection, principal: Principal) -> DeskCount:
    """Add the recurring problems that wait for the joint conference."""
    problems = reads.list_referred(connection, principal)
    if not problems:
        return count
    now = cell_now(connection)
    return DeskCount(
        desk=count.desk,
        waiting=count.waiting + len(problems),
        oldest=min(at for at in (count.oldest, *(each.referred_at for each in problems)) if at),
        late=count.late + sum(each.due_at < now for each in problems if each.due_at),
    )


def _list_desks(principal: Principal) -> dict[Desk, Listing]:
    """Return the caller's desks, each with the list of its cases."""
    visibility = get_visibility(principal)
    desks = {}
    for desk, (role, filters) in _DESKS.items():
        if principal.has(role):
            follow_up = principal.account if desk in {Desk.CHECKS, Desk.VISITS} else None
            own = msgspec.structs.replace(filters, follow_up=follow_up)
            desks[desk] = _build_listing(_narrow_to_role(role, visibility), own)
    if principal.has(Role.INSPECTOR):
        desks[Desk.VISITS] = _build_listing(visibility, Filters(follow_up=principal.account))
    if principal.has(*_COLLEAGUES):
        desks[Desk.HANDED_OVER] = _build_listing(visibility, Filters(handed_to=principal.account))
    return desks


def _build_listing(visibility: Visibility, filters: Filters) -> Listing:
    return Listing(visibility=visibility, places=visibility, filters=filters, order=PageOrder.OLDEST)


@lru_cache(256)
def _select_counts(desks: tuple[tuple[Desk, Listing], ...]) -> sa.CompoundSelect[*tuple[Any, ...]]:
    """Select one row of counts for each desk. The query is cached, because screens ask for it often."""
    rows = (
        _COUNT.add_columns(inline(desk)).where(conditions.is_visible(each), conditions.passes_filters(each))
        for desk, each in desks
    )
    return sa.union_all(*rows)


def _narrow_to_role(role: Role, visibility: Visibility) -> Visibility:
    """Narrow a visibility to one role, leaving out the caller's own reports and other roles."""
    own = msgspec.structs.replace(visibility, district=False, reporter_id=None, department=None)
    if role is Role.GRID_WORKER:
        return msgspec.structs.replace(own, community=None)
    if role is Role.CLERK:
        return msgspec.structs.replace(own, grids=())
    return visibility


QUERIES = (answer(CountDesks, count_desks),)
