"""A hearing that is begun with one form, and people who take part in it on paper."""

from collections.abc import Iterator
from datetime import timedelta
from typing import Any
from uuid import UUID

import msgspec
import pytest
from qiaotou_verifier.draw import redraw

from chassis.data.clock import set_offset
from chassis.data.engine import Database
from chassis.principal import Principal
from contracts.governance.commands import hearings as asks
from contracts.governance.commands.hearings import PlainStep
from contracts.governance.queries import GetDraw, GetHearing, ListRegistrations
from contracts.governance.views.hearings import Capacity, HearingView, Registrations, Side
from services.governance.hearing import queries, timers
from tests.integration.governance.asking import ask, know_places
from tests.integration.governance.hearing.test_hearing_store import Hall
from tests.support.messages import rows
from tests.unit.governance.builders import an_id
from tests.unit.governance.hearings import HEARING, VALUE
from tests.unit.governance.neighbours import CLERK, COMMITTEE, NEIGHBOUR, RESIDENT, admitting, raising

OWN, SECOND, THIRD = PANEL = [an_id(f"seat {seat}") for seat in (1, 2, 3)]


class Room(Hall):
    """An admitted topic, whose hearing is yet to be announced."""

    def __init__(self, database: Database) -> None:
        self.database, self.number = database, 0
        know_places(database)
        ask(database, raising(), RESIDENT)
        ask(database, admitting(), COMMITTEE)

    def announce(self, days: int = 11) -> dict[str, Any]:
        return self.ask(
            asks.AnnounceHearing,
            topic_id=an_id("topic"),
            title="幼儿园听证会",
            seats=3,
            held_at=self.now() + timedelta(days=days),
            venue="社区活动室",
            registration_until=self.now() + timedelta(days=5),
            draw_source="双色球开奖号码",
        )

    def enter(self, one: UUID, by: Principal = COMMITTEE, **who: Any) -> dict[str, Any]:
        given = {"registration_id": one, "capacity": Capacity.PUBLIC, "side": Side.FOR}
        return self.ask(asks.RegisterForHearing, by, **given, **who)

    def fill(self) -> None:
        self.announce()
        self.enter(OWN, person_id=UUID(RESIDENT.subject))
        self.enter(SECOND, name="张三")
        self.enter(THIRD, CLERK, name="李四")

    def after(self, days: float) -> HearingView:
        self.later(days=days)
        timers.run_all(self.database)
        return self.view()

    def view(self) -> HearingView:
        return queries.get_hearing(self.database, GetHearing(hearing_id=HEARING))

    def seen_by(self, who: Principal) -> Registrations:
        return queries.list_registrations(self.database, who, ListRegistrations(hearing_id=HEARING))

    def write(self) -> None:
        """Go from the topic to the minutes."""
        self.fill()
        self.after(12)
        for one in PANEL:
            self.ask(asks.CheckIn, CLERK, registration_id=one)
        self.move(PlainStep.OPEN)
        self.move(PlainStep.CLOSE)
        self.ask(asks.WriteMinutes, text="听证会笔录")

    def record(self, one: UUID, by: Principal = CLERK, **answer: Any) -> dict[str, Any]:
        return self.ask(asks.SignMinutes, by, registration_id=one, **answer)


@pytest.fixture
def room(database: Database) -> Iterator[Room]:
    yield Room(database)
    with database.engine.begin() as connection:
        set_offset(connection, timedelta(0), mode="test")


def test_a_refused_announcement_leaves_no_draft_behind(room: Room) -> None:
    assert room.announce(days=9)["code"] == "notice_too_short"
    assert rows(room.database, "SELECT id FROM hearing") == []
    assert room.announce()["state"] == "registration"


def test_with_seats_enough_all_are_seated_without_a_draw_and_check_in_begins_on_the_day(room: Room) -> None:
    room.fill()
    assert room.after(4).state == "registration"
    seated = room.after(2)
    assert (seated.state, seated.without_draw) == ("seats_locked", True)
    draw = msgspec.to_builtins(queries.get_draw(room.database, GetDraw(hearing_id=HEARING)))
    assert (list(draw["panel"]), draw["seed"]) == ([str(each) for each in PANEL], None)
    assert redraw(draw).holds
    assert not redraw({**draw, "panel": draw["panel"][1:]}).holds
    assert room.after(4).state == "seats_locked"
    assert room.after(1).state == "check_in"


def test_with_more_people_than_seats_the_committee_draws_lots(room: Room) -> None:
    room.fill()
    room.enter(an_id("fourth"), name="王五")
    assert room.after(6).state == "registration"
    assert room.ask(asks.LockSeats, public_value=VALUE)["state"] == "seats_locked"
    assert not room.view().without_draw


