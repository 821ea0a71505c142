"""Leaves out messages that would only repeat an unread call to the triage list."""

from collections.abc import Iterable, Iterator
from datetime import datetime, timedelta
from uuid import UUID

from chassis.data import direct
from chassis.data.store import Change, Store
from chassis.data.unit_of_work import UnitOfWork
from services.notify.message.message import Note
from services.notify.texts.templates import Template

# The triage list shows every one of these cases, and none of the messages leaves the app.
_CALLS_TO_TRIAGE = frozenset({Template.TO_CLASSIFY, Template.BACK_IN_TRIAGE})
_REPEATED_AFTER = timedelta(hours=1)
_LATEST = """
SELECT max(at) FROM message WHERE person = %(person)s AND template = %(template)s AND read_at IS NULL
"""

_Key = tuple[UUID, str]


class LatestUnread(Store[_Key, datetime]):
    """The time of the latest unread message, by person and template."""

    def load_many(self, keys: list[_Key]) -> dict[_Key, datetime]:
        """Read the times without a lock: at worst, two simultaneous batches each add a message."""
        found = {}
        for person, template in keys:
            ((at,),) = direct.rows(self.connection, _LATEST, {"person": person, "template": template})
            if at is not None:
                found[person, template] = at
        return found

    def save_many(self, changes: list[Change[_Key, datetime]]) -> None:
        """Write nothing, since the times are saved with their messages."""


def skip_repeats(notes: Iterable[Note], uow: UnitOfWork) -> Iterator[Note]:
    """Yield the messages, skipping repeated requests to classify new reports.

    Such a request is skipped if its recipient already has an unread one from the last hour.
    """
    for note in notes:
        if note.template in _CALLS_TO_TRIAGE:
            unread = uow.store(LatestUnread)
            key = (note.person, note.template.value)
            latest = unread.get(key)
            if latest is not None and note.at - latest < _REPEATED_AFTER:
                continue
            unread.put(key, note.at)
        yield note
