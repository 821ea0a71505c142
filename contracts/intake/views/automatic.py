"""Views of automatic dispatch 自动派单."""

from datetime import datetime
from uuid import UUID

import msgspec

from contracts.vocabulary import Name

DEFAULT_PRECISION_PERCENT = 97


class AutomaticSetting(msgspec.Struct, frozen=True, kw_only=True):
    """One version of the switch. Without `saved_by`, the system turned it off after too many mistakes."""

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
    """The switch and its latest `changes`, newest first.

    No report reaches a precision missing from `reach`.
    """

    enabled: bool
    precision_percent: int
    fell_back: bool
    learned_cases: int
    needed_cases: int
    reach: tuple[AutomaticReach, ...]
    changes: tuple[AutomaticSetting, ...]


class AutomaticReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The version of the switch that was saved."""

    version: int


class AutomaticCase(msgspec.Struct, frozen=True, kw_only=True):
    """A case with the `lead` and `category` that it was given automatically.

    It is `misdirected` if it has come back or gone to another department since.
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
