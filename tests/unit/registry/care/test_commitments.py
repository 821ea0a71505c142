from datetime import date, timedelta
from uuid import UUID

import pytest

from chassis.refusal import Forbidden, IllegalTransition, Invalid
from contracts.registry.commands.rounds import TakeErrand
from contracts.registry.views.rounds import CommitmentState, Met
from contracts.vocabulary import Role
from services.refusals import EvidenceMissing, TextTooShort
from services.registry.care.rounds import commitment
from services.registry.care.rounds.authority import Carer
from services.registry.care.rounds.commitment import Commitment, Home
from tests.contract.samples.common import AT, ORDER, WORKER

TODAY = date(2026, 2, 2)
HOME = Home(community="c02", grid="c02-g01", household="c02-g01-s01-d1-h101")
BY = Carer(WORKER, Role.GRID_WORKER)


def visits(every_days: int = 30) -> Commitment:
    return commitment.plan_visits(
        ORDER, HOME, every_days=every_days, about="独居", first_on=None, by=BY, now=AT
    )


@pytest.mark.parametrize(
    ("met", "days", "seen_on"),
    [(Met.SPOKE, 30, TODAY), (Met.PHONED, 30, TODAY), (Met.NOT_HOME, 1, None), (Met.DECLINED, 182, None)],
)
def test_the_next_visit_is_due_by_what_came_of_this_one(met: Met, days: int, seen_on: date | None) -> None:
    seen = commitment.record_visit(visits(), met, by=Role.GRID_WORKER, on=TODAY)
    assert (seen.state, seen.due_on) == (CommitmentState.OPEN, TODAY + timedelta(days=days))
    assert seen.seen_on == seen_on


def test_a_visit_that_arrives_late_does_not_set_the_next_one_back() -> None:
    seen = commitment.record_visit(visits(), Met.SPOKE, by=Role.GRID_WORKER, on=TODAY)
    assert (
        commitment.record_visit(seen, Met.NOT_HOME, by=Role.GRID_WORKER, on=TODAY - timedelta(days=1)) == seen
    )


def test_visits_are_not_kept_as_promises_are() -> None:
    with pytest.raises(IllegalTransition):
        commitment.fulfil(visits(), by=Role.GRID_WORKER, at=AT)


def test_what_has_ended_stays_ended_and_says_why() -> None:
    ended = commitment.end(visits(), reason=" 已搬走 ", by=Role.CLERK, at=AT)
    assert (ended.state, ended.reason, ended.ended_at) == (CommitmentState.ENDED, "已搬走", AT)
    with pytest.raises(IllegalTransition):
        commitment.record_visit(ended, Met.SPOKE, by=Role.GRID_WORKER, on=TODAY)


def test_only_those_who_look_after_households_owe_them_anything() -> None:
    with pytest.raises(Forbidden):
        commitment.end(visits(), reason="不需要", by=Role.DISPATCHER, at=AT)


@pytest.mark.parametrize("days", [0, 181])
def test_visits_come_between_every_day_and_twice_a_year(days: int) -> None:
    with pytest.raises(Invalid):
        visits(days)


def test_a_promise_has_words_and_a_day_that_is_still_to_come() -> None:
    def promised(about: str, due_on: date) -> Commitment:
        return commitment.make_promise(
            UUID(int=1), HOME, about=about, due_on=due_on, entry_id=ORDER, by=BY, now=AT
        )

    day = AT.date() + timedelta(days=3)
    kept = commitment.fulfil(promised("带药上门", day), by=Role.GRID_WORKER, at=AT)
    assert (kept.state, kept.due_on, kept.ended_at) == (CommitmentState.KEPT, day, AT)
    with pytest.raises(TextTooShort):
        promised("药", day)
    with pytest.raises(Invalid):
        promised("带药上门", AT.date() - timedelta(days=2))


def errand(*, signed: bool = True) -> Commitment:
    command = TakeErrand(
        command_id=ORDER,
        commitment_id=ORDER,
        household="c02-g01-s01-d1-h101",
        about="补办残疾人证",
        scope="代为提交申请",
        until=AT.date() + timedelta(days=30),
        deputy="李晓明",
        signed=signed,
        originals=("身份证",),
    )
    return commitment.take_errand(command, HOME, by=BY, now=AT)


def test_an_errand_needs_a_signed_authorisation_and_a_signed_receipt() -> None:
    with pytest.raises(EvidenceMissing):
        errand(signed=False)
    handed_in = commitment.hand_in(errand(), office="区残联窗口", by=Role.GRID_WORKER)
    assert handed_in.errand is not None
    assert (handed_in.state, handed_in.errand.office) == (CommitmentState.HANDED_IN, "区残联窗口")
    with pytest.raises(EvidenceMissing):
        commitment.finish(handed_in, signed=False, by=Role.CLERK, at=AT)
    assert commitment.finish(handed_in, signed=True, by=Role.CLERK, at=AT).state == CommitmentState.KEPT


def test_a_visit_is_no_errand() -> None:
    with pytest.raises(IllegalTransition):
        commitment.hand_in(visits(), office="区残联窗口", by=Role.GRID_WORKER)
