"""The history 往来记录 of a person, a household or a building, to which three services contribute.

Registry says who lives there, as a `HistorySubject`. Each service returns a `HistoryPart`, and the gateway
merges the parts.
"""

from collections.abc import Iterable
from datetime import datetime
from enum import StrEnum
from typing import Annotated
from uuid import UUID

import msgspec

from contracts.limits import described
from contracts.procedures import Finding
from contracts.vocabulary import Name

# No building has more open matters than this, unless an outage has hit all of it.
MAX_OPEN_ENTRIES = 200


class HistoryKind(StrEnum):
    """The kind of an entry in a history."""

    REPORT = "report"  # 案件
    APPLICATION = "application"  # 申请
    ERRAND = "errand"  # 代办
    VISIT = "visit"  # 走访
    CHECK = "check"  # 排查
    NOTICE = "notice"  # 通知
    DECISION = "decision"  # 议事


class HistoryEntry(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """One matter or event. A field that does not apply is left out.

    - `report`: `id` is the case, `title` the start of its text, `state` a case's state, `department` its
      lead, and `person_id` the reporter. A report about a building's common parts may have no `household`.
    - `application`: the same, but `title` is the service and `person_id` the applicant. `submitter_id` is a
      relative who applied for them, and `missing_papers` are the papers that it waits for.
      One that another community holds has no `case_id`, because it cannot be opened.
    - `errand`: `id` is the commitment, `state` its state, `person_id` who signed, and `by` who runs it.
    - `visit`: `id` is the diary entry, `title` what was heard, `state` the result (`spoke`, `phoned`,
      `not_home`, `declined`), and `by` the author. `detail` is a promise that was made. It is
      `confidential` if only the grid's workers and its author may read it.
    - `check`: `id` is the canvass. For a person or a household, `state` is the latest result (`passed`,
      `failed`, `not_home`, `refused`, `gone`), or absent until somebody has called; `detail` is the note.
      For a building, `done` of `total` have been checked.
    - `notice`: `id` is the announcement. `detail` is the text that ended it.
    - `decision`: only for a building. `detail` is `vote` or `consultation`, `id` is its id, `state` its
      state, and `path` its page on the public site.
    """

    kind: HistoryKind
    id: UUID
    title: str
    is_open: bool
    at: datetime
    state: str | None = None
    due_at: datetime | None = None
    is_late: bool = False
    confidential: bool = False
    case_id: UUID | None = None
    number: str | None = None
    person_id: UUID | None = None
    submitter_id: UUID | None = None
    household: str | None = None
    department: str | None = None
    by: Annotated[str, described("The name of a member of staff.")] | None = None
    detail: str | None = None
    missing_papers: tuple[str, ...] = ()
    finding: Finding | None = None
    done: int | None = None
    total: int | None = None
    path: str | None = None


class HistoryResident(msgspec.Struct, frozen=True, kw_only=True):
    """A person whose matters are listed, and their home; None if they have died or left.

    `open_only` marks a member of a household who has died: its page has only their open matters.
    """

    person_id: UUID
    household: str | None = None
    former_households: tuple[str, ...] = ()
    open_only: bool = False


class HistorySubject(msgspec.Struct, frozen=True, kw_only=True):
    """Whose history is read.

    Only a building's history has a `building`, and `places`: the codes of the building, of its doorways and
    of the places above it.
    """

    community: str
    residents: tuple[HistoryResident, ...]
    building: str | None = None
    places: tuple[str, ...] = ()


class HistoryCursor(msgspec.Struct, frozen=True, kw_only=True):
    """The last entry of a page."""

    at: datetime
    id: UUID


class HistoryRange(msgspec.Struct, frozen=True, kw_only=True):
    """A page of a timeline: up to `limit` entries of one `kind` or of all, older than `before`."""

    limit: int = 20
    kind: HistoryKind | None = None
    before: HistoryCursor | None = None

    def includes(self, kind: HistoryKind) -> bool:
        """Return whether the timeline has entries of a kind."""
        return self.kind in (None, kind)

    def covers(self, entry: HistoryEntry) -> bool:
        """Return whether an entry that is not open belongs on this page or a later one."""
        is_older = self.before is None or (entry.at, entry.id) < (self.before.at, self.before.id)
        return is_older and self.includes(entry.kind)


class HistoryPart(msgspec.Struct, frozen=True, kw_only=True):
    """What a service or a feature contributes: `open` matters on the first page, and the timeline's `items`.

    The timeline has whatever is not open, newest first.
    """

    open: tuple[HistoryEntry, ...] = ()
    items: tuple[HistoryEntry, ...] = ()

    @classmethod
    def of(cls, entries: Iterable[HistoryEntry], wanted: HistoryRange) -> HistoryPart:
        """Build the part for the `wanted` page from entries in any order."""
        entries = tuple(entries)
        found = cls(
            open=tuple(each for each in entries if each.is_open and wanted.before is None),
            items=tuple(each for each in entries if not each.is_open and wanted.covers(each)),
        )
        return merge_parts([found], wanted.limit)


class History(msgspec.Struct, frozen=True, kw_only=True):
    """The open matters, earliest due first, and a page of the timeline, newest first.

    An entry is in one of the two. `open` is filled on the first page only, whatever `kind` was asked for.
    `missing` names the services that did not answer: `intake` has reports and applications, and
    `governance` decisions. `names` has the names of the entries' departments and households by code, and
    by id those of the members who have died.
    """

    open: tuple[HistoryEntry, ...]
    items: tuple[HistoryEntry, ...]
    next_cursor: str | None
    missing: tuple[str, ...]
    names: dict[str, Name]


def merge_parts(parts: Iterable[HistoryPart], limit: int) -> HistoryPart:
    """Return the open matters of all parts, earliest due first, and their newest `limit` items."""
    parts = tuple(parts)
    waiting = sorted(
        (each for part in parts for each in part.open),
        key=lambda each: (each.due_at is None, each.due_at or each.at, each.id),
    )
    items = sorted(
        (each for part in parts for each in part.items), key=lambda each: (each.at, each.id), reverse=True
    )
    return HistoryPart(open=tuple(waiting[:MAX_OPEN_ENTRIES]), items=tuple(items[:limit]))
