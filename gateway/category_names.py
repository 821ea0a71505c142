"""The names of what a category's code used to mean, for the cases that were classified then. Pure."""

from collections.abc import Iterable, Mapping

from msgspec import UnsetType

from contracts.registry.views.reference import CategoryView
from contracts.vocabulary import Name


def index_earlier_meanings(categories: Iterable[CategoryView]) -> dict[str, Name]:
    """Return the last name of each earlier meaning, to be added to names by code; see `find_name_key`.

    The code stands in for a name that is not on record.
    """
    found = {}
    for category in categories:
        names = {each.meaning: Name(zh=each.name_zh, en=each.name_en) for each in category.earlier_names}
        for meaning in range(1, category.traits.meaning if category.traits else 1):
            found[f"{category.code}/{meaning}"] = names.get(meaning, Name(zh=category.code, en=category.code))
    return found


def find_name_key(names: Mapping[str, object], code: str | None, meaning: int | UnsetType | None) -> str:
    """Return the key under which `names` has the name of a code in one of its meanings."""
    earlier = f"{code}/{meaning}"
    return earlier if earlier in names else code or ""
