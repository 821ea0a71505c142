"""The timer that reminds committees to count."""

from sqlalchemy import text

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import the_system
from contracts.envelope import uuid7
from contracts.governance.events import VoteNotCounted

# A vote that is locked is in somebody's hands just now; if nobody begins the count, the next run finds it.
_REMIND = text("""
UPDATE vote SET reminded_at = cell_now() WHERE id IN (
    SELECT id FROM vote
    WHERE state = 'closed' AND reminded_at IS NULL AND closes_at <= cell_now() - interval '24 hours'
    ORDER BY id FOR UPDATE SKIP LOCKED)
RETURNING id, community, closes_at
""")


def remind_all(database: Database) -> None:
    """Remind the committee, once, of every vote that closed a day ago and that nobody counts."""
    with database.writing(Context(principal=the_system(), correlation_id=str(uuid7()))) as uow:
        for vote_id, community, closed_at in uow.connection.execute(_REMIND).all():
            event = VoteNotCounted(vote_id=vote_id, community=community, closed_at=closed_at, at=uow.now)
            uow.outbox.event(event, subject=f"count:{vote_id}", sequence=1, ordering_key=str(vote_id))
