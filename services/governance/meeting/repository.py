"""Meetings, agenda items and resolutions in PostgreSQL."""

from datetime import datetime
from typing import ClassVar, NamedTuple
from uuid import UUID

from chassis.data.table_store import TableJournal, TableStore
from services.governance.meeting.attendance import Attendance
from services.governance.meeting.certifying import Certification
from services.governance.meeting.lifecycle import State
from services.governance.meeting.meeting import Item, Meeting, Resolution
from services.governance.meeting.models import (
    agenda_item,
    agenda_timeline,
    certification,
    conference_attendance,
    meeting,
    resolution,
)


class Meetings(TableStore[UUID, Meeting], table=meeting, lock="UPDATE"):
    """The meetings of one unit of work, locked."""

    flush_order: ClassVar[int] = -2


class Items(TableStore[UUID, Item], table=agenda_item, lock="UPDATE"):
    """The agenda items of one unit of work, locked. Written after the meetings that they refer to."""

    flush_order: ClassVar[int] = -1

    def lock_waiting(self) -> list[Item]:
        """Lock and return the items that wait for a meeting, oldest first."""
        found = self.lock_where("WHERE state = 'waiting' ORDER BY id FOR UPDATE", {})
        items = [item for each in found if (item := self.get(each.id)) and item.state is State.WAITING]
        return sorted(items, key=lambda item: (item.escalated_at, item.id))

    def lock_for_meeting(self, meeting_id: UUID) -> list[Item]:
        """Lock and return the items of a meeting, including this unit of work's changes."""
        found = self.lock_where("WHERE meeting_id = %(id)s ORDER BY id FOR UPDATE", {"id": meeting_id})
        items = {each.id: each for each in found} | self._kept | self._staged
        return [each for each in items.values() if each.meeting_id == meeting_id]


class Resolutions(TableStore[UUID, Resolution], table=resolution):
    """The resolutions; they never change."""


class Certifications(TableStore[UUID, Certification], table=certification):
    """The certified resolutions; they never change."""


class Attendances(TableStore[UUID, Attendance], table=conference_attendance):
    """The attendance of each meeting, protected by the lock on the meeting."""


class Entry(NamedTuple):
    """A line of an item's timeline; `late` marks a fact that had no effect."""

    item_id: UUID
    at: datetime
    kind: str
    step: str
    state: str
    by: str
    late: bool


class Timeline(TableJournal[Entry], table=agenda_timeline):
    """The timelines of items."""
