"""What the features of a service declare, and which tables some statements reach."""

import re
from collections.abc import Iterable
from importlib import import_module

from chassis.features import Feature
from chassis.features.tables import PersonalData

SERVICES = ("registry", "intake", "dispatch", "governance", "notify")
_CHANGES = (
    r"\b(?:DELETE FROM|(?<!FOR )(?<!DO )UPDATE) (\w+)",
    r"\bINSERT INTO (\w+) .* DO UPDATE",
    # A black-out locks its rows, and writes only those in which it finds the words.
    r"^SELECT .*? FROM (\w+) .* FOR UPDATE",
)


def list_features(service: str) -> tuple[Feature, ...]:
    return import_module(f"services.{service}.service").FEATURES


def list_tables(features: Iterable[Feature], kind: PersonalData | None = None) -> list[str]:
    """Return the names of the features' tables, or of those of one kind."""
    groups = (each for feature in features for each in feature.tables)
    return [name for each in groups if kind in {None, each.personal_data} for name in each.names]


def find_changed_tables(statements: Iterable[str]) -> set[str]:
    """Return the tables whose existing rows the statements may change."""
    lines = [" ".join(each.replace('"', "").split()) for each in statements]
    return {table for line in lines for pattern in _CHANGES for table in re.findall(pattern, line)}


def find_missed_tables(service: str, statements: Iterable[str]) -> set[str]:
    """Return the tables that are declared as erased, but that none of the statements reaches."""
    return set(list_tables(list_features(service), PersonalData.ERASED)) - find_changed_tables(statements)
