"""How a chosen building or household becomes the place of a case. Pure."""

import re

from contracts.limits import MAX_PLACE_LENGTH
from contracts.vocabulary import ChosenPlace, Point
from services.distance import measure_distance_m
from services.intake.case.model.case import Case
from services.intake.reference.values import Area

# A position further from the chosen building is where the phone was, not where the matter is.
MAX_DISTANCE_M = 300.0
# The web client writes this before the answer to where a danger is.
_STATED = re.compile(r"(?:具体位置：|Exact place: )(.+)", re.DOTALL)


def compute_place(chosen: ChosenPlace | None, address: str, point: Point | None) -> dict[str, object]:
    """Return the fields of a case that say where it is.

    The chosen place is named in the address, so that it reaches lists, searches and the software of
    departments.
    """
    if chosen is None:
        return {"building": None, "household": None, "address": address, "point": point}
    is_far = (
        point is not None
        and chosen.point is not None
        and measure_distance_m(point, chosen.point) > MAX_DISTANCE_M
    )
    return {
        "building": chosen.building,
        "household": chosen.household,
        "address": _prefix_address(chosen.name, address),
        "point": chosen.point if is_far else point,
    }


def accept_place(case: Case, area: Area | None) -> Case:
    """Return the case moved to `area`, if one is given, and with its mention cleared."""
    if area is None or area.code == case.place.grid:
        return case.with_changes(mention=None)
    return case.with_changes(
        community=area.community, grid=area.code, mention=None, building=None, household=None
    )


def add_stated_place(address: str, text: str) -> str:
    """Complete an empty address with the place that `text` states, if it states one."""
    stated = None if address else _STATED.match(text)
    return _prefix_address(" ".join(stated[1].split()), address) if stated else address


def _prefix_address(name: str, address: str) -> str:
    """Put a name before an address, unless the address has it already or would become too long."""
    whole = address if name in address else f"{name} {address}".strip()
    return whole if len(whole) <= MAX_PLACE_LENGTH else address
