"""The city's tickets whose replies are due, as to-dos."""

from collections.abc import Iterator
from datetime import timedelta

import sqlalchemy as sa

from chassis.data.sql import Query
from chassis.features import SelectedTodos
from chassis.principal import Principal
from contracts.todos import TodoKind
from contracts.vocabulary import Role
from services.intake.case.lists.desks import build_listing
from services.intake.case.lists.filters import Filters
from services.intake.case.model.tables import cases
from services.intake.case.queries.todos import select_cases
from services.intake.hotline.replies import select_replied
from services.intake.hotline.tickets import UNFINISHED, tickets
from services.todos import NOW
from services.visibility import get_visibility

# Until then, there is nothing for the hotline to chase.
_NOTICE = timedelta(days=1)


def _select(principal: Principal) -> Iterator[Query]:
    listing = build_listing(get_visibility(principal), Filters())
    query = select_cases(
        TodoKind.TICKET, listing, since=cases.c.reported_at, due_at=tickets.c.due_at, city_due_at=sa.null()
    )
    yield query.join(tickets, tickets.c.case_id == cases.c.case_id).where(
        tickets.c.due_at < NOW + _NOTICE,
        tickets.c.case_id.in_(sa.text(UNFINISHED).columns(case_id=sa.Uuid)),
        tickets.c.case_id.not_in(select_replied()),
    )


TODOS = (SelectedTodos((TodoKind.TICKET,), (Role.HOTLINE,), _select),)
