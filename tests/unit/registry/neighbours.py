"""Persons as tests want them: nobody bears these numbers."""

from datetime import date
from itertools import count
from typing import Any
from uuid import UUID, uuid4

from contracts.registry.commands.people import CorrectPerson, MovePerson, RegisterPerson
from contracts.registry.commands.privacy import NoteDataRequest
from contracts.registry.views.people import Relation
from contracts.registry.views.privacy import DataWish
from services.registry.residents.people.id_number import compute_check_digit

_numbers = count(1)


def an_id_number(birthday: date, order: int = 1, region: str = "990303") -> str:
    first = f"{region}{birthday:%Y%m%d}{order:03d}"
    return first + compute_check_digit(first)


def registering(household: str, **changes: Any) -> RegisterPerson:
    """Ask to put a woman of her own number on record, alone in her household."""
    number = next(_numbers)
    birthday = changes.get("birthday", date(1970, 1, 1))
    given: dict[str, Any] = {
        "command_id": uuid4(),
        "person_id": uuid4(),
        "household": household,
        "relation": Relation.OTHER,
        "since": date(2012, 6, 1),
        # Two of one name and birthday in a household would be one person.
        "name": f"王小{chr(0x4E00 + number)}",
        "birthday": birthday,
        # Of a region of their own: no number that a test chooses comes again by chance.
        "id_number": an_id_number(birthday, number % 1000, "990304"),
    }
    return RegisterPerson(**given | changes)


def moving(person_id: UUID, household: str | None, on: date, **changes: Any) -> MovePerson:
    given: dict[str, Any] = {
        "command_id": uuid4(),
        "person_id": person_id,
        "household": household,
        "relation": Relation.OTHER,
        "on": on,
    }
    return MovePerson(**given | changes)


def correcting(person_id: UUID, **changes: Any) -> CorrectPerson:
    given: dict[str, Any] = {"command_id": uuid4(), "person_id": person_id, "reason": "与身份证核对"}
    return CorrectPerson(**given | changes)


def asking_for_deletion(person_id: UUID) -> NoteDataRequest:
    return NoteDataRequest(
        command_id=uuid4(), request_id=uuid4(), person_id=person_id, kind=DataWish.DELETION
    )
