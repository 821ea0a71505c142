"""Creates messages from events, and marks messages as read."""

from functools import partial
from uuid import UUID, uuid5

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import command
from chassis.processing.events import on
from contracts.dispatch.events import WorkOrderRecalled
from contracts.intake.events import CaseEvent, CaseFollowingChanged, CaseMerged, CaseRestored, CaseSupported
from contracts.notify.commands import MarkRead
from contracts.notify.events import DutyCalled
from contracts.notify.views import ReadReceipt
from contracts.registry.events import PersonDeleted
from services.notify import metrics
from services.notify.message.continuing import build_continuing_messages
from services.notify.message.duty import list_units_to_call
from services.notify.message.followers import BEGINNINGS, NOBODY, CaseFollowers, build_initial_followers
from services.notify.message.message import InvalidCount, build_notes, read, require_reader
from services.notify.message.repeats import skip_repeats
from services.notify.message.repository import (
    DeletedPeople,
    FollowerStore,
    NewMessage,
    Outgoing,
    ReceivedStore,
    Subjects,
)
from services.notify.message.rules import RULES, NotifiedEvent, list_required_relations, needs_followers
from services.notify.message.threads import ReadThreads
from services.notify.message.unit_reminders import gather_reminders
from services.notify.reference.relations import Relation
from services.notify.reference.repository import Addressees
from services.notify.texts.subject import read_subject_change

MAX_MESSAGES_TO_MARK = 100


def notify_recipients(event: NotifiedEvent, uow: UnitOfWork) -> None:
    """Create a message for each user whom an event concerns."""
    event_id = uow.cause
    assert event_id is not None, "an event is its own cause"
    addressees = uow.store(Addressees)

    def people(relation: Relation) -> tuple[UUID, ...]:
        return addressees.get(relation) or ()

    if isinstance(event, CaseEvent) and (subject := read_subject_change(event)) is not None:
        uow.store(Subjects).append(subject)
    outgoing = uow.store(Outgoing)
    caused = gather_reminders(build_notes(event, people, _update_followers(event, uow)), event, uow)
    messages = [NewMessage(event_id, note) for note in skip_repeats(caused, uow)]
    if isinstance(event, WorkOrderRecalled):
        messages += build_continuing_messages(event, people)
    for message in messages:
        outgoing.append(message)
    uow.after_commit(partial(metrics.count, [message.note.template for message in messages]))
    for unit in list_units_to_call(event):
        call = DutyCalled(call_id=uuid5(event_id, unit), unit=unit, number=event.number, at=event.at)
        uow.outbox.event(call, subject=str(call.call_id), sequence=1, ordering_key=unit)


def _update_followers(event: NotifiedEvent, uow: UnitOfWork) -> CaseFollowers:
    """Return the followers of the event's case, and save any change that the event makes to them."""
    followers = uow.store(FollowerStore)
    initial = build_initial_followers(event) if isinstance(event, CaseEvent) else None
    if initial is not None:
        # Another case may have been merged into this one before its own report arrived.
        followers.put(event.case_id, initial.add_followers(followers.get(event.case_id) or NOBODY))
        return initial
    if not needs_followers(event):
        return NOBODY
    own = followers.get(event.case_id) or NOBODY
    if isinstance(event, CaseSupported):
        followers.put(event.case_id, own.add_followers(CaseFollowers(event.supporter_id)))
    if isinstance(event, CaseFollowingChanged):
        account = event.account_id
        followers.put(
            event.case_id,
            own.add_followers(CaseFollowers(account)) if event.follows else own.without(account),
        )
    if isinstance(event, CaseMerged) and not event.incident_id:
        master = followers.get(event.master_id) or NOBODY
        followers.put(event.master_id, master.merge(own))
    for ended in event.ended if isinstance(event, CaseRestored) else ():
        followers.put(ended.case_id, (followers.get(ended.case_id) or NOBODY).without(ended.account_id))
    return own


def _list_follower_keys(event: NotifiedEvent) -> list[UUID]:
    """Return the ids of the cases whose followers must be loaded to handle an event."""
    if isinstance(event, CaseMerged) and not event.incident_id:
        return [event.case_id, event.master_id]
    if isinstance(event, CaseRestored):
        return [event.case_id, *(each.case_id for each in event.ended)]
    return [event.case_id] if needs_followers(event) or isinstance(event, BEGINNINGS) else []


def delete_messages(event: PersonDeleted, uow: UnitOfWork) -> None:
    """Delete the messages of a person whose data was deleted."""
    uow.store(DeletedPeople).append(event.person_id)


def mark_read(command: MarkRead, uow: UnitOfWork) -> ReadReceipt:
    """Mark messages of the caller as read."""
    if not 1 <= len(command.message_ids) <= MAX_MESSAGES_TO_MARK:
        raise InvalidCount(f"from 1 to {MAX_MESSAGES_TO_MARK}", field="message_ids")
    reader = require_reader(uow.principal)
    received = uow.store(ReceivedStore)
    for message_id in command.message_ids:
        received.put(message_id, read(received.get(message_id), reader, now=uow.now))
        if command.threads:
            uow.store(ReadThreads).append(message_id)
    return ReadReceipt(message_ids=command.message_ids)


COMMANDS = (
    command(
        MarkRead,
        mark_read,
        loads=((ReceivedStore, lambda command: list(command.message_ids[:MAX_MESSAGES_TO_MARK])),),
    ),
)
EVENTS = (
    *(
        on(
            event,
            notify_recipients,
            loads=((Addressees, list_required_relations), (FollowerStore, _list_follower_keys)),
        )
        for event in RULES
    ),
    on(PersonDeleted, delete_messages),
)
