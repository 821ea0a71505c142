"""Views of automatic dispatch 自动派单."""

from datetime import datetime
from uuid import UUID

import msgspec

from contracts.vocabulary import Name

DEFAULT_PRECISION_PERCENT = 97


class AutomaticSetting(msgspec.Struct, frozen=True, kw_only=True):
    """One version of the setting for automatic dispatch.

    If `saved_by` is absent, the system switched automatic dispatch off after too many mistakes.
    """

    version: int
    enabled: bool
    precision_percent: int
    saved_at: datetime
    saved_by: UUID | None


class AutomaticReach(msgspec.Struct, frozen=True, kw_only=True):
    """The share of recent cases, from 0 to 1, whose department is clear enough for a precision."""

    precision_percent: int
    share: float


class AutomaticDispatch(msgspec.Struct, frozen=True, kw_only=True):
    """The setting for automatic dispatch, and its latest `changes`, newest first.

    If a precision is missing from `reach`, no report could be dispatched with that precision.
    """

    enabled: bool
    precision_percent: int
    fell_back: bool
    learned_cases: int
    needed_cases: int
    reach: tuple[AutomaticReach, ...]
    changes: tuple[AutomaticSetting, ...]


class AutomaticReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The version of the setting for automatic dispatch that was saved."""

    version: int


class AutomaticCase(msgspec.Struct, frozen=True, kw_only=True):
    """A case with the `lead` and `category` that it was given automatically.

    `misdirected` is true if the case has since been returned or has gone to another department.
    """

    case_id: UUID
    excerpt: str
    at: datetime
    lead: str
    category: str
    misdirected: bool
    recategorised: bool


class AutomaticCases(msgspec.Struct, frozen=True, kw_only=True):
    """The latest 500 automatic dispatches, newest first."""

    items: tuple[AutomaticCase, ...]
    names: dict[str, Name] = {}
