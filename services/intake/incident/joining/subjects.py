"""What a report is about, as far as incidents are concerned."""

from typing import NamedTuple

from contracts.intake.views.incidents import Supply
from services.intake.incident.joining.supplies import (
    Sign,
    find_category_supply,
    read_signs,
    says_something_lacks,
)
from services.intake.incident.targets import JoinTarget
from services.intake.suggestion.suggesting import Suggester

# A suggestion below this share is a guess.
_LIKELY_SHARE = 0.2


class Subject(NamedTuple):
    """What a report is about: its given or likely category, and the `supplies` that may be off.

    There are several supplies if the report only asks when "it" comes back.
    """

    category: str | None
    meaning: int | None
    supplies: tuple[Supply, ...]

    def fits(self, incident: JoinTarget) -> bool:
        """Return whether the report is about an incident's supply, or its category if it cuts off none."""
        if incident.cuts_supply:
            return incident.supply in self.supplies
        return incident.is_about(self.category, self.meaning)


def find_subject(text: str, category: str | None, meaning: int | None, suggester: Suggester) -> Subject:
    """Return the subject of a report with this text, and with the category that somebody has given it."""
    if category is not None:
        known = suggester.get_category(category) if suggester.get_meaning(category) == meaning else None
        # A dispute or a request for care has a procedure of its own, even if an outage has caused it.
        if known is None or not known.may_be_incident:
            return Subject(category, meaning, ())
        return Subject(category, meaning, _weigh(text, find_category_supply(known)))
    likely = next(
        (each.category for each in suggester.suggest_categories(text) if each.share >= _LIKELY_SHARE), None
    )
    guessed = suggester.get_category(likely or "") if says_something_lacks(text) else None
    supplies = _weigh(text, find_category_supply(guessed) if guessed else None)
    return Subject(likely, suggester.get_meaning(likely), supplies)


def _weigh(text: str, of_category: Supply | None) -> tuple[Supply, ...]:
    """Return the supplies that a text may be about.

    The supply of its category wins unless the text is about another problem or tells an outage by itself.
    """
    signs = read_signs(text)
    strongest = max(signs.values())
    if of_category and signs[of_category] is not Sign.OTHER_PROBLEM and strongest < Sign.IMPLIED:
        return (of_category,)
    found = tuple(supply for supply, sign in signs.items() if sign is strongest)
    if strongest is Sign.BARE:
        return () if Sign.OTHER_PROBLEM in signs.values() else found
    # A report of two outages needs a person, because one incident would hide the other.
    return found if strongest > Sign.BARE and len(found) == 1 else ()
