"""The conditions of a vote's life-cycle table. Pure.

Each docstring states a condition. A predicate selects a row of the table, and a `require_` guard raises a
refusal if its condition does not hold. Periods come from the vote's rule, in days of 24 hours.
"""

from datetime import date, datetime, timedelta
from itertools import pairwise

import msgspec

from contracts.governance.views.elections import Office, RunOff
from contracts.governance.views.rules import DecisionRule, Outcome, Subject
from contracts.governance.views.votes import BallotMode
from contracts.vocabulary import RollKind
from services.governance.errors import AlreadyResolved, ObjectionsOpen, TooEarly, UnsuitableRule
from services.governance.roll.roll import Roll, describe_electorate
from services.governance.topic.errors import HearingRequired
from services.governance.topic.wording import SubjectMatch
from services.governance.vote.errors import (
    NothingDecided,
    NotRepeatable,
    NotYetStudied,
    ObjectionUpheld,
    PapersNotMarked,
    PleaseConfirm,
    TimesNotInOrder,
    TooLate,
)
from services.refusals import OccurredInFuture

# The states after which a vote may be repeated: nothing was decided, or the decision does not count.
# A date beyond these limits is probably a typing error.
_SHORT, _FAR = timedelta(hours=1), timedelta(days=183)
_PRINTING = timedelta(hours=1)
_SECOND_CHANCE = timedelta(days=2)
MAJOR_RULES = frozenset({"CN-OWNERS.major", "CN-OWNERS.major.proxies"})
_REPEATABLE = frozenset({"failed_quorum", "rejected", "voided"})


class GuardInput(msgspec.Struct, frozen=True, kw_only=True):
    """The values that guards inspect; each step fills in only the fields that it needs.

    `by` is the acting role. `on` is the date that the step refers to, and `today` is the date in Shanghai.
    `difference` names the roll's total that does not match its entries. `upheld_at` is when an objection was
    last upheld. `items` is the number of work items in the command.

    `left` is the run-off that the earlier election requires. `differs` names the field in which the draft
    departs from that election.

    `papers` is the number of paper ballots. `marked` is true if the paper ballots can be distinguished from
    online ballots, and so can be entered again.

    `is_round` is true in the election of a whole committee, and `shares_roll` in its later rounds.
    `ends_by` is the latest end of voting that a committee may announce for a recall.

    `online_ends_at` is set until the online ballots have been compared with `min_online_ballots`.
    """

    by: str
    now: datetime
    today: date
    on: date | None = None
    repeats: str | None = None
    seats: int | None = None
    office: Office | None = None
    left: RunOff | None = None
    differs: str | None = None
    run_off_exists: bool = False
    options: tuple[str, ...] = ()
    important: bool = False
    studied: bool = False
    confirmed: bool = False
    subject: Subject = Subject.QUESTION
    mode: BallotMode = BallotMode.OPEN
    roll_kind: RollKind | None = None
    rule: DecisionRule | None = None
    rule_in_force: bool = False
    about: SubjectMatch = SubjectMatch()
    heard: bool = False
    upheld: bool = False
    roll: Roll | None = None
    difference: str | None = None
    entitlements: int = 0
    open_objections: int = 0
    answered: bool = False
    upheld_at: datetime | None = None
    roll_upheld: bool = False
    opens_at: datetime | None = None
    closes_at: datetime | None = None
    extended_until: datetime | None = None
    quorum_met: bool = True
    outcome: Outcome | None = None
    counted_at: datetime | None = None
    published_at: datetime | None = None
    papers: int = 0
    marked: bool = True
    mandate_used: bool = False
    have_polls_opened: bool = False
    items: int = 0
    is_round: bool = False
    has_died: bool = False
    is_outdated: bool = False
    complaint_upheld_at: datetime | None = None
    shares_roll: bool = False
    ends_by: datetime | None = None
    with_boxes: bool = False
    online_until: datetime | None = None
    polls_open_at: datetime | None = None
    min_online_ballots: int = 0
    online_ends_at: datetime | None = None
    second_chance_until: datetime | None = None


