"""A committee makes mistakes at random before a vote: each is mended, or refused with a way on."""

from datetime import date, datetime, timedelta
from typing import Any
from uuid import uuid4, uuid5

import msgspec
import pytest
from hypothesis import given
from hypothesis import strategies as st

from chassis.refusal import IllegalTransition, Refusal, StaleVersion
from contracts.governance.commands import votes as asks
from contracts.governance.views.votes import BallotMode
from contracts.vocabulary import RollKind
from services.governance.errors import ObjectionsOpen, TooEarly, UnsuitableRule
from services.governance.roll.repository import Entries
from services.governance.rule.rules import get_rule
from services.governance.topic.errors import HearingRequired
from services.governance.vote.drafting import list_doubted_subjects
from services.governance.vote.errors import ObjectionUpheld, PleaseConfirm
from services.governance.vote.handlers import COMMANDS, store_roll_chunk
from services.governance.vote.lifecycle import State
from services.governance.vote.preparation import freeze_roll
from services.governance.vote.repository import Corrections, ObjectionStore, Votes
from services.governance.vote.vote import ObjectionStatus, Vote
from tests.support.memory import MemoryService
from tests.unit.governance.a_vote import COMMITTEE, DAY, VOTE, a_roll, a_vote, answers, drafting, entries
from tests.unit.governance.builders import NOW

TODAY = date(2026, 3, 2)
TIMES = {"opens_at": NOW + 11 * DAY, "closes_at": NOW + 13 * DAY}


class Committee:
    """Takes the steps of one vote, without a database."""

    def __init__(self) -> None:
        self.now = NOW
        self.objected = ObjectionStatus()

        def all_of(store: Any, roll_id: Any) -> list[Any]:
            written = [*self.service.journals[Entries], *store._kept, *store._staged]
            return [each.entry for each in written if each.roll_id == roll_id]

        self.service = MemoryService(
            "governance",
            events=(),
            commands=COMMANDS,
            methods={
                Entries: {"list_all": all_of},
                ObjectionStore: {"read_status": lambda *_: self.objected},
            },
        )
        self.service.carry_out(drafting(), COMMITTEE, now=NOW)

    @property
    def vote(self) -> Vote:
        return self.service.tables[Votes][VOTE]

    def take(self, message: Any, **said: Any) -> Vote:
        self.service.carry_out(message(command_id=uuid4(), vote_id=VOTE, **said), COMMITTEE, now=self.now)
        return self.vote

    def edit(self, **changes: Any) -> Vote:
        content = {**msgspec.structs.asdict(drafting()), **changes, "command_id": uuid4()}
        self.service.carry_out(asks.EditDraft(**content), COMMITTEE, now=self.now)
        return self.vote

    def hear_roll(self) -> None:
        """Registry answers the last request."""
        roll_id = uuid5(VOTE, f"roll {self.vote.rolls}")
        for answer in answers(entries(12), roll_id=roll_id, as_of=TODAY):
            with self.service.writing(now=self.now, principal=COMMITTEE) as uow:
                store_roll_chunk(answer, uow)

    def freeze(self) -> Vote:
        self.take(asks.BindRule, rule="CN-2026.residents")
        self.take(asks.RequestRoll, as_of=TODAY)
        self.hear_roll()
        return self.take(asks.FreezeRoll)


@pytest.fixture
def committee() -> Committee:
    return Committee()


def test_a_draft_is_edited_and_steps_are_taken_back_until_the_notice(committee: Committee) -> None:
    assert committee.edit(title="增设两处晾衣架").title == "增设两处晾衣架"
    assert committee.freeze().state is State.ROLL_FROZEN
    for state in (State.ROLL_PUBLISHED, State.RULE_BOUND, State.DRAFT):
        assert committee.take(asks.TakeBack).state is state
    assert (committee.vote.rule, committee.vote.roll_id) == (None, None)
    assert committee.freeze().state is State.ROLL_FROZEN
    committee.take(asks.GiveNotice, **TIMES)
    with pytest.raises(IllegalTransition) as refused:
        committee.take(asks.TakeBack)
    assert "correct_notice" in str(refused.value.fields["possible"])


