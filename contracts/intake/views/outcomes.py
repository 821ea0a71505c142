"""Views of the result for the reporters of merged cases, and of those who have not been asked yet."""

from datetime import datetime
from uuid import UUID

import msgspec
from msgspec import UNSET, UnsetType

from contracts.categories import Meaning


class MergedOutcome(msgspec.Struct, frozen=True, kw_only=True):
    """The end of a main case as the reporters of its merged cases see it.

    `result` is the text that was written for these reporters, and is empty if nobody has written one.
    `finished_at` is null while the work goes on; the reporters can answer up to `until`, which is fifteen
    days after `finished_at`. A private main case has no `category`, `department` or `result`. `actions` are
    any of `fixed`, `not_fixed`, `call` and `share_result`.
    """

    result: str = ""
    category: str | None = None
    department: str | None = None
    finished_at: datetime | None = None
    until: datetime | None = None
    fixed: bool | None = None
    score: int | None = None
    actions: tuple[str, ...] = ()
    meaning: Meaning | UnsetType = UNSET


class CallerToAsk(msgspec.Struct, frozen=True, kw_only=True):
    """A merged report whose caller has not yet said whether the matter is fixed.

    If `has_caller` is false, there is no known caller to phone, and staff ask at the door.
    """

    case_id: UUID
    number: str
    grid: str
    address: str
    excerpt: str
    has_caller: bool
    attempts: tuple[datetime, ...]


class CallersToAsk(msgspec.Struct, frozen=True, kw_only=True):
    """Up to twenty of `total` callers, those with the fewest attempts first."""

    items: tuple[CallerToAsk, ...]
    total: int