def is_opening_due(facts: GuardInput) -> bool:
    """The announced opening time has come."""
    return facts.opens_at is not None and facts.opens_at <= facts.now


def is_online_end_due(facts: GuardInput) -> bool:
    """Online voting beside ballot boxes has ended, and its ballots are to be destroyed if they are few."""
    return facts.online_ends_at is not None and facts.online_ends_at <= facts.now


def has_second_chance(facts: GuardInput) -> bool:
    """The online ballots were destroyed, and the polls have not opened.

    Ballots are destroyed if they are too few to stay secret. A proxy can then still be appointed, although
    voting has begun.
    """
    return facts.second_chance_until is not None and facts.now < facts.second_chance_until


def _has_closing_time_passed(facts: GuardInput) -> bool:
    return facts.closes_at is not None and facts.closes_at <= facts.now


def is_extension_due(facts: GuardInput) -> bool:
    """The announced closing time has come, too few have taken part, and an extension was announced."""
    return _has_closing_time_passed(facts) and not facts.quorum_met and facts.extended_until is not None


def is_closing_due(facts: GuardInput) -> bool:
    """The announced closing time has come."""
    return _has_closing_time_passed(facts)


def has_quorum(facts: GuardInput) -> bool:
    """Turnout meets the quorum."""
    return facts.outcome is not None and facts.outcome.valid


def lacks_quorum(facts: GuardInput) -> bool:
    """Turnout misses the quorum, so nothing is decided."""
    return not has_quorum(facts)


def has_passed(facts: GuardInput) -> bool:
    """The question has passed."""
    return facts.outcome is not None and facts.outcome.passed is True


def has_not_passed(facts: GuardInput) -> bool:
    """The question has not passed."""
    return not has_passed(facts)


def is_studied(facts: GuardInput) -> bool:
    """The Party organisation has studied the matter."""
    return facts.studied


def is_not_studied(facts: GuardInput) -> bool:
    """The Party organisation has not studied the matter."""
    return not facts.studied


def has_paper_ballots(facts: GuardInput) -> bool:
    """There are paper ballots."""
    return facts.papers > 0


def has_no_paper_ballots(facts: GuardInput) -> bool:
    """All ballots were cast online."""
    return not has_paper_ballots(facts)


def require_papers_marked(facts: GuardInput) -> None:
    """Paper ballots are distinguishable from online ballots, so they can be entered again.

    Raises: PapersNotMarked.
    """
    if not facts.marked:
        raise PapersNotMarked


def require_repeatable(facts: GuardInput) -> None:
    """A vote is repeated only if the earlier one decided nothing. Raises: NotRepeatable."""
    if facts.repeats is not None and facts.repeats not in _REPEATABLE:
        raise NotRepeatable("the result of that vote stands")


def require_open_if_weighted(facts: GuardInput) -> None:
    """A vote weighted by area is open, since secret ballots carry no weight. Raises: UnsuitableRule."""
    if facts.roll_kind is RollKind.OWNERS and facts.mode is BallotMode.SECRET:
        raise UnsuitableRule("owners vote openly, weighted by area", field="mode")


def require_secret_if_election(facts: GuardInput) -> None:
    """Elections and recalls are decided by secret ballot 无记名投票. Raises: UnsuitableRule.

    This is the product's own rule, so that no voter has to fear the committee that they vote on.
    """
    if facts.subject is not Subject.QUESTION and facts.mode is BallotMode.OPEN:
        raise UnsuitableRule("elections and recalls are secret", field="mode")


def require_study_not_in_future(facts: GuardInput) -> None:
    """The study was not held in the future. Raises: OccurredInFuture."""
    if facts.on is None or facts.on > facts.today:
        raise OccurredInFuture(field="studied_on")


