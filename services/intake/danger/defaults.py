"""The default danger rules, used until a district saves its own."""

from functools import cache
from pathlib import Path

import msgspec

from contracts.intake.views.danger import DangerRules


@cache
def load_default_rules() -> DangerRules:
    """Return the rules of `rules.toml`."""
    return msgspec.toml.decode(Path(__file__).with_name("rules.toml").read_bytes(), type=DangerRules)
