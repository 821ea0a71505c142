"""Persons, residences and the record of disclosures in PostgreSQL."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any, ClassVar
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.crypto.sealing import ColumnRef
from chassis.data import bulk, direct
from chassis.data.store import Change, Journal, Store
from chassis.data.table_store import TableJournal, TableStore
from chassis.yielding import iter_yielding
from services.registry.hooks import SIGN_OUT
from services.registry.residents.people.correction import Correction, Earlier
from services.registry.residents.people.facts import FACTS, decode_facts, get_known_facts
from services.registry.residents.people.identity import Register, RegisteredPerson
from services.registry.residents.people.models import corrections, persons, residences
from services.registry.residents.people.person import Household, Person, Residence
from services.registry.residents.people.register_change import RegisterChange
from services.registry.residents.people.sealed import compute_indexes, decrypt_person, encrypt_person
from services.registry.residents.people.settings import get_person_settings

_LIVING = sa.text(
    "SELECT person_id, household, relation, valid_from, valid_to FROM residence "
    "WHERE person_id = ANY(:ids) AND valid_to IS NULL ORDER BY person_id FOR UPDATE"
)
_HOLDERS = sa.text("SELECT id_number_index, person_id FROM person WHERE id_number_index = ANY(:indexes)")
# Each part of the union has an index of its own.
_KNOWN_BY = sa.text("""
SELECT p.person_id, p.name, p.birthday, p.id_number, p.id_kind, p.phone, p.address, p.died_on, p.facts,
    r.household, r.relation, r.valid_from, r.valid_to,
    ARRAY(SELECT household FROM residence WHERE person_id = p.person_id) AS homes
