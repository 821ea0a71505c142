"""The district's own names and numbers, as the city's files carry them in both directions. Pure."""

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from contracts.registry.views.reference import CategoryView, DepartmentView, PlaceView
from gateway.category_names import index_earlier_meanings
from gateway.gazetteer import Gazetteer, NumberIndex


class Labels(NamedTuple):
    """By code: the names of categories with all levels and of departments, and the district's own numbers."""

    categories: Mapping[str, str]
    departments: Mapping[str, str]
    numbers: Mapping[str, str]


def build_labels(
    categories: Iterable[CategoryView], departments: Sequence[DepartmentView], grids: Sequence[PlaceView]
) -> Labels:
    """Return what replies say for the codes of categories, departments and grids."""
    by_code = {each.code: each for each in categories}

    def name(category: CategoryView) -> str:
        above = by_code.get(category.parent or "")
        return category.name_zh if above is None else f"{name(above)}/{category.name_zh}"

    numbered: list[DepartmentView | PlaceView] = [*departments, *grids]
    earlier = {key: each.zh for key, each in index_earlier_meanings(by_code.values()).items()}
    return Labels(
        categories={code: name(each) for code, each in by_code.items()} | earlier,
        departments={each.code: each.name_zh for each in departments},
        numbers={each.code: each.number for each in numbered if each.number},
    )


class CodeFinder:
    """Finds categories, departments or communities by the district's own number, or else by name."""

    def __init__(self, items: Iterable[CategoryView | DepartmentView | PlaceView]) -> None:
        listed = list(items)
        self._numbers = NumberIndex(
            (each.code if isinstance(each, CategoryView) else each.number, each.code) for each in listed
        )
        self._names = Gazetteer((each.name_zh, each.code) for each in listed)
        self._other_names = Gazetteer((name, each.code) for each in listed for name in _list_all_names(each))

    def find(self, texts: Sequence[str]) -> str | None:
        """Return the code of what the texts name; only the first may be a number."""
        return self._numbers.find(texts[0]) or self._names.find(texts) or self._other_names.find(texts)


def _list_all_names(item: CategoryView | DepartmentView | PlaceView) -> list[str]:
    """Return an item's names. What a category was called may have been another category."""
    if isinstance(item, CategoryView):
        return [item.name_zh]
    former = item.former.split(", ") if isinstance(item, DepartmentView) else [item.name_en]
    return [item.name_zh, *former, *(each.name_zh for each in item.earlier_names)]
