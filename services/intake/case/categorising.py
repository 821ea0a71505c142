"""What a case copies from its category. Pure."""

from typing import Any

from services.intake.case.case import Case
from services.intake.reference.values import Category

CATEGORY_FIELDS = ("category", "kind", "urgency", "stated_traits", "traits_for")


def copy_category(category: Category | None) -> dict[str, Any]:
    """Return the fields of a case that has this category, as it is defined now, or that has none."""
    if category is None:
        return dict.fromkeys(CATEGORY_FIELDS)
    return {"category": category.code, "kind": category.kind, "urgency": category.urgency} | copy_traits(
        category
    )


def copy_traits(category: Category) -> dict[str, Any]:
    """Return the fields in which a case keeps the traits of its category."""
    return {"stated_traits": category.traits, "traits_for": category.code}


def is_category_of(case: Case, category: Category | None) -> bool:
    """Return whether a category is still the one that a case got: in its code, meaning and procedure."""
    if category is None or category.code != case.category:
        return False
    return (category.traits.meaning, category.traits.procedure) == (
        case.traits.meaning,
        case.traits.procedure,
    )
