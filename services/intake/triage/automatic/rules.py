"""Which reports may be dispatched automatically, and when that must stop. Pure."""

from collections.abc import Sequence
from math import comb

from services.intake.case.lifecycle.advancing import Entry
from services.intake.case.model.case import Case
from services.intake.case.model.states import Step

# The short window notices a sudden drop; the long one a slight drop, and corrections that come late.
SHORT_WINDOW, LONG_WINDOW = 50, 500
_CHANCE = 0.01


def needs_dispatcher(case: Case, timeline: Sequence[Entry]) -> bool:
    """Return whether a person must read a report, however clear its department is."""
    is_touched = any(each.step not in {Step.REPORT, Step.ADD_EVIDENCE} for each in timeline)
    is_unverified = any("guest" in each.detail or "place_in_doubt" in each.detail for each in timeline)
    is_unverified |= case.place.mention is not None
    is_delicate = case.danger.needs_reader or case.is_private_matter or case.unheard or case.may_accuse_unread
    return is_delicate or is_unverified or is_touched or bool(case.split_with) or not case.report.typed_text


def has_precision_dropped(mistakes: Sequence[bool], *, precision_percent: int) -> bool:
    """Return whether the latest dispatches have more mistakes than chance explains at a precision.

    `mistakes` says for each dispatch, newest first, whether it went to the wrong department.
    """
    windows = (mistakes[:SHORT_WINDOW], mistakes[:LONG_WINDOW])
    return any(_compute_chance(each, precision_percent / 100) < _CHANCE for each in windows)


def _compute_chance(mistakes: Sequence[bool], precision: float) -> float:
    """Return the binomial probability of at least so many mistakes."""
    total = len(mistakes)
    return 1 - sum(
        comb(total, wrong) * (1 - precision) ** wrong * precision ** (total - wrong)
        for wrong in range(sum(mistakes))
    )