def test_a_notice_is_corrected_in_public_and_its_days_begin_anew(committee: Committee) -> None:
    committee.freeze()
    committee.take(asks.GiveNotice, **TIMES)
    committee.now += 5 * DAY
    with pytest.raises(TooEarly):
        committee.take(asks.CorrectNotice, **TIMES, reason="错字", title="增设三处晾衣架")
    later = {name: at + 5 * DAY for name, at in TIMES.items()}
    assert committee.take(asks.CorrectNotice, **later, reason="错字", title="增设三处晾衣架").version
    (correction,) = committee.service.journals[Corrections]
    assert (correction.decided_by, correction.reason) == ("committee", "错字")
    assert (correction.notice.title, correction.notice.opens_at) == ("增设晾衣架", TIMES["opens_at"])


def test_mistyped_dates_are_asked_about_and_an_older_version_changes_nothing(committee: Committee) -> None:
    committee.take(asks.BindRule, rule="CN-2026.residents")
    with pytest.raises(PleaseConfirm):
        committee.take(asks.RequestRoll, as_of=TODAY - 365 * DAY)
    with pytest.raises(StaleVersion):
        committee.take(asks.RequestRoll, as_of=TODAY, expected_version=1)
    committee.take(asks.RequestRoll, as_of=TODAY, expected_version=2)
    committee.hear_roll()
    committee.take(asks.FreezeRoll)
    for closes_at in (TIMES["opens_at"] + timedelta(seconds=1), TIMES["opens_at"] + 46 * 365 * DAY):
        with pytest.raises(PleaseConfirm):
            committee.take(asks.GiveNotice, opens_at=TIMES["opens_at"], closes_at=closes_at)


def test_the_law_is_not_stepped_round_by_naming_no_topic(committee: Committee) -> None:
    committee.edit(text="是否同意兴办一所幼儿园?")
    with pytest.raises(HearingRequired):
        committee.take(asks.BindRule, rule="CN-2026.residents")
    fund = "是否同意筹集建筑物及其附属设施的维修资金?"
    committee.edit(text=fund, roll_kind=RollKind.OWNERS, mode=BallotMode.OPEN)
    with pytest.raises(UnsuitableRule):
        committee.take(asks.BindRule, rule="CN-OWNERS.ordinary")
    assert committee.take(asks.BindRule, rule="CN-OWNERS.major").state is State.RULE_BOUND


@pytest.mark.parametrize("subject", [None, "other"])
def test_what_may_be_a_listed_subject_is_accepted_and_marked(
    committee: Committee, subject: str | None
) -> None:
    committee.edit(title="库房", text="平时空着, 给谁用?", topic_subject=subject)
    assert committee.take(asks.BindRule, rule="CN-2026.residents").state is State.RULE_BOUND
    assert list_doubted_subjects(committee.vote) == ("public_space",)


def test_a_vote_on_free_haircuts_needs_no_subject(committee: Committee) -> None:
    committee.edit(title="义务理发", text="是否免费为老人理发")
    assert committee.take(asks.BindRule, rule="CN-2026.residents").state is State.RULE_BOUND
    assert list_doubted_subjects(committee.vote)


@pytest.mark.parametrize("text", ["是否成立合唱团?", "是否同意兴办一所幼儿园?"])
def test_a_question_whose_words_are_clear_is_not_marked(committee: Committee, text: str) -> None:
    committee.edit(title="议题", text=text)
    assert list_doubted_subjects(committee.vote) == ()


def test_a_corrected_notice_leads_round_no_hearing(committee: Committee) -> None:
    committee.freeze()
    committee.take(asks.GiveNotice, **TIMES)
    with pytest.raises(HearingRequired):
        committee.take(asks.CorrectNotice, **TIMES, reason="错字", text="是否同意兴办一所幼儿园?")


