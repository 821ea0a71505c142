"""Finds the category that each danger rule leads to today. Pure.

A rule names a code, and a code can be closed, get another meaning or hand its purpose on.
"""

from collections.abc import Iterable, Mapping
from datetime import date

from msgspec.structs import replace

from contracts.categories import DANGERS, Purpose, Traits
from contracts.intake.views.danger import DangerRules
from services.intake.recognition.defaults import load_default_purposes, load_default_rules
from services.intake.reference.values import Category, choose_holder

# They have no work left once nobody is in danger, unlike a gas leak or a broken lift.
_ONLY_RESCUES = (Purpose.RESCUE, Purpose.FIRE, Purpose.VIOLENCE)


def list_named_codes(rules: DangerRules) -> set[str]:
    """Return the categories that the rules name."""
    return {code for code in (rules.category, *(each.category for each in rules.rules)) if code is not None}


def was_rescue(traits: Traits, rule: str | None) -> bool:
    """Return whether a former category with these traits was the rescuer for a rule's danger."""
    needed = load_default_purposes().get(rule or "")
    return traits.serves(*_ONLY_RESCUES, *(DANGERS if needed is None else (needed,)))


class Routing:
    """Chooses the category for each danger rule, from the district's categories on one day.

    `categories` must include all that have a purpose or are named in a rule.
    """

    def __init__(self, categories: Iterable[Category], today: date) -> None:
        known = list(categories)
        self._in_force = {each.code: each for each in known if each.in_force(today)}
        holders = {each: choose_holder(known, each, today) for each in DANGERS}
        self._holders = {purpose: each.code for purpose, each in holders.items() if each is not None}
        self.holders = tuple(self._holders.items())
        self.general_rescue = self._holders.get(Purpose.RESCUE)
        self.only_rescues = frozenset(each.code for each in known if each.traits.serves(*_ONLY_RESCUES))

    def route_default_rules(self) -> DangerRules:
        """Return the built-in rules, each with the category that has its purpose."""
        rules, purposes = load_default_rules(), load_default_purposes()
        routed = (
            replace(each, category=self._holders.get(purposes[each.name], self.general_rescue))
            for each in rules.rules
        )
        return replace(rules, rules=tuple(routed), category=self.general_rescue)

    def route_saved_rules(self, rules: DangerRules, traits: Mapping[str, Traits]) -> DangerRules:
        """Return saved rules with today's categories. `traits` are their categories' traits when saved."""
        purposes = load_default_purposes()
        other = rules.category and self._follow(rules.category, traits, Purpose.RESCUE)
        routed = (
            replace(
                each,
                category=each.category
                and (
                    self._follow(each.category, traits, purposes.get(each.name))
                    or other
                    or self.general_rescue
                ),
            )
            for each in rules.rules
        )
        return replace(rules, rules=tuple(routed), category=other)

    def _follow(self, code: str, traits: Mapping[str, Traits], usual: Purpose | None) -> str | None:
        """Return the category that stands for a saved code; `usual` is the built-in rule's purpose."""
        then = traits[code]
        now = self._in_force.get(code)
        is_same = now is not None and now.traits.meaning == then.meaning
        # One category may have had several purposes, of which the rule meant one.
        held = next((each for each in (usual, Purpose.RESCUE, *DANGERS) if each in then.purposes), None)
        if held in self._holders:
            return self._holders[held]
        if is_same:
            return code
        return None if usual is None else self._holders.get(usual)
