"""An entry of the diary 民情日志. Pure."""

from datetime import date, datetime
from uuid import UUID

import msgspec

from chassis.refusal import Invalid
from contracts.commands.rounds import Met
from services.registry.rounds.errors import NothingWritten, UnknownEntry
from services.wording import fit_text

SHORTEST_TEXT, LONGEST_TEXT = 1, 5_000


class Entry(msgspec.Struct, frozen=True, kw_only=True):
    """What somebody has heard and done, at a household or elsewhere in a grid."""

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


def check(
    *, heard: str, met: Met | None, household: str | None, promise: str | None, promise_by: date | None
) -> str:
    """Return the text of a new entry. Raises: NothingWritten, Invalid, TextTooShort, TextTooLong."""
    if met is not None and household is None:
        raise Invalid("a visit is one to a household", field="household")
    if (promise is None) != (promise_by is None):
        raise Invalid("a promise has a day", field="promise_by" if promise_by is None else "promise")
    if heard.strip():
        return fit_text(heard, "heard", SHORTEST_TEXT, LONGEST_TEXT)
    if met is None and promise is None:
        raise NothingWritten
    return ""


def correct(entry: Entry | None, heard: str, *, by: UUID | None, now: datetime) -> Entry:
    """更正. Raises: UnknownEntry, Invalid, TextTooShort, TextTooLong."""
    if entry is None or entry.written_by != by:
        raise UnknownEntry
    text = fit_text(heard, "heard", SHORTEST_TEXT, LONGEST_TEXT)
    return msgspec.structs.replace(entry, heard=text, corrected_at=now)