MISTAKES = {
    "edit": lambda one: one.edit(title="增设晾衣杆"),
    "ordinary": lambda one: one.take(asks.BindRule, rule="CN-2026.residents"),
    "another rule": lambda one: one.take(asks.BindRule, rule="CN-OWNERS.ordinary"),
    "back": lambda one: one.take(asks.TakeBack),
    "roll": lambda one: one.take(asks.RequestRoll, as_of=TODAY),
    "roll of last year": lambda one: one.take(asks.RequestRoll, as_of=TODAY - 365 * DAY),
    "registry": lambda one: one.hear_roll(),
    "freeze": lambda one: one.take(asks.FreezeRoll),
    "two at once": lambda one: one.take(asks.FreezeRoll, expected_version=1),
    "notice": lambda one: one.take(
        asks.GiveNotice, opens_at=one.now + 11 * DAY, closes_at=one.now + 12 * DAY
    ),
    "short notice": lambda one: one.take(
        asks.GiveNotice, opens_at=one.now + DAY, closes_at=one.now + 2 * DAY
    ),
    "correction": lambda one: one.take(
        asks.CorrectNotice, opens_at=one.now + 12 * DAY, closes_at=one.now + 14 * DAY, reason="日期有误"
    ),
    "a day": lambda one: setattr(one, "now", one.now + DAY),
    "an objection is upheld": lambda one: setattr(one, "objected", ObjectionStatus(upheld_at=one.now)),
}


RIGHT_WAY = ("ordinary", "roll", "registry", "freeze", "notice")
SOME_MISTAKES = st.lists(st.sampled_from(sorted(MISTAKES)), max_size=7)


def try_steps(one: Committee, steps: list[str]) -> list[datetime]:
    """Try each step, and return the times at which a notice was published."""
    announced = []
    for step in steps:
        before, refusal = one.vote, refused_with(one, step)
        assert refusal is None or one.vote is before
        if isinstance(refusal, IllegalTransition):
            assert refusal.fields.get("possible"), "it names a way on"
        if step in ("notice", "correction") and refusal is None:
            announced.append(one.now)
    return announced


@given(before_each=st.tuples(*[SOME_MISTAKES] * len(RIGHT_WAY)), afterwards=SOME_MISTAKES)
def test_whatever_goes_wrong_a_vote_is_announced_with_a_whole_roll_and_in_time(
    before_each: tuple[list[str], ...], afterwards: list[str]
) -> None:
    one, announced = Committee(), []
    for mistakes, step in zip(before_each, RIGHT_WAY, strict=True):
        announced += try_steps(one, [*mistakes, step])
    if not announced:
        announced += try_steps(one, ["back", "back", "back", "a day", *RIGHT_WAY])
    announced += try_steps(one, afterwards)
    vote = one.vote
    assert vote.state is State.NOTICED
    assert vote.opens_at >= announced[-1] + 10 * DAY
    assert (vote.rule.code, vote.roll_id) == ("CN-2026.residents", uuid5(VOTE, f"roll {vote.rolls}"))


def refused_with(one: Committee, step: str) -> Refusal | None:
    try:
        MISTAKES[step](one)
    except Refusal as refusal:
        return refusal
    return None


def test_a_roll_to_which_an_objection_was_upheld_is_not_frozen(committee: Committee) -> None:
    committee.freeze()
    committee.take(asks.TakeBack)
    committee.objected = ObjectionStatus(upheld_at=NOW)
    with pytest.raises(ObjectionUpheld):
        committee.take(asks.FreezeRoll)


def test_a_roll_that_has_to_be_made_anew_is_not_waited_for() -> None:
    """An election's roll is open to objections for five days, and a new one begins them anew."""
    vote, roll = a_vote(State.ROLL_PUBLISHED, rule=get_rule("CN-2026.election")), a_roll()
    for objections, refusal in (
        (ObjectionStatus(open=1), ObjectionsOpen),
        (ObjectionStatus(upheld_at=NOW), ObjectionUpheld),
        (ObjectionStatus(), TooEarly),
    ):
        with pytest.raises(refusal):
            freeze_roll(vote, roll, COMMITTEE, difference=None, objections=objections, now=NOW)
