"""Updates to the register in PostgreSQL."""

from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import BYTEA, TIMESTAMP

from chassis.tables.values import name_of
from contracts.registry.views.privacy import HomeNote
from contracts.registry.views.updates import UpdateKind, UpdateState
from services.registry.residents.people.repository import PersonStore
from services.registry.residents.people.sealed_store import SealedStore
from services.registry.residents.updates.update import RegisterUpdate

metadata = sa.MetaData()
_TIME = TIMESTAMP(timezone=True)

updates = sa.Table(
    "register_update",
    metadata,
    sa.Column("update_id", sa.UUID, primary_key=True),
    sa.Column("state", sa.Text, nullable=False),
    sa.Column("building", sa.Text, nullable=False),
    sa.Column("person_id", sa.UUID),
    sa.Column("paused_household", sa.Text),
    sa.Column("content", BYTEA, nullable=False),
    sa.Column("submitted_by", sa.UUID, nullable=False),
    sa.Column("submitted_at", _TIME, nullable=False),
    sa.Column("due_at", _TIME, nullable=False),
    sa.Column("reminded_at", _TIME),
    sa.Column("settled_by", sa.UUID),
    sa.Column("settled_at", _TIME),
)

_OF_PERSON = "WHERE person_id = %(person_id)s ORDER BY submitted_at DESC"
_IN_BUILDINGS_OF = """
WHERE building IN (SELECT place_above(household, 'building') FROM residence WHERE person_id = %(person_id)s)
"""
_HOMES = sa.text("SELECT household FROM residence WHERE person_id = :person_id")
_LABELS: dict[str, str] = {
    UpdateKind.MOVE_IN: "迁入 moved in",
    UpdateKind.MOVE_OUT: "迁出 moved out",
    UpdateKind.BIRTH: "出生 birth",
    UpdateKind.DEATH: "去世 death",
    UpdateKind.PHONE: "换号码 new number",
    UpdateState.WAITING: "待确认 awaits confirmation",
    UpdateState.CONFIRMED: "已确认 confirmed",
    UpdateState.DECLINED: "已退回 declined",
    UpdateState.WITHDRAWN: "已撤回 withdrawn",
    UpdateState.UNDONE: "已撤销 undone",
}


class RegisterUpdates(SealedStore[UUID, RegisterUpdate], table=updates, lock="UPDATE", upsert=True):
    """Updates by id, locked."""

    sealed = as_json = ("content",)


def updates_naming(connection: Connection, person_id: UUID) -> tuple[UUID, ...]:
    """Return the updates that have a person's name and home, whether or not they are linked to the person."""
    person, given = PersonStore.find(connection, [person_id]).get(person_id), {"person_id": person_id}
    if person is None:
        return ()
    homes = set(connection.scalars(_HOMES, given))
    return tuple(
        each.update_id
        for each in RegisterUpdates.read(connection, _IN_BUILDINGS_OF, given)
        for details in (each.content.details, each.content.original)
        if details and details.household in homes and name_of(details.name) == name_of(person.name)
    )


def update_notes(connection: Connection, person_id: UUID) -> tuple[HomeNote, ...]:
    """Return what was handed in about a person, for their own data."""
    found = RegisterUpdates.read(connection, _OF_PERSON, {"person_id": person_id})
    return tuple(HomeNote(at=each.submitted_at, text=_note_text(each)) for each in found)


def _note_text(update: RegisterUpdate) -> str:
    details = update.content.details
    parts = (_LABELS[details.kind], str(details.on), details.phone, details.note, _LABELS[update.state])
    return " · ".join(each for each in (*parts, update.content.reason) if each)
