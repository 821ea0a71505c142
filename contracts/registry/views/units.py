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
    """A unit with the numbers of its `rows`, the names `written` there, and the name that it gets.

    `same_as` is the name so far of the department that it is taken for. A street office has a `supervisor`,
    and a number of `places`. `other_names` are quite different names that its number has in the list.
    A match that is only a guess has the department's code in `guessed`. A community's row has the name of
    the `community`, if that is on record.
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
    """A department that no unit of a list is taken for, unless the operator has `chosen` one.

    It leads so many `categories`, and the rescue in these `dangers`. A unit is given by its first row.
    The `likely` one is only a proposal, and changes nothing until it is chosen.
    """

    code: str
    name_zh: str
    categories: int
    dangers: tuple[Purpose, ...] = ()
    chosen: int | None = None
    likely: int | None = None


class UnitChoices(msgspec.Struct, frozen=True, kw_only=True):
    """`same` has, by a department's code, a row of the unit that it is, or null if the list lacks it."""

    same: dict[str, int | None] = {}
