"""Declares a feature's tables, and what the deletion of a person does to each."""

from enum import Enum, auto
from typing import NamedTuple

# Common reasons for keeping a table.
ONLY_IDS = "it has only the ids of people, which lead to nobody once they are deleted"
NAMES_STAFF = "it is about members of staff in their work, for which they have to answer"


class PersonalData(Enum):
    """Whether a table holds personal data, and whether a deletion removes it."""

    NONE = auto()
    ERASED = auto()
    KEPT = auto()


class Tables(NamedTuple):
    """Tables of one feature that are treated alike when a person is deleted."""

    names: tuple[str, ...]
    personal_data: PersonalData
    why: str = ""


def impersonal(*names: str) -> Tables:
    """Declare tables that say nothing about any person, not even an id."""
    return Tables(names, PersonalData.NONE)


def erased(*names: str) -> Tables:
    """Declare tables in which a deletion removes or blacks out the person's data."""
    return Tables(names, PersonalData.ERASED)


def kept(*names: str, why: str = "") -> Tables:
    """Declare tables with personal data that a deletion deliberately leaves alone.

    `why` may be left out only if each table has a rule in `contracts/retention.py`, which gives the reason.
    """
    return Tables(names, PersonalData.KEPT, why)
