"""Deletes the rows of a person, at their request or when their arrival is undone."""

from datetime import datetime
from typing import ClassVar
from uuid import UUID

import msgspec
import sqlalchemy as sa

from chassis.data.store import Journal
from chassis.data.unit_of_work import UnitOfWork
from contracts.registry.events import PersonDeleted
from services.registry.accounts.handlers import define_account
from services.registry.accounts.repository import AccountStore
from services.registry.accounts.sessions.repository import ChangedAccounts
from services.registry.committees.succession import remove_person

# In the place of the name of somebody's account.
NOBODY = "—"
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
