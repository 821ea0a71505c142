"""The default danger rules, used until a district saves its own."""

import tomllib
from functools import cache
from pathlib import Path
from typing import Any

import msgspec

from contracts.categories import Purpose
from contracts.intake.views.danger import DangerRules


@cache
def load_default_rules() -> DangerRules:
    """Return the rules of `rules.toml`. They name no category; `routing.py` adds the district's."""
    found = _read_file()
    rules = [each | {"category": None} for each in found["rules"]]
    return msgspec.convert(found | {"rules": rules, "category": None}, DangerRules)


@cache
def load_default_purposes() -> dict[str, Purpose]:
    """Return the kind of rescue that each default rule needs, by the rule's name."""
    return {each["name"]: Purpose(each["purpose"]) for each in _read_file()["rules"]}


@cache
def load_advice_purposes() -> dict[str, Purpose]:
    """Return the purpose whose safety advice fits each default rule, by the rule's name."""
    # Trapped people are freed by the fire brigade, but cannot follow the advice for a fire, to leave at once.
    return load_default_purposes() | {"人员被困": Purpose.RESCUE}


def _read_file() -> dict[str, Any]:
    return tomllib.loads(Path(__file__).with_name("rules.toml").read_text(encoding="utf-8"))
