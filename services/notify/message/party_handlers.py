"""Tells the other parties of a mediation of its news, and takes back what they may no longer know."""

from typing import ClassVar

import sqlalchemy as sa

from chassis.data.store import Journal
from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import on
from contracts.intake.events import CasePartiesInformed
from services.notify.message.message import Note
from services.notify.message.recording import save_messages
from services.notify.texts.matters import MatterTemplate

_TAKE_BACK = sa.text("""
DELETE FROM message
WHERE person = ANY(:excluded) AND at <= :at AND case_id = :case_id AND starts_with(template, 'mediation.')
""")


class MessageDeletions(Journal[CasePartiesInformed]):
    """When people are excluded from a mediation, deletes the messages that they have got about it."""

    flush_order: ClassVar[int] = 30

    def write_many(self, rows: list[CasePartiesInformed]) -> None:
        """Run the deletions. They come after new messages are saved, so that those are not sent either."""
        params = [{"case_id": each.case_id, "excluded": list(each.excluded), "at": each.at} for each in rows]
        self.connection.execute(_TAKE_BACK, params)


def notify_parties(event: CasePartiesInformed, uow: UnitOfWork) -> None:
    """Notify the parties. The messages name neither the case nor its place."""
    if event.excluded:
        uow.store(MessageDeletions).append(event)
    if event.news is not None:
        template = MatterTemplate(f"mediation.{event.news}")
        save_messages(
            [Note(each, template, event.case_id, "", None, event.at) for each in event.parties], uow
        )


EVENTS = (on(CasePartiesInformed, notify_parties),)
