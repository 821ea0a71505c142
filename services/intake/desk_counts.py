"""Counts of what is waiting at the caller's desks."""

from functools import lru_cache
from typing import Any

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.sql import inline
from chassis.principal import Principal
from chassis.processing.queries import answer
from contracts.desks import Desk, DeskCount, DeskCounts
from contracts.intake.queries import CountDesks
from services.intake.case.lists import conditions
from services.intake.case.lists.conditions import Listing
from services.intake.case.lists.desks import list_desks
from services.intake.case.lists.expressions import IS_CURRENT_WAIT
from services.intake.case.models import cases, waits
from services.intake.recurring import reads

_COUNT = sa.select(
    sa.func.count(),
    sa.func.min(cases.c.state_since),
    sa.func.count().filter(waits.c.due_at < sa.select(sa.func.cell_now()).scalar_subquery()),
).outerjoin_from(cases, waits, IS_CURRENT_WAIT)
_ONLY_WITH_WORK = (Desk.HANDED_OVER, Desk.WINDOW)


def count_desks(database: Database, principal: Principal, _query: CountDesks) -> DeskCounts:
    """Return the number of cases waiting at each of the caller's desks."""
    own = list_desks(principal)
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


@lru_cache(256)
def _select_counts(desks: tuple[tuple[Desk, Listing], ...]) -> sa.CompoundSelect[*tuple[Any, ...]]:
    """Select one row of counts for each desk. The query is cached, because screens ask for it often."""
    rows = (
        _COUNT.add_columns(inline(desk)).where(conditions.is_visible(each), conditions.passes_filters(each))
        for desk, each in desks
    )
    return sa.union_all(*rows)


QUERIES = (answer(CountDesks, count_desks),)