def test_with_too_few_people_it_is_called_again_and_registrations_remain(room: Room) -> None:
    room.announce()
    room.enter(SECOND, name="张三")
    assert room.after(6).state == "registration"
    room.move(PlainStep.ADJOURN, reason="报名人数不足")
    assert room.notice()["state"] == "registration"
    assert room.view().registered == 1


def test_a_hearing_that_was_drafted_takes_no_step_by_itself(database: Database) -> None:
    hall = Hall(database)
    assert hall.notice()["state"] == "noticed"
    hall.move(PlainStep.OPEN_REGISTRATION)
    assert hall.move(PlainStep.ADJOURN, reason="另有安排")["code"] == "illegal_transition"


def test_a_resident_who_was_registered_in_person_cannot_register_again_nor_for_others(room: Room) -> None:
    room.fill()
    assert room.enter(an_id("again"), RESIDENT)["code"] == "registered_before"
    room.enter(an_id("other"), NEIGHBOUR, person_id=an_id("somebody else"))
    assert [each.registration_id for each in room.seen_by(NEIGHBOUR).items] == [an_id("other")]


def test_a_check_in_by_mistake_is_taken_back(room: Room) -> None:
    room.fill()
    room.after(12)
    room.ask(asks.CheckIn, registration_id=OWN)
    assert room.view().present == 1
    room.ask(asks.UndoCheckIn, CLERK, registration_id=OWN)
    assert room.view().present == 0


def test_only_those_who_were_there_read_the_minutes_early_and_sign_what_they_read(room: Room) -> None:
    room.write()
    read = room.seen_by(RESIDENT)
    assert (read.minutes, room.seen_by(NEIGHBOUR).minutes, room.view().minutes) == ("听证会笔录", None, None)
    room.ask(asks.WriteMinutes, text="改过的笔录")
    signed = room.record(OWN, RESIDENT, signs=True, minutes_sha256=read.minutes_sha256)
    assert signed["code"] == "minutes_changed"


def test_absence_is_no_refusal_and_whoever_returns_can_still_sign(room: Room) -> None:
    room.write()
    for one in (OWN, SECOND):
        room.record(one, signs=True, on_paper=True)
    assert room.record(THIRD, signs=False, absent=True)["state"] == "closed"
    view = room.view()
    assert (view.signed_at_window, view.refused_to_sign, view.absent_at_signing) == (2, 0, 1)
    assert room.record(THIRD, signs=True, on_paper=True)["state"] == "minutes_signed"
    room.ask(asks.PublishReport, text="听证会报告")
    assert room.move(PlainStep.TO_ASSEMBLY, reason="提交讨论")["state"] == "follow_up"


def test_a_resident_overrules_a_signature_on_paper_but_staff_never_her_own_answer(room: Room) -> None:
    room.write()
    room.record(OWN, signs=True, on_paper=True)
    assert room.record(OWN, RESIDENT, signs=False, reason="我没有签过")["state"] == "closed"
    assert room.record(OWN, signs=True, on_paper=True)["code"] == "signed_before"


def test_an_opinion_added_after_signing_is_marked_until_all_sign_again(room: Room) -> None:
    room.write()
    room.ask(asks.RecordOpinion, opinion_id=an_id("early"), registration_id=OWN, text="会上的意见")
    room.record(OWN, RESIDENT, signs=False, reason="漏了一条")
    room.ask(asks.RecordOpinion, opinion_id=an_id("late"), registration_id=OWN, text="补记的意见")
    assert [each.after_signing for each in room.view().opinions] == [False, True]
    room.ask(asks.WriteMinutes, text="改过的笔录")
    room.record(OWN, RESIDENT, signs=True)
    assert [each.after_signing for each in room.view().opinions] == [False, False]


def test_a_corrected_opinion_keeps_its_earlier_wording_once_signing_has_begun(room: Room) -> None:
    def correct(text: str) -> tuple[str, bool, tuple[str, ...]]:
        room.ask(asks.CorrectOpinion, opinion_id=an_id("opinion"), text=text)
        (opinion,) = room.view().opinions
        return opinion.text, opinion.after_signing, opinion.earlier

    room.write()
    room.ask(asks.RecordOpinion, opinion_id=an_id("opinion"), registration_id=OWN, text="小区大们太窄")
    assert correct("小区大门太窄") == ("小区大门太窄", False, ())
    room.record(OWN, RESIDENT, signs=True)
    assert correct("小区大门太窄") == ("小区大门太窄", False, ())
    assert correct("小区东门太窄") == ("小区东门太窄", True, ("小区大门太窄",))
