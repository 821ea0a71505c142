"""Deletes a person's data 删除个人信息. Records that refer to the person remain, but are anonymous."""

from datetime import datetime
from typing import ClassVar
from uuid import UUID

import msgspec
import sqlalchemy as sa
import structlog

from chassis.context import Context
from chassis.crypto.period_keys import UNREADABLE_AFTER
from chassis.data.engine import Database
from chassis.data.store import Journal
from chassis.data.unit_of_work import UnitOfWork
from contracts.intake.erasure import DeletedPerson, Wording
from contracts.registry.events import PersonDeleted
from services.registry.accounts.handlers import define_account
from services.registry.accounts.repository import AccountStore
from services.registry.accounts.sessions.repository import ChangedAccounts
from services.registry.care.canvasses.repository import Targets
from services.registry.care.rounds.watch_events import report_deletion
from services.registry.committees.succession import remove_person
from services.registry.privacy.erasures import PersonsToErase
from services.registry.residents.imports.excerpts import erase_mentions
from services.registry.residents.people import reads
from services.registry.residents.people.caller_repository import Callers, callers_with
from services.registry.residents.people.repository import PersonStore, corrections_of
from services.registry.residents.people.settings import person_settings
from services.registry.residents.updates.repository import updates_naming

log = structlog.get_logger()

# In the place of the name of somebody's account.
NOBODY = "—"
_MOST_CORRECTIONS = 100
# What was written about a home while the person lived there. What names somebody else is theirs, and stays.
_AT_HOME = """
DELETE FROM {table} written USING residence r
WHERE r.person_id = ANY(:ids) AND r.household = written.household AND r.valid_from <= written.{at}::date
AND (r.valid_to IS NULL OR written.{at}::date <= r.valid_to) AND written.person_id IS NULL
"""
# In the order of their references.
_STATEMENTS = (
    _AT_HOME.format(table="diary_entry", at="at"),
    _AT_HOME.format(table="commitment", at="made_at"),
    "DELETE FROM diary_entry WHERE person_id = ANY(:ids)",
    "DELETE FROM diary_version WHERE person_id = ANY(:ids)",
    "DELETE FROM commitment WHERE person_id = ANY(:ids)",
    "DELETE FROM canvass_target WHERE person_id = ANY(:ids)",
    (
        "UPDATE list_release SET person_ids = ARRAY(SELECT p FROM unnest(person_ids) p WHERE p <> ALL(:ids)) "
        "WHERE person_ids && CAST(:ids AS uuid[])"
    ),
    "DELETE FROM roll_ruling WHERE person_id = ANY(:ids)",
    """WITH gone AS (DELETE FROM credential WHERE account_id = ANY(:ids) AND of_member RETURNING account_id),
    factors AS (DELETE FROM second_factor WHERE account_id IN (SELECT account_id FROM gone))
    DELETE FROM invitation WHERE account_id IN (SELECT account_id FROM gone)""",
    "DELETE FROM party_offer WHERE person_id = ANY(:ids)",
    "DELETE FROM team_member WHERE person_id = ANY(:ids)",
    "DELETE FROM volunteer_service WHERE person_id = ANY(:ids)",
    "DELETE FROM noted_caller WHERE caller_id = ANY(:callers)",
    "DELETE FROM person_correction WHERE person_id = ANY(:ids)",
    "DELETE FROM register_update WHERE person_id = ANY(:ids) OR update_id = ANY(:updates)",
    "DELETE FROM contact WHERE account_id = ANY(:ids)",
    "DELETE FROM announced_to WHERE person_id = ANY(:ids)",
    "DELETE FROM delivery WHERE next_at IS NOT NULL AND CAST(notice->>'person_id' AS uuid) = ANY(:ids)",
    """WITH gone AS (DELETE FROM phone_change WHERE person_id = ANY(:ids) RETURNING change_id)
    DELETE FROM delivery USING gone WHERE delivery_id = change_id""",
    "DELETE FROM sign_out WHERE person_id = ANY(:ids)",
    "DELETE FROM login_code WHERE person_id = ANY(:ids)",
    "DELETE FROM residence WHERE person_id = ANY(:ids)",
    "DELETE FROM ownership WHERE person_id = ANY(:ids)",
    "DELETE FROM person WHERE person_id = ANY(:ids)",
    # Nobody can answer what is left open.
    "UPDATE data_request SET state = 'done' WHERE person_id = ANY(:ids) AND state IN ('open', 'checked')",
    "UPDATE data_request SET text = NULL, answer = NULL WHERE person_id = ANY(:ids)",
)
_RECORD = sa.text(
    "INSERT INTO person_deletion (person_id, deleted_at, nameless) "
    "VALUES (:person_id, :deleted_at, :nameless) ON CONFLICT DO NOTHING"
)
# The nameless stay out of the key file, which would delete them from a younger backup too.
_DELETED = sa.text(
    "SELECT person_id, deleted_at FROM person_deletion WHERE NOT nameless OR person_id = ANY(:listed)"
)


