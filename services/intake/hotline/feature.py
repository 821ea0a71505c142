"""Questions answered on the spot, the city's tickets and historical cases."""

from chassis.features import NAMES_STAFF, Feature, NoOpenMatters, erased, impersonal, kept
from services.intake.hooks import DELETE_HASHES, ERASE_MENTIONS
from services.intake.hotline import (
    columns,
    dangers,
    deletion,
    history,
    progress,
    questions,
    ticket_results,
    tickets,
    todos,
)

HOTLINE = Feature(
    commands=(
        *questions.COMMANDS,
        *tickets.COMMANDS,
        *dangers.COMMANDS,
        *columns.COMMANDS,
        *history.COMMANDS,
    ),
    queries=(
        *questions.QUERIES,
        *tickets.QUERIES,
        *ticket_results.QUERIES,
        *dangers.QUERIES,
        *progress.QUERIES,
        *columns.QUERIES,
        *history.QUERIES,
    ),
    tables=(
        erased("answered_question", "historical_case", "ticket_danger"),
        kept("history_import", why=NAMES_STAFF),
        impersonal("city_ticket", "column_mapping"),
    ),
    hooks=(
        ERASE_MENTIONS.attach(deletion.erase_in_questions, deletion.erase_in_history),
        DELETE_HASHES.attach("DELETE FROM ticket_danger WHERE case_id = CAST(:case_id AS uuid)"),
    ),
    matters=NoOpenMatters("An open ticket, and a danger found in one, is a report. The rest is history."),
    todos=todos.TODOS,
)