FROM person p LEFT JOIN LATERAL (
    SELECT * FROM residence WHERE person_id = p.person_id ORDER BY valid_from DESC LIMIT 1
) r ON true
WHERE p.person_id IN (
    SELECT person_id FROM person WHERE id_number_index = ANY(:indexes)
    UNION SELECT person_id FROM person WHERE phone_index = ANY(:indexes)
    UNION SELECT person_id FROM residence WHERE household = ANY(:households)
)
""")
_HEADS = sa.text(
    "SELECT household, person_id FROM residence "
    "WHERE household = ANY(:households) AND relation = 'head' AND valid_to IS NULL"
)
_HOUSEHOLDS = sa.text(
    "SELECT code, valid_from, valid_to, place_above(code, 'community') AS community FROM place "
    "WHERE code = ANY(:codes) AND tier = 'household'"
)
_LEFT = sa.text("SELECT max(valid_to) FROM residence WHERE person_id = :person_id")
_KNOWN = sa.text("SELECT count(*) FROM person WHERE person_id = ANY(:ids)")
_REVEAL = sa.text(
    "INSERT INTO reveal (person_id, revealed_to, fields, reason, confidential) "
    "VALUES (:person_id, :revealed_to, :fields, :reason, :confidential)"
)
_END = "ON CONFLICT (person_id, valid_from) DO UPDATE SET valid_to = EXCLUDED.valid_to"
# A move on the first day of a residence takes its place.
_REPLACE = f"{_END}, household = EXCLUDED.household, relation = EXCLUDED.relation"


_RESIDENCES = sa.text(
    "SELECT person_id, household, relation, valid_from, valid_to FROM residence "
    "WHERE person_id = :person_id ORDER BY valid_from DESC FOR UPDATE"
)
_CORRECT_RESIDENCE = sa.text(
    "UPDATE residence SET household = :household, relation = :relation, valid_from = :valid_from, "
    "valid_to = :valid_to WHERE person_id = :person_id AND valid_from = :before"
)
_CORRECTIONS = sa.text(
    "SELECT correction_id, at, corrected_by, reason, earlier FROM person_correction "
    "WHERE person_id = :person_id ORDER BY at DESC, correction_id LIMIT :limit"
)
_CORRECTIONS_AT_HOME = sa.text(
    "SELECT person_id, correction_id, earlier FROM person_correction JOIN residence USING (person_id) "
    "WHERE household = ANY(:homes) AND valid_to IS NULL"
)
_locate_earlier = partial(ColumnRef, corrections.name, column="earlier")
_QUEUE_REVIEWS = """
INSERT INTO account_review (person_id, signed_out) SELECT person_id, cause IS NOT NULL
FROM json_to_recordset(%(rows)s::json) AS change (person_id uuid, cause text)
"""
# A person who has never signed in has no session to end.
_SIGN_OUT = """
INSERT INTO sign_out (person_id, cause, signed_out_by) SELECT person_id, cause, changed_by
FROM json_to_recordset(%(rows)s::json) AS change (person_id uuid, cause text, changed_by text)
JOIN person USING (person_id)
WHERE cause = 'requested' OR EXISTS (SELECT FROM account WHERE account_id = person_id)
"""


class Corrections(TableJournal[Correction], table=corrections):
    """Corrections of persons; the replaced values are encrypted."""

    flush_order: ClassVar[int] = 7

    @classmethod
    def to_row(cls, value: Correction) -> dict[str, Any]:
        """Encrypt the earlier values."""
        text = msgspec.json.encode(value.earlier).decode()
        sealed = get_person_settings().vault.seal(text, _locate_earlier(value.correction_id))
        return super().to_row(value) | {"earlier": sealed}


class PersonStore(TableStore[UUID, Person], table=persons, lock="UPDATE", upsert=True):
    """Persons by id, encrypted in the database."""

    flush_order: ClassVar[int] = 4

    @classmethod
    def from_row(cls, row: Mapping[str, Any]) -> Person:
        """Decrypt a person. Raises: UnsealableError."""
        return decrypt_person(row, get_person_settings().vault)

    @classmethod
    def to_row(cls, value: Person) -> dict[str, Any]:
        """Encrypt a person."""
        return encrypt_person(value, get_person_settings().vault)


class ResidenceStore(Store[UUID, Residence]):
    """Current residences by person."""

    flush_order: ClassVar[int] = 6

    def load_many(self, keys: list[UUID]) -> dict[UUID, Residence]:
        """Read and lock the residences that have not ended."""
        rows = self.connection.execute(_LIVING, {"ids": keys}).mappings()
        return {row["person_id"]: msgspec.convert(row, Residence) for row in rows}

    def save_many(self, changes: list[Change[UUID, Residence]]) -> None:
        """Write residences, after those that have ended."""
        _upsert_residences(self.connection, [change.new for change in changes], _REPLACE)


class EndedResidences(Journal[Residence]):
    """Residences that end."""

    flush_order: ClassVar[int] = 5

    def write_many(self, rows: list[Residence]) -> None:
        """Store the end dates of the residences."""
        _upsert_residences(self.connection, rows, _END)


class CorrectedResidences(Journal[Residence]):
    """Corrected residences that keep their first day. They are written after the places that they name."""

    flush_order: ClassVar[int] = 3

    def write_many(self, rows: list[Residence]) -> None:
        """Overwrite the residences."""
        values = [msgspec.structs.asdict(each) for each in rows]
        bulk.update(self.connection, residences, values, key=("person_id", "valid_from"))


def _upsert_residences(connection: Connection, values: Sequence[Residence], on_conflict: str) -> None:
    rows = [msgspec.structs.asdict(value) for value in values]
    bulk.insert(connection, residences, rows, on_conflict=on_conflict)


def load_households(connection: Connection, codes: Collection[str]) -> dict[str, Household]:
    """Return the households with these codes."""
    rows = connection.execute(_HOUSEHOLDS, {"codes": [code for code in codes if "\0" not in code]})
    return {row.code: Household(*row) for row in rows}


def find_by_id_number(connection: Connection, numbers: Collection[bytes]) -> dict[bytes, UUID]:
    """Return the person id for each of these keyed hashes of identity numbers."""
    rows = connection.execute(_HOLDERS, {"indexes": list(numbers)})
    return {bytes(index): person_id for index, person_id in rows}


def load_register(connection: Connection, persons: Iterable[Person], households: Collection[str]) -> Register:
    """Load the persons of these households, and those with the same numbers or phones as `persons`."""
    vault = get_person_settings().vault
    found = {
        index
        for person in iter_yielding(persons)
        for each in compute_indexes(person, vault).values()
        for index in each
    }
    params = {"indexes": list(found), "households": [code for code in households if "\0" not in code]}
    rows = connection.execute(_KNOWN_BY, params).mappings()
    return Register(_decrypt_registered_person(row) for row in iter_yielding(rows))


def _decrypt_registered_person(row: sa.RowMapping) -> RegisteredPerson:
    person = decrypt_person(row, get_person_settings().vault)
    latest = None if row["household"] is None else msgspec.convert(dict(row), Residence)
    return RegisteredPerson(person, latest, frozenset(row["homes"]))


def find_heads(connection: Connection, codes: Collection[str]) -> dict[str, UUID]:
    """Return the person id of each household's head, by household code."""
    return {row[0]: row[1] for row in connection.execute(_HEADS, {"households": list(codes)})}