def require_study_if_important(facts: GuardInput) -> None:
    """The Party organisation studies important matters first (2026, article 30). Raises: NotYetStudied."""
    if facts.important:
        raise NotYetStudied


def require_suitable_rule(facts: GuardInput) -> None:
    """The rule is in force, and is for this subject and these electors. Raises: UnsuitableRule."""
    rule = facts.rule
    if rule is None or not facts.rule_in_force:
        raise UnsuitableRule("not in force", field="rule")
    if rule.subject is not facts.subject:
        raise UnsuitableRule(f"this rule is for {rule.subject}", field="subject")
    if facts.roll_kind is None or facts.roll_kind.value not in {each.value for each in rule.electorates}:
        raise UnsuitableRule(describe_electorate(rule), field="roll_kind")


def require_strict_enough_rule(facts: GuardInput) -> None:
    """Owners decide what 民法典 278 and 282 reserve for them, and need three quarters for items 6 to 8.

    Raises: UnsuitableRule.
    """
    major = next((each.code for each in facts.about.subjects if each.major), None)
    if major is not None and get_bound_rule(facts).code not in MAJOR_RULES:
        raise UnsuitableRule(
            "owners decide this with three quarters; choose CN-OWNERS.major", field="rule", subject=major
        )
    theirs = next((each.code for each in facts.about.subjects if each.of_owners), None)
    if theirs is not None and facts.roll_kind is not RollKind.OWNERS:
        raise UnsuitableRule("owners decide this; change the draft", field="roll_kind", subject=theirs)


def require_hearing_held(facts: GuardInput) -> None:
    """A hearing has been held if the subject requires a hearing. Raises: HearingRequired."""
    listed = next((each.code for each in facts.about.subjects if each.hearing), None)
    if listed is not None and not facts.heard:
        raise HearingRequired(
            "raise a topic and hold its hearing, then name the topic in the draft", subject=listed
        )


def is_upheld(facts: GuardInput) -> bool:
    """The objection is upheld."""
    return facts.upheld


def is_dismissed(facts: GuardInput) -> bool:
    """The objection is dismissed."""
    return not is_upheld(facts)


def require_publication_running(facts: GuardInput) -> None:
    """The publication period of the result has not ended. Raises: TooLate."""
    until = _get_publication_time(facts) + timedelta(days=get_bound_rule(facts).publication_days)
    if until <= facts.now:
        raise TooLate(until=until.isoformat())


def require_unanswered(facts: GuardInput) -> None:
    """The objection has no answer yet. Raises: AlreadyResolved."""
    if facts.answered:
        raise AlreadyResolved


def require_objections_answered(facts: GuardInput) -> None:
    """Every objection has been answered. Raises: ObjectionsOpen."""
    if facts.open_objections:
        raise ObjectionsOpen(number=facts.open_objections)


def require_recounted(facts: GuardInput) -> None:
    """The ballots have been recounted since an objection was upheld. Raises: ObjectionUpheld."""
    if facts.upheld_at is not None and (facts.counted_at is None or facts.counted_at <= facts.upheld_at):
        raise ObjectionUpheld("the ballots have to be recounted first")


def require_times_in_order(facts: GuardInput) -> None:
    """The opening time is in the future, the closing time is later, and any extension is later still.

    Raises: TimesNotInOrder.
    """
    times = [facts.now, facts.opens_at, facts.closes_at]
    if facts.extended_until is not None:
        times.append(facts.extended_until)
    known = [time for time in times if time is not None]
    if any(later <= sooner for sooner, later in pairwise(known)):
        raise TimesNotInOrder(
            "opens_at, closes_at and extended_until must be in this order", field="closes_at"
        )


