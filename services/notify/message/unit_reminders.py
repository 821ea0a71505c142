"""Adds the centre's reminders about one unit's orders to its unread message about that unit."""

from collections.abc import Iterable, Iterator
from datetime import datetime, timedelta
from typing import ClassVar, NamedTuple
from uuid import UUID

from chassis.data import direct
from chassis.data.store import Change, Store
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import COMMUNITY_WORK
from contracts.dispatch.events import WorkOrderCardShown, WorkOrderEvent
from contracts.vocabulary import Urgency
from services.notify.message.message import Note
from services.notify.message.rules import NotifiedEvent
from services.notify.texts.templates import Template
from services.notify.texts.variants import MORE

# The to-dos show every one of these orders, and none of the messages leaves the app.
_TO_CENTRE = frozenset({Template.ORDER_NOT_SIGNED, Template.ORDER_OVERDUE_ELSEWHERE})
_GATHERED_FOR = timedelta(hours=1)
_LATEST = """
SELECT event_id, at FROM message
WHERE person = %(person)s AND template = %(template)s AND read_at IS NULL AND figures ->> 'unit' = %(unit)s
ORDER BY at DESC LIMIT 1
"""
_ADD = """
UPDATE message
SET figures = figures
    || jsonb_build_object(%(name)s::text, coalesce((figures ->> %(name)s)::int, 0) + %(added)s)
WHERE event_id = %(event_id)s AND person = %(person)s AND template = %(template)s
"""


class _Key(NamedTuple):
    person: UUID
    template: str
    unit: str


class _Unread(NamedTuple):
    """An unread message, and how many reminders this unit of work has `added` to its count."""

    event_id: UUID
    at: datetime
    added: int = 0


class UnreadReminders(Store[_Key, _Unread]):
    """Each person's latest unread reminder of a template about a department or community."""

    # After the messages have been inserted.
    flush_order: ClassVar[int] = 15

    def load_many(self, keys: list[_Key]) -> dict[_Key, _Unread]:
        """Read without a lock: at worst, two simultaneous batches each add a message."""
        return {
            key: _Unread(*row) for key in keys for row in direct.rows(self.connection, _LATEST, key._asdict())
        }

    def save_many(self, changes: list[Change[_Key, _Unread]]) -> None:
        """Add each message's further reminders to its stored count, in key order to avoid deadlocks."""
        for key, unread in sorted((each.key, each.new) for each in changes if each.new.added):
            # `name` is the key under which a message's `figures` hold the count.
            direct.execute(self.connection, _ADD, key._asdict() | unread._asdict() | {"name": MORE})


def gather_reminders(notes: Iterable[Note], event: NotifiedEvent, uow: UnitOfWork) -> Iterator[Note]:
    """Yield the messages to store, folding reminders about one unit into a single message.

    If the person has an unread reminder about the unit from the last hour, its count is raised instead. An
    urgent order always gets its own message.
    """
    assert uow.cause is not None, "an event is its own cause"
    for note in notes:
        if (
            note.template not in _TO_CENTRE
            or not isinstance(event, WorkOrderEvent)
            or event.urgency is Urgency.URGENT
        ):
            yield note
            continue
        department = event.party if isinstance(event, WorkOrderCardShown) else event.department
        # All communities share one department code.
        unit = event.community if department == COMMUNITY_WORK else department
        store = uow.store(UnreadReminders)
        key = _Key(note.person, note.template.value, unit)
        unread = store.get(key)
        # If this batch has raised a message's count, keep adding to it: replacing it would lose that count.
        if unread is not None and (unread.added or note.at - unread.at < _GATHERED_FOR):
            store.put(key, unread._replace(added=unread.added + 1))
        else:
            store.put(key, _Unread(uow.cause, note.at))
            yield note._replace(figures={**(note.figures or {}), "unit": unit})
