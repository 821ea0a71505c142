"""The timers of votes: opening, closing, and reminders to count."""

from uuid import UUID

from msgspec import UNSET
from sqlalchemy import text

from chassis.context import Context
from chassis.data.engine import Database
from contracts.governance.events import VoteNotCounted
from services.governance.vote import automatic
from services.governance.vote.persistence import load
from services.governance.vote.repository import Votes

# Skip a locked vote, which somebody is working on. If it stays uncounted, the next run finds it.
_REMIND = text("""
UPDATE vote SET reminded_at = cell_now() WHERE id IN (
    SELECT id FROM vote
    WHERE state = 'closed' AND reminded_at IS NULL AND closes_at <= cell_now() - interval '24 hours'
    ORDER BY id FOR UPDATE SKIP LOCKED)
RETURNING id, community, closes_at, presiding
""")


def run_all(database: Database) -> None:
    """Open, extend and close the votes that are due, each in a transaction of its own.

    Raises: the first error, after all votes have been tried.
    """
    with database.reading() as connection:
        due = Votes.list_due(connection)
    failed: list[Exception] = []
    for vote_id in due:
        try:
            _apply_timed_steps(database, vote_id)
        except Exception as error:  # noqa: BLE001 - raised below, after the other votes
            failed.append(error)
    if failed:
        raise failed[0]


def _apply_timed_steps(database: Database, vote_id: UUID) -> None:
    """Apply a vote's timed steps that are due, and then its automatic steps.

    Each has its own transaction, because a count reads what the previous step has stored.
    """
    context = Context.for_system()
    with database.writing(context) as uow:
        goes_on = load(vote_id, uow).automatic
    while goes_on:
        with database.writing(context) as uow:
            goes_on = automatic.take_next_step(load(vote_id, uow), uow)


def remind_all(database: Database) -> None:
    """Remind the committee once of each vote that closed a day ago and is still uncounted."""
    with database.writing(Context.for_system()) as uow:
        for vote_id, community, closed_at, members in uow.connection.execute(_REMIND).all():
            presiding = tuple(UUID(each["person_id"]) for each in members) or UNSET
            event = VoteNotCounted(
                vote_id=vote_id, community=community, closed_at=closed_at, at=uow.now, presiding=presiding
            )
            uow.outbox.event(event, subject=f"count:{vote_id}", sequence=1, ordering_key=str(vote_id))
