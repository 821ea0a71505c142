"""Work orders 工单, their deadlines, and the messages to and from departments."""

import sqlalchemy as sa

from chassis.data.engine import Database
from chassis.features import (
    NAMES_STAFF,
    NO_DEADLINE,
    ONLY_IDS,
    Every,
    Feature,
    ReplyQueues,
    WhenDue,
    erased,
    impersonal,
    kept,
)
from services.blackout import CASE_ID, TextTable
from services.dispatch import metrics
from services.dispatch.hooks import CASE_TEXTS
from services.dispatch.responsibility import queries as responsibility_queries
from services.dispatch.work_order import (
    absences,
    city_deadlines,
    counts,
    deadline_queries,
    draft_handlers,
    handlers,
    models,
    queries,
    routes,
    timer_handlers,
    todos,
)
from services.dispatch.work_order.drafts import queries as draft_queries
from services.dispatch.work_order.matters import MATTERS
from services.dispatch.work_order.replies import outcomes
from services.dispatch.work_order.replies.handlers import ReplyProcessor

_OF_ORDERS = sa.column("order_id").in_(
    sa.select(models.work_order.c.id).where(models.work_order.c.case_id == CASE_ID)
)
REPLIES = ReplyProcessor("dispatch")


def _count_open(database: Database) -> None:
    """Refresh the gauges of open orders and of orders waiting for the guidance centre."""
    metrics.show_open(queries.count_open(database))
    metrics.show_backlog(queries.count_backlog(database))
    metrics.show_waiting(queries.count_waiting(database))


_NEXT_TIMER = sa.text("SELECT min(at) FROM due")

WORK_ORDERS = Feature(
    commands=(*routes.COMMANDS, *draft_handlers.COMMANDS),
    queries=(
        *queries.QUERIES,
        *outcomes.QUERIES,
        *counts.QUERIES,
        *deadline_queries.QUERIES,
        *draft_queries.QUERIES,
    ),
    events=(*handlers.EVENTS, *absences.EVENTS, *city_deadlines.EVENTS),
    timers=(
        Every("count_open", _count_open, seconds=5.0, first_only=True, wakes_at=NO_DEADLINE),
        WhenDue("watch_the_clock", timer_handlers.run_all_due, wakes_at=_NEXT_TIMER),
    ),
    reply_queues=(
        # A small window keeps a department that sends very many messages from holding up the others.
        ReplyQueues(
            name="departments",
            run=REPLIES.process,
            find=responsibility_queries.list_reply_queues,
            window=16,
            linger_s=0.1,
        ),
    ),
    tables=(
        erased("work_order", "work_order_result", "work_order_statement", "work_order_timeline"),
        kept("work_order_case", why=ONLY_IDS),
        kept("unit_approvers", why=NAMES_STAFF),
        impersonal("case_absence", "deadline", "due", "refused_reply", "work_order_part", "work_order_told"),
    ),
    hooks=(
        CASE_TEXTS.attach(
            TextTable("work_order", "id", ("denied_text", "ending", "parties", "plan")),
            TextTable("work_order_result", "id", ("text", "contact"), _OF_ORDERS),
            TextTable("work_order_statement", "id", ("text", "legal_basis"), _OF_ORDERS),
            TextTable("work_order_timeline", "position", ("detail",), _OF_ORDERS),
        ),
    ),
    matters=MATTERS,
    todos=todos.TODOS,
)
