"""Questions answered on the spot, the city's tickets and historical cases."""

import sqlalchemy as sa

from chassis.features import (
    NAMES_STAFF,
    NO_DEADLINE,
    AfterChanges,
    Every,
    Feature,
    NoOpenMatters,
    WhenDue,
    erased,
    impersonal,
    kept,
)
from services.blackout import CASE_ID, TextTable
from services.intake.case.hooks import EXTEND_VIEW
from services.intake.hooks import CASE_TEXTS, DELETE_HASHES, ERASE_MENTIONS
from services.intake.hotline import (
    changes,
    columns,
    dangers,
    deadlines,
    deletion,
    history,
    open_tickets,
    progress,
    questions,
    replies,
    reply_feed,
    returns,
    ticket_results,
    tickets,
    todos,
)
from services.intake.hotline.case_view import add_tickets
from services.intake.hotline.importing import queries as import_queries

# The reply to a merged ticket quotes the result of its main case.
_OF_CASE = sa.or_(sa.column("case_id") == CASE_ID, sa.column("handled_as") == CASE_ID)

HOTLINE = Feature(
    commands=(
        *questions.COMMANDS,
        *tickets.COMMANDS,
        *replies.COMMANDS,
        *returns.COMMANDS,
        *changes.COMMANDS,
        *dangers.COMMANDS,
        *columns.COMMANDS,
        *history.COMMANDS,
    ),
    queries=(
        *questions.QUERIES,
        *tickets.QUERIES,
        *import_queries.QUERIES,
        *open_tickets.QUERIES,
        *ticket_results.QUERIES,
        *reply_feed.QUERIES,
        *dangers.QUERIES,
        *progress.QUERIES,
        *columns.QUERIES,
        *history.QUERIES,
    ),
    timers=(
        Every("settle_tickets", replies.settle_tickets, seconds=60.0, eager=True, exclusive=True),
        AfterChanges(
            "pass_on_city_deadlines",
            deadlines.pass_on_deadlines,
            seconds=2.0,
            eager=True,
            max_interval_s=30.0,
        ),
        WhenDue("remind_of_city_deadlines", deadlines.remind_holders, wakes_at=NO_DEADLINE),
    ),
    tables=(
        erased("answered_question", "historical_case", "ticket_danger", "ticket_reply"),
        kept("history_import", why=NAMES_STAFF),
        impersonal("city_ticket", "column_mapping", "ticket_link"),
    ),
    hooks=(
        EXTEND_VIEW.attach(add_tickets),
        CASE_TEXTS.attach(TextTable("ticket_reply", "sequence", ("text",), _OF_CASE)),
        ERASE_MENTIONS.attach(deletion.erase_in_questions, deletion.erase_in_history),
        DELETE_HASHES.attach(
            "DELETE FROM ticket_danger WHERE CAST(case_id AS text) = ANY(CAST(:case_ids AS text[]))"
        ),
    ),
    matters=NoOpenMatters("An open ticket, and a danger found in one, is a report. The rest is history."),
    todos=(*todos.TODOS, *replies.TODOS),
)
