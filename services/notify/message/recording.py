"""Saves messages that are not about a case, and notifies their recipients' open pages."""

from collections.abc import Sequence
from functools import partial

from chassis.data.unit_of_work import UnitOfWork
from contracts.envelope import uuid7
from contracts.notify.events import MessagesStored
from services.notify import metrics
from services.notify.message.message import Note
from services.notify.message.repository import NewMessage, Outgoing

_BATCH_SIZE = 1000


def save_messages(notes: Sequence[Note], uow: UnitOfWork) -> None:
    """Save the messages that the current event causes."""
    assert uow.cause is not None, "an event is its own cause"
    outgoing = uow.store(Outgoing)
    for note in notes:
        outgoing.append(NewMessage(uow.cause, note))
    for first in range(0, len(notes), _BATCH_SIZE):
        batch = str(uuid7())
        stored = MessagesStored(recipients=tuple(each.person for each in notes[first : first + _BATCH_SIZE]))
        uow.outbox.event(stored, subject=batch, sequence=1, ordering_key=batch)
    uow.after_commit(partial(metrics.count, [each.template for each in notes]))