def check_polling_times(facts: GuardInput) -> None:
    """A vote with ballot boxes is not extended, and its online voting ends two days before the polls open.

    Voters whose ballots are destroyed need that time. A notice without a minimum needs only an hour, to print
    the lists. Only a vote with boxes has polling hours, which lie within its period. Raises: TimesNotInOrder.
    """
    opens_at, online_until, polls = facts.opens_at, facts.online_until, facts.polls_open_at
    if not facts.with_boxes and (online_until or polls):
        raise TimesNotInOrder(
            "set up the ballot boxes before you announce their hours", field="polls_open_at"
        )
    if opens_at is None or polls is None or facts.closes_at is None:
        return
    if facts.extended_until is not None:
        raise TimesNotInOrder("a vote with ballot boxes cannot be extended", field="extended_until")
    if online_until is not None:
        _check_online_end(online_until, opens_at, polls, has_minimum=facts.min_online_ballots > 0)
    if not opens_at <= polls < facts.closes_at:
        raise TimesNotInOrder(
            "the polls have to open between the start and the end of voting", field="polls_open_at"
        )


def _check_online_end(
    online_until: datetime, opens_at: datetime, polls_open_at: datetime, *, has_minimum: bool
) -> None:
    if online_until <= opens_at:
        raise TimesNotInOrder("online voting has to end after it begins", field="online_until")
    gap = polls_open_at - online_until
    # Online ballots below the minimum are destroyed, and their voters need time to arrange to vote again.
    if has_minimum and gap < _SECOND_CHANCE:
        raise TimesNotInOrder(
            "online voting has to end at least two days before the polls open", field="online_until"
        )
    if gap < _PRINTING:
        raise TimesNotInOrder(
            "online voting has to end at least an hour before the polls open, to print the lists",
            field="online_until",
        )


def require_plausible_times(facts: GuardInput) -> None:
    """The vote lasts at least an hour and ends within half a year, unless the times are confirmed.

    Raises: PleaseConfirm.
    """
    opens_at, closes_at = facts.opens_at, facts.closes_at
    if facts.confirmed or opens_at is None or closes_at is None:
        return
    if closes_at - opens_at < _SHORT:
        raise PleaseConfirm("open for less than an hour", field="closes_at")
    for name, end in (("closes_at", closes_at), ("extended_until", facts.extended_until)):
        if end is not None and end > facts.now + _FAR:
            raise PleaseConfirm(f"more than {_FAR.days} days ahead", field=name)


def require_recall_not_delayed(facts: GuardInput) -> None:
    """Voting on a recall that a committee leads ends within 60 days of its draft. Raises: TimesNotInOrder."""
    for name, end in (("closes_at", facts.closes_at), ("extended_until", facts.extended_until)):
        if end is not None and facts.ends_by is not None and end > facts.ends_by:
            raise TimesNotInOrder(
                "a recall ends within 60 days of its start; choose an earlier time", field=name
            )


def require_timely_notice(facts: GuardInput) -> None:
    """The vote is announced as many days ahead as its rule says. Raises: TooEarly."""
    opens_at = facts.now if facts.opens_at is None else facts.opens_at
    check_not_before(facts.now + timedelta(days=get_bound_rule(facts).notice_days), opens_at)


def require_publication_over(facts: GuardInput) -> None:
    """The result has been published for as many days as the rule says. Raises: TooEarly."""
    check_not_before(
        _get_publication_time(facts) + timedelta(days=get_bound_rule(facts).publication_days), facts.now
    )


def require_no_work_items(facts: GuardInput) -> None:
    """No work is assigned for a question that has not passed. Raises: NothingDecided."""
    if facts.items:
        raise NothingDecided


def check_not_before(earliest: datetime, at: datetime) -> None:
    """Check that `at` is not before `earliest`. Raises: TooEarly."""
    if at < earliest:
        raise TooEarly(not_before=earliest.isoformat())


def get_bound_rule(facts: GuardInput) -> DecisionRule:
    """Return the rule that the vote is bound to."""
    assert facts.rule is not None, "every later step has the rule"
    return facts.rule


def _get_publication_time(facts: GuardInput) -> datetime:
    return facts.now if facts.published_at is None else facts.published_at
