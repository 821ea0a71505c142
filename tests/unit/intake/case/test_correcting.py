from typing import Any

import pytest

from chassis.principal import Principal
from chassis.refusal import Forbidden, IllegalTransition, Refusal
from contracts.intake.events import CasePlaceCorrected
from contracts.vocabulary import Point
from services.intake.case.lifecycle.advancing import Outcome
from services.intake.case.model.case import Case
from services.intake.case.model.errors import ForeignGrid
from services.intake.case.model.states import State
from services.intake.case.steps.corrections import correct_place
from services.intake.reference.values import Area
from services.refusals import EvidenceMissing, TextTooShort, UnknownGrid
from tests.unit.intake.asked import REASON, a_correction
from tests.unit.intake.builders import (
    CLERK,
    DISPATCHER,
    FOREIGN_WORKER,
    LAMP_POST,
    NOW,
    RESIDENT,
    WORKER,
    a_case,
)

BESIDE = Point(longitude_deg=LAMP_POST.longitude_deg, latitude_deg=LAMP_POST.latitude_deg + 0.0051)
OTHER = Area(code="c02-g01", community="c02", district="140303")


def correct(
    by: Principal = WORKER, *, case: Case | None = None, found: Area | None = None, **fields: Any
) -> Outcome:
    return correct_place(case or a_case(state=State.ANSWERED), a_correction(**fields), by, found, now=NOW)


@pytest.mark.parametrize(("by", "role"), [(WORKER, "grid_worker"), (DISPATCHER, "dispatcher")])
def test_the_place_is_put_right_and_the_timeline_does_not_say_where_it_is(by: Principal, role: str) -> None:
    decided = correct(by, point=BESIDE, address="桥头街 18 号")
    case, (entry,), (event,) = decided.case, decided.entries, decided.events
    assert (case.place.point, case.place.address) == (BESIDE, "桥头街 18 号")
    assert (case.place.grid, case.state) == ("c01-g01", State.ANSWERED)
    assert entry.role == role
    assert entry.detail == {"reason": REASON, "changed": "point,address", "moved_m": "567"}
    assert isinstance(event, CasePlaceCorrected)
    assert (event.grid, event.from_grid) == ("c01-g01", None)


def test_a_case_goes_to_the_grid_where_it_belongs() -> None:
    decided = correct(DISPATCHER, found=OTHER, address=None, grid="c02-g01")
    (event,) = decided.events
    assert isinstance(event, CasePlaceCorrected)
    assert (decided.case.place.grid, decided.case.place.community) == ("c02-g01", "c02")
    assert (event.community, event.grid, event.from_grid) == ("c02", "c02-g01", "c01-g01")
    assert decided.entries[0].detail["grid"] == "c02-g01"


@pytest.mark.parametrize(
    ("by", "refusal"), [(CLERK, Forbidden), (RESIDENT, Forbidden), (FOREIGN_WORKER, ForeignGrid)]
)
def test_only_who_works_at_the_place_and_the_dispatcher_correct_it(
    by: Principal, refusal: type[Refusal]
) -> None:
    with pytest.raises(refusal):
        correct(by)


@pytest.mark.parametrize(
    ("fields", "refusal"),
    [
        ({"address": None}, EvidenceMissing),
        ({"address": "桥头街 8 号", "point": LAMP_POST, "grid": "c01-g01"}, EvidenceMissing),
        ({"address": None, "point": Point(longitude_deg=0, latitude_deg=0)}, EvidenceMissing),
        ({"grid": "c09-g99"}, UnknownGrid),
        ({"reason": " "}, TextTooShort),
    ],
)
def test_a_correction_says_what_is_different_and_why(fields: dict[str, Any], refusal: type[Refusal]) -> None:
    with pytest.raises(refusal):
        correct(**fields)


def test_a_closed_case_stays_where_it_was() -> None:
    with pytest.raises(IllegalTransition):
        correct(DISPATCHER, case=a_case(state=State.CLOSED))
