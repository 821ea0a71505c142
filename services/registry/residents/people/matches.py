"""Finds the persons whom a typed or pasted name or number may mean, for every search of the register."""

import re
from collections.abc import Iterable, Sequence
from typing import NamedTuple
from uuid import UUID

from sqlalchemy import Connection

from chassis.folding import fold_name
from chassis.tables.errors import Unreadable
from chassis.tables.values import normalise_phone
from services.registry.residents.people import reads
from services.registry.residents.people.documents import normalise_number
from services.registry.residents.people.sealed import decrypt_column
from services.registry.residents.people.settings import get_person_settings

MIN_NAME_LENGTH = 2
# A phone number, or the number of an identity document.
NUMBER = re.compile(r"(?:^[a-z]{1,3})?(?:[ ()+\u2010-\u2015-]*[0-9]){7,18}x?")


class Matches(NamedTuple):
    """The persons whom a text may mean. `others` fit it less well, such as by a part of their name."""

    best: Sequence[UUID] = ()
    others: Sequence[UUID] = ()


def find_by_name_and_number(connection: Connection, places: Iterable[str], folded: str) -> Matches:
    """Return the persons who match the search text `folded` by name, phone or identity number.

    If the text has a name and a number, and somebody matches both, only those are returned. Otherwise the
    holders of the number come before the matches by name. Names are sought within `places`, and numbers
    everywhere.
    """
    named = find_by_name(connection, places, NUMBER.sub("", folded))
    holders = [each for number in NUMBER.findall(folded) for each in _find_by_number(connection, number)]
    if not holders:
        return named
    both = [each for each in holders if each in named.best or each in named.others]
    return Matches(both) if both else Matches(holders, named.best)


def find_by_name(connection: Connection, places: Iterable[str], text: str) -> Matches:
    """Return the persons whose name contains a text, whole names first. There is no index of names."""
    wanted = fold_name(text)
    vault = get_person_settings().vault
    if len(wanted) < MIN_NAME_LENGTH:
        return Matches()
    whole: list[UUID] = []
    partial: list[UUID] = []
    for place in places:
        for key, sealed in reads.list_encrypted_names(connection, place):
            name = fold_name(decrypt_column(sealed, key, "name", vault))
            if wanted in name:
                (whole if name == wanted else partial).append(UUID(key))
    return Matches(whole, partial) if whole else Matches(partial)


def _find_by_number(connection: Connection, text: str) -> Sequence[UUID]:
    vault = get_person_settings().vault
    try:
        numbers = {"phone": normalise_phone(text), "id_number": normalise_number(text)}
    except Unreadable:
        return ()
    indexes = (
        each
        for column, number in numbers.items()
        for each in vault.list_person_indexes(number, column=column)
    )
    return reads.find_by_number(connection, indexes)
