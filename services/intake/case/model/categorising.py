"""What a case copies from its category. Pure."""

from typing import Any

from msgspec.structs import replace

from contracts.categories import Traits
from contracts.procedures import pick_narrowest
from services.intake.case.model.case import Case
from services.intake.case.model.values import Classification
from services.intake.reference.values import Category


def copy_category(category: Category | None) -> dict[str, Any]:
    """Return the fields that a case copies from its category; all are None without a category."""
    if category is None:
        return dict.fromkeys(Classification.__struct_fields__)
    return {
        "category": category.code,
        "kind": category.kind,
        "urgency": category.urgency,
        "stated_traits": category.traits,
    }


def is_category_of(case: Case, category: Category | None) -> bool:
    """Return whether a category is still the one that a case got: in its code, meaning and procedure."""
    if category is None or category.code != case.classification.category:
        return False
    return (category.traits.meaning, category.traits.procedure) == (
        case.traits.meaning,
        case.traits.procedure,
    )


def keep_traits(case: Case, category: Category) -> Category:
    """Return the category with the traits that the case should have when it is routed again.

    The case normally keeps its own traits. It takes today's if they allow fewer readers, or if the code has a
    new meaning that allows no more readers.
    """
    old, new = case.traits, category.traits
    if category.code != case.classification.category or _is_narrower(new, old):
        return category
    is_kept = old.meaning == new.meaning or _is_narrower(old, new)
    return replace(category, traits=old) if is_kept else category


def _is_narrower(one: Traits, other: Traits) -> bool:
    return pick_narrowest(one.audience, other.audience) is not other.audience
