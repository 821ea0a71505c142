"""Decides whether reports come from several households of one building. Pure."""

import re
from collections.abc import Iterable, Iterator
from itertools import combinations
from uuid import UUID

from chassis.folding import fold_text
from services.intake.case.model.case import Case
from services.intake.case.model.states import By

_NUMBERS = re.compile(r"\d+")
_FLAT_DIGITS = 3


def get_place(case: Case) -> str:
    """Return the code of a report's building, or of its grid if it names none."""
    return case.place.building.code if case.place.building else case.place.grid


def are_several(reports: Iterable[Case]) -> bool:
    """Return whether two reports are known to come from different households."""
    return any(_are_different_households(one, other) for one, other in combinations(reports, 2))


def _are_different_households(one: Case, other: Case) -> bool:
    """Return whether two reports are from different households: they differ in every fact that both have."""
    are_same = list(_compare(one, other))
    return bool(are_same) and not any(are_same)


def _compare(one: Case, other: Case) -> Iterator[bool]:
    """Yield, for each fact that both reports have, whether it is the same."""
    if (resident := _get_resident(one)) and (second := _get_resident(other)):
        yield resident == second
    if one.place.household and other.place.household:
        yield one.place.household == other.place.household
    elif (flat := _read_flat(one)) and (next_flat := _read_flat(other)):
        # 101 may be short for 1单元101.
        yield all(a == b for a, b in zip(reversed(flat), reversed(next_flat), strict=False))


def _get_resident(case: Case) -> UUID | None:
    """Return the resident or caller who reported; None for staff, who report for many homes."""
    is_resident = case.report.reported_by is By.RESIDENT or (
        case.report.is_relayed and not case.interests.reporter_roles
    )
    return case.report.reporter_id if is_resident else None


def _read_flat(case: Case) -> list[str]:
    """Return the numbers in an address, apart from the building's; none unless the last is a flat's."""
    address = (
        case.place.address.replace(case.place.building.name.zh, "")
        if case.place.building
        else case.place.address
    )
    numbers = _NUMBERS.findall(fold_text(address))
    return numbers if numbers and len(numbers[-1]) >= _FLAT_DIGITS else []
