"""How the rows of a district's list of units were understood."""

from enum import StrEnum

import msgspec

from contracts.categories import Purpose


class UnitVerdict(StrEnum):
    """What a list does with a unit. `same` gives an existing department the list's name or number."""

    NEW = "new"  # 新增
    SAME = "same"  # 视为同一单位
    UNCHANGED = "unchanged"  # 没有变化
    COMMUNITY = "community"  # 是社区，不作为部门添加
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
    """A unit in an imported list: its `rows`, the names `written` there, and the name that it gets.

    `same_as` is the present name of the department that it matches. If the match is only a guess, `guessed`
    has that department's code. `other_names` are quite different names that the list has for its number.

    A street office has a `supervisor`, and a count of `places`. A community's row has the name of the
    `community`, if that is on record.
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
    other_names: tuple[str, ...] = ()
    guessed: str | None = None
    community: str | None = None


class UnlistedDepartment(msgspec.Struct, frozen=True, kw_only=True):
    """An existing department that matches no unit of the list.

    `categories` counts those that it leads, and `dangers` are those for which it is the rescuer. `chosen` is
    the unit that the operator has matched it with, and `likely` a proposal that has no effect. Both give a
    unit by its first row.
    """

    code: str
    name_zh: str
    categories: int
    dangers: tuple[Purpose, ...] = ()
    chosen: int | None = None
    likely: int | None = None


class UnitChoices(msgspec.Struct, frozen=True, kw_only=True):
    """The operator's matches. `same` maps a department's code to its row, or to null if the list lacks it."""

    same: dict[str, int | None] = {}
