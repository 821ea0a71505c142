"""An entry of the diary 民情日志. Pure."""

from datetime import date, datetime
from uuid import UUID, uuid5

import msgspec
from msgspec import UNSET

from chassis.refusal import Invalid
from contracts.registry.commands.rounds import CorrectEntry
from contracts.registry.views.rounds import CommitmentKind, Met
from services.registry.care.rounds.errors import EntryWithdrawn, NothingWritten
from services.wording import fit_text

MIN_TEXT_LENGTH, MAX_TEXT_LENGTH = 1, 5_000
MIN_PROMISE_LENGTH, MAX_PROMISE_LENGTH = 2, 200
MIN_REASON_LENGTH, MAX_REASON_LENGTH = 2, 200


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
    canvass_id: UUID | None = None
    withdrawn_at: datetime | None = None
    withdrawal_reason: str | None = None

    @property
    def promise_id(self) -> UUID:
        """The id of the commitment for this entry's promise, if it made one."""
        return uuid5(self.entry_id, CommitmentKind.PROMISE)


class Version(msgspec.Struct, frozen=True, kw_only=True):
    """The content of an entry before a correction.

    `household` and the fields after it are set only if the correction changed them.
    """

    version_id: UUID
    entry_id: UUID
    heard: str
    person_id: UUID | None
    confidential: bool
    corrected_at: datetime
    corrected_by: UUID
    household: str | None = None
    met: Met | None = None
    promise: str | None = None
    promise_by: date | None = None
    keeps: UUID | None = None


def validate_entry(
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
        return fit_text(heard, "heard", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH)
    if met is None and promise is None:
        raise NothingWritten
    return ""


def correct(entry: Entry, command: CorrectEntry, *, by: UUID, now: datetime) -> tuple[Entry, Version | None]:
    """更正: return the corrected entry and its earlier version, which is None if nothing changed.

    Raises: EntryWithdrawn, NothingWritten, Invalid, TextTooShort, TextTooLong.
    """
    if entry.withdrawn_at is not None:
        raise EntryWithdrawn
    heard = command.heard
    household = entry.household if command.household is UNSET else command.household
    is_moved = household != entry.household
    speaker = None if is_moved else entry.person_id
    met = entry.met if household else None
    promise, promise_by = _correct_promise(entry, command)
    corrected = msgspec.structs.replace(
        entry,
        promise=promise,
        promise_by=promise_by,
        keeps=None if command.reopens else entry.keeps,
        household=household,
        met=met if command.met is UNSET else command.met,
        heard=entry.heard if heard is UNSET else fit_text(heard, "heard", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH),
        person_id=speaker if command.person_id is UNSET else command.person_id,
        confidential=entry.confidential if command.confidential is UNSET else command.confidential,
    )
    if corrected == entry:
        return entry, None
    validate_entry(
        heard=corrected.heard,
        met=corrected.met,
        household=household,
        promise=promise,
        promise_by=promise_by,
    )
    if is_moved or corrected.met is not entry.met:
        _refuse_canvass_result(entry, field="household" if is_moved else "met")
    is_reworded = (promise, promise_by) != (entry.promise, entry.promise_by)
    earlier = Version(
        version_id=command.command_id,
        entry_id=entry.entry_id,
        heard=entry.heard,
        person_id=entry.person_id,
        confidential=entry.confidential,
        corrected_at=now,
        corrected_by=by,
        household=entry.household if is_moved else None,
        met=entry.met if entry.met is not corrected.met else None,
        promise=entry.promise if is_reworded else None,
        promise_by=entry.promise_by if is_reworded else None,
        keeps=entry.keeps if command.reopens else None,
    )
    return msgspec.structs.replace(corrected, corrected_at=now), earlier


def withdraw(entry: Entry, *, reason: str, now: datetime) -> Entry:
    """撤回: return the entry as withdrawn. Raises: EntryWithdrawn, Invalid, TextTooShort, TextTooLong."""
    if entry.withdrawn_at is not None:
        raise EntryWithdrawn
    _refuse_canvass_result(entry, field="reason")
    why = fit_text(reason, "reason", MIN_REASON_LENGTH, MAX_REASON_LENGTH)
    return msgspec.structs.replace(entry, withdrawn_at=now, withdrawal_reason=why)


def _refuse_canvass_result(entry: Entry, *, field: str) -> None:
    if entry.canvass_id is not None:
        raise Invalid(
            "this comes from a door-to-door check; correct it there or tell the service centre", field=field
        )


def _correct_promise(entry: Entry, command: CorrectEntry) -> tuple[str | None, date | None]:
    """Return the text and the due date of an entry's promise after a correction.

    Raises: Invalid, TextTooShort, TextTooLong.
    """
    words, day = command.promise, command.promise_by
    if entry.promise is None and (words, day) != (UNSET, UNSET):
        raise Invalid("this entry made no promise; write a new one", field="promise")
    return (
        entry.promise
        if words is UNSET
        else fit_text(words, "promise", MIN_PROMISE_LENGTH, MAX_PROMISE_LENGTH),
        entry.promise_by if day is UNSET else day,
    )
