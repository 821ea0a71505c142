"""Reads residents from the register for grid workers' rounds, and logs that access."""

from collections.abc import Iterable
from datetime import date
from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.data.sql import equals_any
from chassis.principal import Principal
from contracts.registry.views.people import Relation
from contracts.registry.views.rounds import Dweller
from services.registry.care.rounds.commitment import Commitment, Home
from services.registry.care.rounds.entry import Entry
from services.registry.care.rounds.lookups import find_home
from services.registry.residents.people import masking, models
from services.registry.residents.people.person import Person
from services.registry.residents.people.repository import PersonStore
from services.registry.residents.people.selection import compute_age

_residence, _person = models.residences.c, models.persons.c
_LIVING = sa.select(_residence.person_id, _residence.household, _residence.relation).where(
    _person.person_id == _residence.person_id, _residence.valid_to.is_(None), _person.died_on.is_(None)
)
_HAS_LIVED = sa.text("""
SELECT true FROM residence JOIN person USING (person_id)
WHERE person_id = :person_id AND household = :household FOR KEY SHARE OF person
""")
# An open page reloads after every change, so access is logged only once a day.
_LOG_ACCESS = sa.text("""
INSERT INTO reveal (person_id, revealed_to, fields, reason)
SELECT person_id, :by, CAST(:fields AS text[]), '走访和关怀 visits and care' FROM residence r
WHERE (valid_to IS NULL AND household = ANY(:households) OR person_id = ANY(:persons))
AND CAST(person_id AS text) <> :by AND NOT EXISTS (
    SELECT FROM reveal seen WHERE seen.person_id = r.person_id AND revealed_to = :by
    AND fields = CAST(:fields AS text[]) AND at >= date_trunc('day', clock_timestamp(), 'Asia/Shanghai')
) GROUP BY person_id
""")


def find_person_home(connection: Connection, person_id: UUID | None, *, keep: bool = False) -> Home | None:
    """Return a person's home; None if they have died or are not on the register.

    With `keep`, the person is locked against removal until the transaction ends.
    """
    query = _LIVING.where(_residence.person_id == person_id)
    locking = query.with_for_update(read=True, key_share=True, of=models.persons)
    row = connection.execute(locking if keep else query).first()
    return None if row is None else find_home(connection, row.household)


def list_by_household(
    connection: Connection, households: list[str], *, today: date, with_names: bool = False
) -> dict[str, tuple[Dweller, ...]]:
    """Return the residents by household, oldest first; empty households are left out."""
    query = _LIVING.where(equals_any(_residence.household, households))
    rows = {row.person_id: row for row in connection.execute(query)}
    found: dict[str, tuple[Dweller, ...]] = {}
    for each in list_dwellers(connection, rows, today=today, with_names=with_names):
        _, household, relation = rows[each.person_id]
        found[household] = (*found.get(household, ()), replace(each, relation=Relation(relation)))
    return found


def has_lived_in(connection: Connection, person_id: UUID, household: str | None) -> bool:
    """Return whether a person is or was registered in a household, and keep them from being removed."""
    return bool(connection.scalar(_HAS_LIVED, {"person_id": person_id, "household": household}))


def list_dwellers(
    connection: Connection, person_ids: Iterable[UUID], *, today: date, with_names: bool = False
) -> tuple[Dweller, ...]:
    """Return the given persons who are alive, oldest first. Names are masked unless `with_names`."""
    found = sorted(PersonStore.find(connection, person_ids).values(), key=lambda each: each.birthday)
    return tuple(_build_view(each, today, with_name=with_names) for each in found if each.died_on is None)


def load_speakers(
    connection: Connection, person_ids: Iterable[UUID | None], *, today: date
) -> dict[UUID | None, Dweller]:
    """Return the residents named in diary entries by id, with masked names, even if they have died."""
    found = PersonStore.find(connection, {each for each in person_ids if each is not None})
    return {person_id: _build_view(each, today) for person_id, each in found.items()}


def _build_view(person: Person, today: date, *, with_name: bool = False) -> Dweller:
    age = compute_age(person.birthday, person.died_on or today)
    name = person.name if with_name else masking.mask_name(person.name)
    return Dweller(person_id=person.person_id, name=name, age=age)


def log_access(
    database: Database,
    principal: Principal,
    households: Iterable[str | None],
    *,
    persons: Iterable[UUID] = (),
    fields: Iterable[str] = ("home_notes",),
) -> None:
    """Log that the caller has seen data about `persons` and about everyone in `households`."""
    seen = {"households": sorted({each for each in households if each is not None}), "persons": list(persons)}
    if any(seen.values()):
        with database.engine.begin() as connection:
            connection.execute(_LOG_ACCESS, {"by": principal.subject, "fields": list(fields), **seen})


def log_note_access(database: Database, principal: Principal, found: Iterable[Entry | Commitment]) -> None:
    """Log access for the person that each note names, or else for its household.

    Confidential notes are not logged: residents can read the log, which would reveal that such a note exists.
    """
    notes = [each for each in found if not each.confidential]
    households = (each.household for each in notes if each.person_id is None)
    log_access(database, principal, households, persons=(each.person_id for each in notes if each.person_id))
