"""Incidents, and the answers to the reports that were merged."""

import sqlalchemy as sa

from chassis.features import AfterChanges, Feature, NoOpenMatters, WhenDue, erased, kept
from services.blackout import CASE_ID, TextTable
from services.intake.case.hooks import AFTER_REPORT, AFTER_SAVE, EXTEND_LIST, JOIN_REPORT, TAKE_OVER
from services.intake.hooks import CASE_TEXTS
from services.intake.incident import reminders, todos
from services.intake.incident.answers import handlers as answer_handlers
from services.intake.incident.answers.answering import take_as_answer
from services.intake.incident.answers.queries import add_answers
from services.intake.incident.joining import attaching
from services.intake.incident.joining import handlers as joining_handlers
from services.intake.incident.models import incidents
from services.intake.incident.needs import handlers as need_handlers
from services.intake.incident.needs import queries as need_queries
from services.intake.incident.needs import raising
from services.intake.incident.overview import handlers as overview_handlers
from services.intake.incident.running import handlers as running_handlers
from services.intake.incident.running.proposals import propose_all
from services.intake.incident.running.resuming import resume_all
from services.intake.incident.running.timers import advance_all

_WHILE_CURRENT = sa.select(sa.func.cell_now()).where(sa.exists().where(incidents.c.ended_at.is_(None)))

INCIDENTS = Feature(
    commands=(
        *running_handlers.COMMANDS,
        *joining_handlers.COMMANDS,
        *answer_handlers.COMMANDS,
        *overview_handlers.COMMANDS,
        *need_handlers.COMMANDS,
    ),
    queries=(
        *running_handlers.QUERIES,
        *joining_handlers.QUERIES,
        *answer_handlers.QUERIES,
        *overview_handlers.QUERIES,
        *need_queries.QUERIES,
    ),
    events=reminders.EVENTS,
    timers=(
        WhenDue("run_incidents", advance_all, wakes_at=_WHILE_CURRENT),
        WhenDue("remind_of_incidents", reminders.remind_all, wakes_at=_WHILE_CURRENT),
        AfterChanges("resume_incidents", resume_all, seconds=2.0),
        AfterChanges("propose_incidents", propose_all, seconds=5.0, max_interval_s=15.0),
        AfterChanges("join_incidents", joining_handlers.update_members, seconds=2.0),
        AfterChanges("ask_households", answer_handlers.ask_all_reporters, seconds=3.0),
    ),
    tables=(erased("incident", "incident_log", "shared_result", "help_request"), kept("merged_answer")),
    hooks=(
        JOIN_REPORT.attach(attaching.join_by_rule),
        TAKE_OVER.attach(attaching.merge, take_as_answer),
        AFTER_REPORT.attach(raising.note_yes),
        AFTER_SAVE.attach(raising.note_need),
        EXTEND_LIST.attach(add_answers),
        CASE_TEXTS.attach(
            TextTable("shared_result", "cycle", ("text",), sa.column("main_id") == CASE_ID),
            TextTable("help_request", "case_id", ("decisions",)),
            TextTable("incident_log", "position", ("text",), sa.column("incident_id") == CASE_ID),
            TextTable("incident", "incident_id", ("title", "latest"), sa.column("incident_id") == CASE_ID),
        ),
    ),
    matters=NoOpenMatters(
        "An incident is a case of an area, and nothing waits for the reporters who joined it. Those who have "
        "died or left are taken off the list of call-backs. A help request is about a whole home, so it "
        "waits for the dispatcher whatever becomes of its reporter."
    ),
    todos=(*todos.TODOS, *need_queries.TODOS),
)
