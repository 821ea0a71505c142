"""How intake forgets what a category's code used to mean.

Whatever is kept by a code is stored with the code's `meaning` of that time, and counts only while the code
still has it. Nothing is deleted, so the record of what applied earlier stays whole.
"""

from collections.abc import Iterable, Mapping

import sqlalchemy as sa

from chassis.data.sql import Condition, Expression, equals_any, inline
from services.intake.reference.values import Category

FIRST_MEANING = 1
# The meaning of each of some codes.
Meanings = Mapping[str, int]


def index_meanings(categories: Iterable[Category]) -> dict[str, int]:
    """Return the present meaning of each category, by code."""
    return {each.code: each.traits.meaning for each in categories}


def list_meaning_keys(meanings: Meanings) -> list[str]:
    """Return codes and their meanings as the value of a parameter of `has_meaning`."""
    return [f"{code}/{meaning}" for code, meaning in sorted(meanings.items())]


def has_meaning(code: Expression, meaning: Expression, parameter: str) -> Condition:
    """Match the rows whose code and meaning are among those of a parameter; NULL if there is no code."""
    return equals_any(sa.cast(code, sa.Text) + inline("/") + sa.cast(meaning, sa.Text), parameter)
