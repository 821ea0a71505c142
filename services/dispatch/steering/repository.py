"""Supervisions, the notes of departments and duty numbers in PostgreSQL."""

from datetime import datetime
from typing import NamedTuple
from uuid import UUID

import msgspec

from chassis.data.table_store import TableJournal, TableStore
from services.dispatch.steering.steps import Supervision
from services.dispatch.work_order.models import duty_phone, supervision, work_order_note


class Supervisions(TableStore[UUID, Supervision], table=supervision, lock="UPDATE", upsert=True):
    """The supervision of each case, locked."""


class Note(NamedTuple):
    """A note that only its `unit` reads: a department, or a community."""

    note_id: UUID
    case_id: UUID
    unit: str
    at: datetime
    author: UUID | None
    text: str


class Notes(TableJournal[Note], table=work_order_note):
    """The notes of departments; they never change."""


class DutyNumber(msgspec.Struct, frozen=True, kw_only=True):
    """A unit's duty number, and who set it last."""

    unit: str
    phone: str
    set_at: datetime
    set_by: UUID | None


class DutyNumbers(TableStore[str, DutyNumber], table=duty_phone, upsert=True):
    """Duty numbers by unit."""
