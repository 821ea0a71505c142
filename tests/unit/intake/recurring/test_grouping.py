from uuid import UUID

import pytest

from services.intake.recurring.grouping import Report, regroup

MATTERS = ("电梯停运", "有人养鸡", "井盖松动")


def places(texts: list[str], building: str | None = None) -> list[str]:
    reports = [Report(UUID(int=number), text, building=building) for number, text in enumerate(texts)]
    return [each.place for each in regroup(reports)]


@pytest.mark.parametrize("building", [None, "c01-g01-b03"])
@pytest.mark.parametrize(
    "form",
    [
        "市民反映小区{}",
        "市民反映：{}。",
        "市民来电反映，{}，请相关部门核实处理。",
        "来电人称{}，希望尽快解决，谢谢！",
        "诉求人投诉{}，要求有关单位予以协调解决并回复。",
    ],
)
def test_stock_phrases_make_no_problem_of_different_matters(form: str, building: str | None) -> None:
    assert places([form.format(each) for each in MATTERS], building) == []


def test_any_small_square_is_no_named_place() -> None:
    assert places([f"市民反映：南边的小广场上{each}" for each in MATTERS]) == []


def test_different_matters_at_one_named_place_stay_apart() -> None:
    assert places([f"市民反映翠柳苑{each}，请尽快处理" for each in MATTERS]) == []


@pytest.mark.parametrize("place", ["翠柳苑", "市民广场", "污水处理厂"])
def test_one_matter_is_grouped_under_its_place_without_the_opening(place: str) -> None:
    matters = ("臭味刺鼻", "夜里臭味刺鼻", "有刺鼻的臭味")
    assert places([f"市民反映{place}{each}" for each in matters]) == [place]