class Deletion(msgspec.Struct, frozen=True, kw_only=True):
    """A person to delete, with the callers who were noted under the same name and phone.

    `nameless` is true if nobody has asked for it, but the key to the person's data was destroyed.
    """

    person_id: UUID
    deleted_at: datetime
    callers: tuple[UUID, ...]
    updates: tuple[UUID, ...] = ()
    nameless: bool = False


class Deletions(Journal[Deletion]):
    """Persons to delete, after everything else about them has been written."""

    flush_order: ClassVar[int] = 10

    def write_many(self, rows: list[Deletion]) -> None:
        """Delete the persons' data."""
        given = {
            "ids": [row.person_id for row in rows],
            "callers": [each for row in rows for each in row.callers],
            "updates": [each for row in rows for each in row.updates],
        }
        for statement in _STATEMENTS:
            self.connection.execute(sa.text(statement), given)
        self.connection.execute(_RECORD, [msgspec.structs.asdict(row) for row in rows])


def reapply_deletions(database: Database) -> None:
    """Record deletions outside the database, and repeat those that a restored backup has undone."""
    periods = person_settings().vault.periods
    if periods is None:
        return
    with database.writing(Context.for_system()) as uow:
        known = {
            row[0]: row[1] for row in uow.connection.execute(_DELETED, {"listed": list(periods.deleted)})
        }
        for person_id in periods.deleted.keys() - known.keys():
            delete_person(uow, person_id, at=periods.deleted[person_id])
        now = uow.now
    if new := {
        each: at for each, at in known.items() if now - at <= UNREADABLE_AFTER and each not in periods.deleted
    }:
        periods.note_deleted(new, now=now)


def delete_person(uow: UnitOfWork, person_id: UUID, *, at: datetime, stated_name: str = "") -> None:
    """Delete all data that identifies a person or a guest, and have the other services do so too."""
    known = uow.store(PersonStore).get(person_id) or uow.store(Callers).get(person_id)
    callers = () if known is None else callers_with(uow.connection, phone=known.phone, name=known.name)
    wording = _wording_of(person_id, callers, stated_name, uow)
    to_erase = DeletedPerson(
        person_id=person_id,
        deleted_at=at,
        callers=callers,
        community=reads.community_of(uow.connection, person_id),
        wording=wording,
    )
    uow.store(PersonsToErase).put(person_id, to_erase)
    report_deletion(person_id, uow)
    uow.store(Targets).erase_door_notes(person_id)
    erase_mentions(uow.connection, (*wording.passages, *wording.numbers))
    updates = updates_naming(uow.connection, person_id, names=wording.passages, numbers=wording.numbers)
    record_deletion(Deletion(person_id=person_id, deleted_at=at, callers=callers, updates=updates), uow)
    uow.after_commit(lambda: log.info("person.deleted"))


def _wording_of(person_id: UUID, callers: tuple[UUID, ...], stated_name: str, uow: UnitOfWork) -> Wording:
    """Return every name and number that a person has or had on record."""
    present = (uow.store(PersonStore).get(person_id), *map(uow.store(Callers).get, callers))
    values = [pair for each in present if each is not None for pair in msgspec.structs.asdict(each).items()]
    for _, earlier in corrections_of(uow.connection, person_id, limit=_MOST_CORRECTIONS):
        values += earlier.items()
    names = {stated_name, *(value for field, value in values if field == "name" and value)}
    numbers = {value for field, value in values if field in {"phone", "id_number"} and value}
    return Wording(
        passages=tuple(sorted(each for each in names if len(each) > 1)), numbers=tuple(sorted(numbers))
    )


def record_deletion(deletion: Deletion, uow: UnitOfWork) -> None:
    """Delete a person's rows, close their account and publish the event, without decrypting anything."""
    person_id = deletion.person_id
    uow.store(Deletions).append(deletion)
    remove_person(person_id, uow, name=NOBODY)
    known = uow.store(AccountStore).get(person_id)
    if known is not None:
        closed = msgspec.structs.replace(
            known.value, display_name=NOBODY, roles=(), community=None, closed_at=uow.now
        )
        define_account(closed, uow)
        uow.store(ChangedAccounts).append(person_id)
    subject = f"deletion:{person_id}"
    uow.outbox.event(PersonDeleted(person_id=person_id), subject=subject, sequence=1, ordering_key=subject)
