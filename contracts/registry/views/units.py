"""How the rows of a district's list of units were understood."""

from enum import StrEnum

import msgspec


class UnitVerdict(StrEnum):
    """What a list does with a unit. `same` gives an existing department the list's name or number."""

    NEW = "new"  # 新增
    SAME = "same"  # 视为同一单位
    UNCHANGED = "unchanged"  # 没有变化
    SKIPPED = "skipped"  # 跳过


class SkipReason(StrEnum):
    """Why rows are left out. An `ambiguous` row has no number, and the name of several units."""

    NO_NAME = "no_name"
    UNFIT_NAME = "unfit_name"
    UNFIT_NUMBER = "unfit_number"
    AMBIGUOUS = "ambiguous"
    REMOVED = "removed"
    UNKNOWN_SUPERVISOR = "unknown_supervisor"


class UnitRow(msgspec.Struct, frozen=True, kw_only=True):
    """A unit with the numbers of its `rows`, the names `written` there, and the name that it gets.

    `same_as` is the name so far of the department that it is taken for. A street office has a `supervisor`,
    and a number of `places`.
    """

    rows: tuple[int, ...]
    verdict: UnitVerdict
    written: tuple[str, ...] = ()
    name_zh: str = ""
    number: str | None = None
    same_as: str | None = None
    supervisor: str | None = None
    places: int | None = None
    reason: SkipReason | None = None
