"""The hooks by which registry's features react to deaths, moves, deletions, sign-outs and changes of keys."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any
from uuid import UUID

import msgspec
from sqlalchemy import Connection

from chassis.data.unit_of_work import UnitOfWork
from chassis.features import Hook
from contracts.changes import Change
from contracts.history import HistoryEntry
from contracts.intake.erasure import DeletedPerson
from contracts.registry.views.updates import UpdateDetails
from services.registry.history_scope import HistoryScope

_SERVICE = "services.registry.service"


class EncryptedTable(msgspec.Struct, frozen=True):
    """A table's name, its primary key and its encrypted columns.

    Some rows must be kept even after their encryption key was destroyed. For those, `replacements` supplies a
    new text for each encrypted column.
    """

    name: str
    key: str
    columns: tuple[str, ...]
    replacements: Mapping[str, Callable[[], str]] = {}


class Whereabouts(msgspec.Struct, frozen=True):
    """A household, with the grid and the community to which it belongs today, and its building."""

    household: str
    grid: str
    community: str
    building: str | None = None


class PersonChange(msgspec.Struct, frozen=True, kw_only=True):
    """A person's death, its undoing, or a move. A home is None if they had or have none in the district.

    A change `is_undoing` if it takes back a mistaken one, so that matters go on as if there had been neither.
    """

    person_id: UUID
    change: Change
    before: Whereabouts | None
    after: Whereabouts | None
    is_undoing: bool = False


class BuildingTransfer(msgspec.Struct, frozen=True, kw_only=True):
    """A building that now lies in another `grid` or `community`, or both."""

    building: str
    grid_before: str
    community_before: str
    grid: str
    community: str


# Functions that move a feature's open matters with their buildings. They run together in one transaction,
# which already sees the new tree: that of a reorganisation, or that of the timer `apply_building_transfers`,
# about a second after a form, a file or a planned change has moved a building.
TRANSFER_BUILDINGS = Hook[Callable[[Sequence[BuildingTransfer], UnitOfWork], None]](_SERVICE)

# Functions that apply deaths and moves to a feature's open matters. They run together in one transaction,
# about a second after the register has changed, and get at most one change for each person.
APPLY_PERSON_CHANGES = Hook[Callable[[Sequence[PersonChange], UnitOfWork], None]](_SERVICE)

# Functions that may refuse when staff change or close an account. They get it before and after the change.
CHECK_ACCOUNT_CHANGE = Hook[Callable[[Any, Any, UnitOfWork], None]](_SERVICE)

# Functions that count the people who are appointed to the department with this code, today or later.
COUNT_OFFICERS = Hook[Callable[[str, UnitOfWork], int]](_SERVICE)

# Functions that run when the emergency number of the person with this id has been changed.
APPLY_EMERGENCY_CONTACT = Hook[Callable[[UUID, UnitOfWork], None]](_SERVICE)

# Functions that hand in an update to the register for what a door-to-door check has found, and that take it
# back when the result is corrected. The id is that of the update.
HAND_IN_FINDING = Hook[Callable[[UUID, UpdateDetails, UnitOfWork], None]](_SERVICE)
RETRACT_FINDING = Hook[Callable[[UUID, UnitOfWork], None]](_SERVICE)

# Functions that return a feature's entries in the history of a person, a household or a building: the open
# ones, and at least the wanted page of the others. Each lets only its own readers see them.
LIST_HISTORY = Hook[Callable[[Connection, HistoryScope], Sequence[HistoryEntry]]](_SERVICE)

# A deletion runs these three in turn, in one transaction.
# 1. Functions that have to decrypt data. They are left out if an arrival is undone or the key was destroyed.
ERASE_MENTIONS = Hook[Callable[[DeletedPerson, UnitOfWork], None]](_SERVICE)
# 2. Functions that end what the person with this id holds, such as a post. They must not decrypt anything.
END_ROLES = Hook[Callable[[UUID, UnitOfWork], None]](_SERVICE)
# 3. Statements, which run once the stores have written their changes. `:ids` are the deleted persons, and
#    `:callers` those who were noted under the same names and phone numbers.
DELETE_ROWS = Hook[str](_SERVICE)

# Statements that run when persons are signed out on every device. A store sends them, so they take psycopg's
# placeholder `%(rows)s`: a JSON array of objects with `person_id` and `cause`.
SIGN_OUT = Hook[str](_SERVICE)

# Statements that run when a case is about to be placed at this `:building`. They must not wait for a lock,
# because the case may be an emergency.
PLACE_CASE = Hook[str](_SERVICE)

# Statements that run before the places with these `:codes` are removed.
DELETE_PLACE_ROWS = Hook[str](_SERVICE)

# Tables to encrypt again when the key changes.
ENCRYPTED_TABLES = Hook[EncryptedTable](_SERVICE)
# Statements that remove from a restored backup what a destroyed key has encrypted. An encrypted value begins
# with the period of its key, so such values sort before `:oldest`.
DELETE_UNREADABLE = Hook[str](_SERVICE)
