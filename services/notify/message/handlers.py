"""Creates messages from events, and marks messages as read."""

from functools import partial
from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import command
from chassis.processing.events import on
from contracts.intake.events import CaseEvent, CaseMerged, CaseSupported
from contracts.notify.commands import MarkRead
from contracts.notify.views import ReadReceipt
from contracts.registry.events import PersonDeleted
from services.notify import metrics
from services.notify.message.followers import BEGINNINGS, NOBODY, Circle, begins
from services.notify.message.message import UnfitNumber, notes, read, reader_of
from services.notify.message.repository import (
    Circles,
    Forgotten,
    NewMessage,
    Outgoing,
    ReceivedStore,
)
from services.notify.message.rules import RULES, Told, asks_for_circle, needed
from services.notify.reference.relations import Relation
from services.notify.reference.repository import Addressees

MOST_AT_ONCE = 100


def tell(event: Told, uow: UnitOfWork) -> None:
    """Send messages to everyone whom an event concerns."""
    event_id = uow.cause
    assert event_id is not None, "an event is its own cause"
    addressees = uow.store(Addressees)

    def people(relation: Relation) -> tuple[UUID, ...]:
        return addressees.get(relation) or ()

    outgoing = uow.store(Outgoing)
    told = [NewMessage(event_id, note) for note in notes(event, people, _circle(event, uow))]
    for message in told:
        outgoing.append(message)
    uow.after_commit(partial(metrics.count, [message.note.template for message in told]))


def _circle(event: Told, uow: UnitOfWork) -> Circle:
    """Return the people behind the event's case, and store what the event says about them."""
    circles = uow.store(Circles)
    begun = begins(event) if isinstance(event, CaseEvent) else None
    if begun is not None:
        # Another case may have been merged into this one before its own report arrived.
        circles.put(event.case_id, begun.joined_by(circles.get(event.case_id) or NOBODY))
        return begun
    if not asks_for_circle(event):
        return NOBODY
    own = circles.get(event.case_id) or NOBODY
    if isinstance(event, CaseSupported):
        circles.put(event.case_id, own.joined_by(Circle(event.supporter_id)))
    if isinstance(event, CaseMerged):
        master = circles.get(event.master_id) or NOBODY
        circles.put(event.master_id, master.joined_by(own))
    return own


def _circles(event: Told) -> list[UUID]:
    if isinstance(event, CaseMerged):
        return [event.case_id, event.master_id]
    return [event.case_id] if asks_for_circle(event) or isinstance(event, BEGINNINGS) else []


def forget(event: PersonDeleted, uow: UnitOfWork) -> None:
    """Delete the messages to somebody whose data was deleted."""
    uow.store(Forgotten).append(event.person_id)


def mark_read(command: MarkRead, uow: UnitOfWork) -> ReadReceipt:
    """Mark messages of the caller as read."""
    if not 1 <= len(command.message_ids) <= MOST_AT_ONCE:
        raise UnfitNumber(f"from 1 to {MOST_AT_ONCE}", field="message_ids")
    reader = reader_of(uow.principal)
    received = uow.store(ReceivedStore)
    for message_id in command.message_ids:
        received.put(message_id, read(received.get(message_id), reader, now=uow.now))
    return ReadReceipt(message_ids=command.message_ids)


COMMANDS = (
    command(
        MarkRead,
        mark_read,
        loads=((ReceivedStore, lambda command: list(command.message_ids[:MOST_AT_ONCE])),),
    ),
)
EVENTS = (
    *(on(event, tell, loads=((Addressees, needed), (Circles, _circles))) for event in RULES),
    on(PersonDeleted, forget),
)
