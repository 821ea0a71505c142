"""The alerts: those that Prometheus evaluates, and the checks that the gateway makes itself."""

import math
from collections.abc import Mapping
from datetime import timedelta
from pathlib import Path
from typing import Any

import msgspec
import yaml

RULES = Path(__file__).parents[2] / "deploy" / "prometheus" / "rules.yml"
CHECKS = Path(__file__).with_name("checks.yml")
_UNITS = {"s": "seconds", "m": "minutes", "h": "hours"}


class Rule(msgspec.Struct, frozen=True, kw_only=True):
    """An alert, which fires once its condition has lasted for `after`; `page` is its runbook page.

    The condition of a check is that its `metric` is `above` or `below` a limit. Prometheus's rules have none.
    """

    name: str
    after: timedelta
    urgent: bool
    page: str
    metric: str = ""
    above: float = math.inf
    below: float = -math.inf

    def is_crossed_by(self, value: float) -> bool:
        """Return whether a value of the check's metric is beyond its limit."""
        return value > self.above or value < self.below


def read_rules(path: Path = RULES) -> dict[str, Rule]:
    """Read the alerts of a file, by name."""
    [group] = yaml.safe_load(path.read_text(encoding="utf-8"))["groups"]
    return {each["alert"]: _parse_rule(each) for each in group["rules"]}


def _parse_rule(rule: Mapping[str, Any]) -> Rule:
    duration = rule.get("for", "0s")
    return Rule(
        name=rule["alert"],
        after=timedelta(**{_UNITS[duration[-1]]: int(duration[:-1])}),
        urgent=rule["labels"]["severity"] == "page",
        page=Path(rule["annotations"]["runbook_url"]).stem,
        **rule.get("check", {}),
    )
