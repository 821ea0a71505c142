from datetime import timedelta

import pytest

from contracts.vocabulary import Point
from services.distance import distance_m, square
from services.intake.case.case import Case
from services.intake.case.search.similarity import LATELY, DraftReport, best_matches
from services.intake.case.search.terms import pairs_of
from tests.unit.intake.builders import LAMP_POST, NOW, a_case, an_id

SAME_WORDS = pairs_of("路灯不亮，晚上走路很黑")


def beside(metres: float) -> Point:
    return Point(
        longitude_deg=LAMP_POST.longitude_deg, latitude_deg=LAMP_POST.latitude_deg + metres / 111_195
    )


def numbers(cases: list[Case], sketch: DraftReport) -> list[str]:
    return [each.case.number for each in best_matches(cases, sketch, now=NOW, most=5)]


@pytest.mark.parametrize(
    ("sketch", "may_be"),
    [
        (DraftReport("0202", beside(40)), True),
        (DraftReport("0202", beside(299)), True),
        (DraftReport("0202", beside(301)), False),
        (DraftReport("0202", None, "c01-g01"), True),
        (DraftReport("0202", None, "c01-g02"), False),
        (DraftReport("0202"), False),
        (DraftReport("0101", beside(40)), False),
        (DraftReport("0101", beside(40), None, SAME_WORDS), True),
        (DraftReport("0101", beside(40), None, pairs_of("楼道口堆了很多垃圾")), False),
        (DraftReport(None, beside(40), None, SAME_WORDS), True),
        (DraftReport(None, beside(40)), True),
    ],
)
def test_the_same_is_near_and_of_the_same_category_or_in_similar_words(
    sketch: DraftReport,
    may_be: bool,  # noqa: FBT001
) -> None:
    assert numbers([a_case()], sketch) == ([a_case().number] if may_be else [])


def test_the_likeliest_comes_first_and_five_are_enough() -> None:
    others = [a_case(number=f"far {n}", point=beside(250), case_id=an_id(f"{n}")) for n in range(5)]
    near = a_case(number="near", point=beside(10))
    old = a_case(number="old", point=beside(10), reported_at=NOW - LATELY + timedelta(days=1))
    other_words = a_case(number="other words", point=beside(10), text="小区南门的井盖坏了")
    found = numbers([*others, other_words, old, near], DraftReport("0202", beside(0), None, SAME_WORDS))
    assert found[:3] == ["near", "old", "other words"]
    assert len(found) == 5


def test_a_square_holds_every_point_so_near() -> None:
    west, east, south, north = square(LAMP_POST, 300)
    middle = {"longitude_deg": LAMP_POST.longitude_deg, "latitude_deg": LAMP_POST.latitude_deg}
    for edge in (
        {"longitude_deg": west},
        {"longitude_deg": east},
        {"latitude_deg": south},
        {"latitude_deg": north},
    ):
        assert distance_m(LAMP_POST, Point(**(middle | edge))) == pytest.approx(300, rel=1e-3)
