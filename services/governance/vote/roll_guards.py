"""Guards on the roll of a vote. Pure.

Each docstring states a condition. A `require_` guard raises a refusal if it does not hold.
"""

from datetime import datetime, timedelta

from contracts.governance.views.rules import DecisionRule
from contracts.governance.views.votes import BallotMode
from services.governance.vote.errors import (
    DayTooFar,
    ObjectionUpheld,
    PleaseConfirm,
    RollDiffers,
    RollUnderWay,
    TooFewElectors,
    TooLate,
)
from services.governance.vote.guards import GuardInput, check_not_before, get_bound_rule

MIN_ELECTORS = 10
# A roll is published at least twenty days before the vote, and can be made again.
_AHEAD = timedelta(days=90)
# An earlier day is probably a typing error.
_PAST = timedelta(days=31)
# This product's own default, for rules in which the law sets no period for objections to a roll.
OBJECTION_DAYS = 5


def is_roll_complete(facts: GuardInput) -> bool:
    """All chunks of the roll have arrived, and they match the roll's count, area and Merkle root."""
    return facts.roll is not None and facts.roll.complete


def require_roll_still_open(facts: GuardInput) -> None:
    """The roll's objection period has not ended, even if the roll is frozen. Raises: TooLate."""
    until = compute_objection_deadline(get_bound_rule(facts), _get_roll_publication_time(facts))
    if until <= facts.now:
        raise TooLate(until=until.isoformat())


def compute_objection_deadline(rule: DecisionRule, shown_at: datetime) -> datetime:
    """Return the end of the objection period for a roll published at `shown_at`."""
    return shown_at + timedelta(days=rule.objection_days or OBJECTION_DAYS)


def require_no_late_upheld_objection(facts: GuardInput) -> None:
    """No objection to the roll was upheld after the roll was frozen.

    Raises: ObjectionUpheld if such an objection was upheld.
    """
    if facts.roll_upheld:
        raise ObjectionUpheld("the roll was wrong: the guidance centre voids the vote, and it is repeated")


def require_day_near(facts: GuardInput) -> None:
    """The roll's reference date is at most 90 days ahead. Raises: DayTooFar."""
    if facts.on is None or facts.on > facts.today + _AHEAD:
        raise DayTooFar(f"at most {_AHEAD.days} days ahead", field="as_of")


def require_plausible_day(facts: GuardInput) -> None:
    """The roll's reference date is at most 31 days ago, unless confirmed. Raises: PleaseConfirm."""
    if facts.on is not None and facts.on < facts.today - _PAST and not facts.confirmed:
        raise PleaseConfirm(f"more than {_PAST.days} days ago", field="as_of")


def require_previous_roll_faulty(facts: GuardInput) -> None:
    """The previous roll, if any, was faulty, so a new roll may be requested.

    Raises: RollUnderWay if the previous roll is still being compiled.
    """
    if facts.roll is not None and facts.roll.fault is None:
        raise RollUnderWay("the roll is still being compiled")


def require_objection_period_running(facts: GuardInput) -> None:
    """The objection period of the roll has not ended. Raises: TooLate."""
    days = get_bound_rule(facts).objection_days
    if days and _get_roll_publication_time(facts) + timedelta(days=days) <= facts.now:
        raise TooLate(until=(_get_roll_publication_time(facts) + timedelta(days=days)).isoformat())


def require_objection_period_over(facts: GuardInput) -> None:
    """The objection period of the roll has ended. Raises: TooEarly."""
    check_not_before(
        _get_roll_publication_time(facts) + timedelta(days=get_bound_rule(facts).objection_days), facts.now
    )


def require_roll_corrected(facts: GuardInput) -> None:
    """The roll has been compiled again since an objection to it was upheld. Raises: ObjectionUpheld."""
    if facts.upheld_at is not None and (facts.roll is None or facts.roll.requested_at <= facts.upheld_at):
        raise ObjectionUpheld("the roll has to be compiled again first")


def require_roll_matches_entries(facts: GuardInput) -> None:
    """The roll's count, area and Merkle root match its entries. Raises: RollDiffers."""
    if facts.difference is not None:
        raise RollDiffers(field=facts.difference)


def require_enough_for_secrecy(facts: GuardInput) -> None:
    """The roll of a secret vote has at least ten entries. Raises: TooFewElectors."""
    if facts.mode is BallotMode.SECRET and facts.entitlements < MIN_ELECTORS:
        raise TooFewElectors(at_least=MIN_ELECTORS)


def require_roll_shown_long_enough(facts: GuardInput) -> None:
    """By the opening time, the roll has been public for as many days as the rule requires.

    Raises: TooEarly.
    """
    opens_at = facts.now if facts.opens_at is None else facts.opens_at
    check_not_before(
        _get_roll_publication_time(facts) + timedelta(days=get_bound_rule(facts).roll_days), opens_at
    )


def _get_roll_publication_time(facts: GuardInput) -> datetime:
    assert facts.roll is not None, "a published roll exists"
    return facts.roll.requested_at if facts.roll.answered_at is None else facts.roll.answered_at
