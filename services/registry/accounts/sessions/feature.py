"""The end of residents' sessions, and changes of their phone numbers."""

from chassis.data.engine import Database
from chassis.features import AfterChanges, Every, Feature
from services.registry.accounts.sessions import handlers, phone_handlers, phone_queries, queries, todos


def _review_accounts(database: Database) -> None:
    """Update residents' accounts after register changes, and send a message to each replaced phone number."""
    handlers.review_accounts(database)
    phone_handlers.notify_old_numbers(database)


SESSIONS = Feature(
    commands=(*handlers.COMMANDS, *phone_handlers.COMMANDS),
    queries=(*queries.QUERIES, *phone_queries.QUERIES),
    timers=(
        AfterChanges("review_accounts", _review_accounts, seconds=1.0, eager=True),
        Every("review_absent", handlers.review_absent, seconds=3600.0, exclusive=True),
    ),
    todos=todos.TODOS,
)