def lock_residences(connection: Connection, person_id: UUID) -> list[Residence]:
    """Return and lock all residences of a person, newest first."""
    rows = connection.execute(_RESIDENCES, {"person_id": person_id}).mappings()
    return [msgspec.convert(dict(row), Residence) for row in rows]


def correct_residence(connection: Connection, before: Residence, after: Residence) -> None:
    """Overwrite a residence with its corrected values."""
    connection.execute(_CORRECT_RESIDENCE, msgspec.structs.asdict(after) | {"before": before.valid_from})


def list_corrections(
    connection: Connection, person_id: UUID, *, limit: int
) -> list[tuple[sa.Row[Any], Earlier]]:
    """Return the corrections of a person with what they replaced, newest first."""
    rows = connection.execute(_CORRECTIONS, {"person_id": person_id, "limit": limit})
    return [(row, _open_earlier(row)) for row in rows]


def list_former_facts(connection: Connection, homes: Collection[str]) -> dict[UUID, set[str]]:
    """Return, for the residents of these homes, which facts had a value before any correction."""
    found: dict[UUID, set[str]] = {}
    for row in connection.execute(_CORRECTIONS_AT_HOME, {"homes": list(homes)}):
        facts = decode_facts(_open_earlier(row).get(FACTS))
        found.setdefault(row.person_id, set()).update(get_known_facts(facts))
    return found


def _open_earlier(row: sa.Row[Any]) -> Earlier:
    text = get_person_settings().vault.open(bytes(row.earlier), _locate_earlier(row.correction_id))
    return msgspec.json.decode(text, type=Earlier)


def find_move_out_date(connection: Connection, person_id: UUID) -> date | None:
    """Return when a person last moved out, or None."""
    found: date | None = connection.execute(_LEFT, {"person_id": person_id}).scalar_one()
    return found


def are_known(connection: Connection, person_ids: Collection[UUID]) -> bool:
    """Return whether all of these persons are on record."""
    found = connection.execute(_KNOWN, {"ids": list(person_ids)}).scalar_one()
    return int(found) == len(person_ids)


def log_reveal(
    connection: Connection,
    *,
    person_id: UUID,
    revealed_to: str,
    fields: Sequence[str],
    reason: str,
    confidential: bool = False,
) -> None:
    """Log that a person's data was revealed to an account.

    `confidential` is true if the data was revealed for a confidential case.
    """
    params = {"person_id": person_id, "revealed_to": revealed_to, "fields": list(fields), "reason": reason}
    connection.execute(_REVEAL, params | {"confidential": confidential or None})


_REVISE = """
INSERT INTO account_revision (revision) VALUES (1)
ON CONFLICT (is_only) DO UPDATE SET revision = account_revision.revision + 1
"""


def advance_revision(connection: Connection) -> None:
    """Advance the revision of all accounts, so that gateways check their sessions again."""
    direct.execute(connection, _REVISE, {})


class RegisterChanges(Journal[RegisterChange]):
    """Changes of persons, applied after everything else about them has been written."""

    flush_order: ClassVar[int] = 20

    def write_many(self, rows: list[RegisterChange]) -> None:
        """Queue reviews of the persons' accounts, and sign out those whose change has a cause."""
        direct.execute(self.connection, _QUEUE_REVIEWS, {"rows": msgspec.json.encode(rows).decode()})
        if signed_out := [each for each in rows if each.cause is not None]:
            params = {"rows": msgspec.json.encode(signed_out).decode()}
            for statement in (_SIGN_OUT, *SIGN_OUT.collect()):
                direct.execute(self.connection, statement, params)
            advance_revision(self.connection)
