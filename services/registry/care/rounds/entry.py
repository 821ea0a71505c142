"""An entry of the diary 民情日志. Pure."""

from datetime import date, datetime
from uuid import UUID

import msgspec
from msgspec import UNSET

from chassis.refusal import Invalid
from contracts.registry.commands.rounds import CorrectEntry
from contracts.registry.views.rounds import Met
from services.registry.care.rounds.errors import NothingWritten
from services.wording import fit_text

SHORTEST_TEXT, LONGEST_TEXT = 1, 5_000


class Entry(msgspec.Struct, frozen=True, kw_only=True):
    """A diary entry about a household or a grid; `person_id` is the resident who spoke."""

    entry_id: UUID
    at: datetime
    written_by: UUID
    community: str
    grid: str
    household: str | None
    met: Met | None
    heard: str
    promise: str | None
    promise_by: date | None
    keeps: UUID | None
    case_id: UUID | None
    corrected_at: datetime | None = None
    person_id: UUID | None = None
    confidential: bool = False


class Version(msgspec.Struct, frozen=True, kw_only=True):
    """The content of an entry before a correction."""

    version_id: UUID
    entry_id: UUID
    heard: str
    person_id: UUID | None
    confidential: bool
    corrected_at: datetime
    corrected_by: UUID


def check(
    *, heard: str, met: Met | None, household: str | None, promise: str | None, promise_by: date | None
) -> str:
    """Validate a new entry and return its text.

    Raises: NothingWritten, Invalid, TextTooShort, TextTooLong.
    """
    if met is not None and household is None:
        raise Invalid("a visit is one to a household", field="household")
    if (promise is None) != (promise_by is None):
        raise Invalid("a promise has a day", field="promise_by" if promise_by is None else "promise")
    if heard.strip():
        return fit_text(heard, "heard", SHORTEST_TEXT, LONGEST_TEXT)
    if met is None and promise is None:
        raise NothingWritten
    return ""


def correct(entry: Entry, command: CorrectEntry, *, by: UUID, now: datetime) -> tuple[Entry, Version | None]:
    """更正: return the corrected entry and its earlier version, which is None if nothing changed.

    Raises: TextTooShort, TextTooLong.
    """
    heard = command.heard
    corrected = msgspec.structs.replace(
        entry,
        heard=entry.heard if heard is UNSET else fit_text(heard, "heard", SHORTEST_TEXT, LONGEST_TEXT),
        person_id=entry.person_id if command.person_id is UNSET else command.person_id,
        confidential=entry.confidential if command.confidential is UNSET else command.confidential,
    )
    if corrected == entry:
        return entry, None
    earlier = Version(
        version_id=command.command_id,
        entry_id=entry.entry_id,
        heard=entry.heard,
        person_id=entry.person_id,
        confidential=entry.confidential,
        corrected_at=now,
        corrected_by=by,
    )
    return msgspec.structs.replace(corrected, corrected_at=now), earlier
