"""The benchmark of 待办, the search and the pages of households."""

from datetime import UTC, datetime
from pathlib import Path
from random import Random

import pytest

from ops.errors import OperatorError
from ops.runtime.display import Display
from services.registry.places import reference_data
from tools.bench.benchmark import summarise_latency
from tools.bench.desk_pages.filling import Sizes, run_filled_cell
from tools.bench.desk_pages.plan import Result, list_openings, list_searches
from tools.bench.generated.reports import Reports
from tools.bench.generated.residents import COMMUNITY, Residents, derive_person_id

KNOWN = reference_data.read()
RESIDENTS = Residents(KNOWN, persons=3_000, in_community=1_000)


def test_a_case_at_a_flat_names_somebody_who_lives_there() -> None:
    random, homes = Random(0), {derive_person_id(n): home for n, home in enumerate(RESIDENTS.homes)}
    cases = [
        RESIDENTS.link_to_resident(each, random) for each in Reports(2_000, KNOWN, until=datetime.now(UTC))
    ]
    at_flats = [each for each in cases if each.place.household]
    assert {each.has_papers for each in at_flats if each.place.community == COMMUNITY} == {True, False}
    for case in at_flats:
        assert case.report.reporter_id is not None
        assert case.place.building is not None
        home = homes[case.report.reporter_id]
        assert (case.place.grid, case.place.building.code) == (home.grid, home.building.code)
        assert case.place.household == home.household.code


def test_every_grid_of_the_community_has_a_home_to_open_and_a_name_to_search() -> None:
    households = next(each for each in list_openings(RESIDENTS) if "household" in each.name)
    assert len(set(households.addresses)) == len(RESIDENTS.own_grids)
    assert len(list_searches(RESIDENTS, ["1"])[0].texts) == len(RESIDENTS.own_grids)


@pytest.mark.parametrize(("slow", "goal_ms", "misses"), [(1, 500, False), (2, 500, True), (2, None, False)])
def test_a_goal_is_judged_at_p95(slow: int, goal_ms: int | None, *, misses: bool) -> None:
    latency = summarise_latency("page", [0.1] * (40 - slow) + [0.6] * slow)
    assert Result(latency, 0, goal_ms).misses_goal is misses


def test_a_folder_with_other_data_is_not_filled(tmp_path: Path) -> None:
    (tmp_path / "notes.txt").write_text("kept", encoding="utf-8")
    sizes = Sizes(cases=1, persons=1, in_community=1)
    with (
        pytest.raises(OperatorError, match="not a cell of this"),
        run_filled_cell(tmp_path, Display(), sizes, RESIDENTS),
    ):
        pass
