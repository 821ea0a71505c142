from datetime import date

import pytest

from contracts.appointments import Appointment, Standing, compute_standing
from contracts.vocabulary import Role

JULY, AUGUST = date(2026, 7, 1), date(2026, 8, 1)
OWN = Appointment(roles=(Role.GRID_WORKER,), community="c01", grid="c01-g01")
COVER = Appointment(
    roles=(Role.GRID_WORKER,), community="c01", grid="c01-g02", first_day=JULY, last_day=date(2026, 7, 14)
)


@pytest.mark.parametrize(
    ("day", "counts"),
    [(date(2026, 6, 30), False), (JULY, True), (date(2026, 7, 14), True), (date(2026, 7, 15), False)],
)
def test_an_appointment_counts_from_its_first_day_to_its_last(day: date, counts: bool) -> None:  # noqa: FBT001
    assert COVER.counts_on(day) is counts
    assert (compute_standing([COVER], day) != Standing()) is counts


def test_appointments_at_the_same_place_count_together() -> None:
    clerk = Appointment(roles=(Role.CLERK, Role.GRID_WORKER), community="c01")
    inspector = Appointment(roles=(Role.INSPECTOR,), last_day=JULY)
    assert compute_standing([OWN, clerk, inspector], JULY) == Standing(
        roles=(Role.GRID_WORKER, Role.CLERK, Role.INSPECTOR), community="c01", grid="c01-g01"
    )
    assert compute_standing([OWN, clerk, inspector], AUGUST).roles == (Role.GRID_WORKER, Role.CLERK)


def test_somebody_works_at_one_place_at_a_time_and_the_first_comes_first() -> None:
    assert compute_standing([OWN, COVER], JULY).grid == "c01-g01"
    assert compute_standing([COVER, OWN], JULY).grid == "c01-g02"
    assert compute_standing([COVER, OWN], AUGUST).grid == "c01-g01"
    elsewhere = Appointment(roles=(Role.CLERK,), community="c02")
    assert compute_standing([OWN, elsewhere], JULY).roles == (Role.GRID_WORKER,)


def test_a_grid_worker_looks_after_every_grid_for_which_they_are_appointed() -> None:
    far = Appointment(roles=(Role.GRID_WORKER,), community="c02", grid="c02-g01")
    standing = compute_standing([OWN, COVER, far, OWN], JULY)
    assert (standing.grid, standing.further_grids) == ("c01-g01", ("c01-g02", "c02-g01"))
    assert all(standing.holds(each) for each in (OWN, COVER, far))
    assert compute_standing([OWN, COVER], AUGUST).further_grids == ()
    assert not compute_standing([OWN, COVER], AUGUST).holds(COVER)


def test_only_grid_workers_work_at_several_places() -> None:
    clerk, elsewhere = (Appointment(roles=(Role.CLERK,), community=code) for code in ("c01", "c02"))
    assert compute_standing([clerk, elsewhere], JULY) == Standing(roles=(Role.CLERK,), community="c01")
    assert not compute_standing([clerk, elsewhere], JULY).holds(elsewhere)
    assert compute_standing([clerk, COVER], JULY).grid == "c01-g02"
    assert compute_standing([elsewhere, COVER], JULY).further_grids == ()
