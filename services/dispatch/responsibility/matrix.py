"""The responsibility matrix: which department handles a category on a given day. Pure."""

from datetime import date

import msgspec

from chassis.working_time import Limit, Unit
from contracts.categories import Traits
from contracts.registry.events import CategoryDefined
from contracts.vocabulary import Urgency

# Where the matrix names nobody, the guidance centre 指导中心 takes the matter in hand itself.
GUIDANCE_CENTRE = "DDC"
# 演练部门: it gets test orders, and never a case.
SANDBOX = "SBX"
_RESCUE_H = 2
RESCUE_LIMIT = f"{_RESCUE_H}h"
# Where the matrix has no limit yet: the longest that the urgency has in the district's categories.
_MAX_LIMITS = {
    Urgency.URGENT: "24h",
    Urgency.NORMAL: "5wd",
    Urgency.COMPLEX: "15wd",
    Urgency.MEDIATION: "30d",
    Urgency.PETITION: "60d",
}


class Assignment(msgspec.Struct, frozen=True, kw_only=True):
    """The assignment of a category to a department, valid until the category's next assignment."""

    category: str
    valid_from: date
    department: str
    kind: str
    urgency: str
    limit: str
    traits: Traits
    groups: tuple[str, ...] = ()


class Matrix(msgspec.Struct, frozen=True, kw_only=True):
    """All assignments of one category in its latest meaning, oldest first."""

    assignments: tuple[Assignment, ...] = ()


def build_assignment(event: CategoryDefined) -> Assignment:
    """Build an assignment from registry's definition of a category."""
    return Assignment(
        category=event.code,
        valid_from=event.valid_from,
        department=event.department,
        kind=event.kind.value,
        urgency=event.urgency.value,
        limit=event.limit,
        traits=event.traits,
        groups=event.groups,
    )


def assign(matrix: Matrix | None, new: Assignment) -> Matrix:
    """Return the matrix with `new` added, replacing any assignment that starts on the same day.

    The assignments of a code's earlier meanings are dropped.
    """
    known = [*(matrix.assignments if matrix else ()), new]
    meaning = max(each.traits.meaning for each in known)
    by_day = {each.valid_from: each for each in known if each.traits.meaning == meaning}
    return Matrix(assignments=tuple(by_day[day] for day in sorted(by_day)))


def keep_meaning(matrix: Matrix | None, meaning: int) -> Matrix | None:
    """Return the matrix if it belongs to this meaning of the category's code, and otherwise None."""
    return matrix if matrix and all(each.traits.meaning == meaning for each in matrix.assignments) else None


def find_assignment(matrix: Matrix | None, day: date) -> Assignment | None:
    """Return the assignment in force on `day`, or None."""
    begun = [each for each in matrix.assignments if each.valid_from <= day] if matrix else []
    return begun[-1] if begun else None


def find_responsible(matrix: Matrix | None, day: date) -> str:
    """Return the department that was responsible on `day`, else the guidance centre."""
    held = find_assignment(matrix, day)
    return GUIDANCE_CENTRE if held is None else held.department


def find_limit(matrix: Matrix | None, day: date, urgency: Urgency, *, rescue: bool = False) -> str:
    """Return the time limit in force on `day`; if there is none, the longest limit for the urgency.

    A `rescue` never has more than the rescue limit.
    """
    held = find_assignment(matrix, day)
    limit = _MAX_LIMITS[urgency] if held is None else held.limit
    return RESCUE_LIMIT if rescue and not fits_a_rescue(limit) else limit


def fits_a_rescue(limit: str) -> bool:
    """Return whether a limit ends within the rescue limit, by day and by night."""
    parsed = Limit.parse(limit)
    return parsed.amount <= {Unit.HOURS: _RESCUE_H, Unit.MINUTES: _RESCUE_H * 60}.get(parsed.unit, 0)
