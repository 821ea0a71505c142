"""What one part of registry has been told, the others know."""

from datetime import date
from uuid import uuid4

import pytest
from msgspec.structs import replace

from chassis.context import Context
from contracts.registry.commands.canvasses import AnswerCanvass
from contracts.registry.commands.rounds import CorrectEntry, WithdrawEntry
from contracts.registry.commands.updates import SubmitRegisterUpdate
from contracts.registry.commands.watches import LeaveWatch, ReportAway, SeeWell
from contracts.registry.queries.rounds import RevealWatchContacts
from contracts.registry.views.canvasses import CanvassResult as Result
from contracts.registry.views.canvasses import CanvassSubject
from contracts.registry.views.updates import UpdateDetails
from services.registry.care.canvasses.at_risk import find_people_at_risk
from services.registry.care.rounds.repository import Commitments
from services.registry.care.watches.contacts import reveal_contacts
from services.registry.care.watches.relatives import match_with_register
from services.registry.privacy.deletion import delete_person
from services.registry.residents.changes.handlers import apply_person_changes
from tests.integration.registry.care import test_watches
from tests.integration.registry.care.test_canvasses import BUILDING, running, start
from tests.integration.registry.care.test_care_needs import change, facts_of
from tests.integration.registry.care.test_roll_call import call
from tests.integration.registry.care.test_rounds import WORKER, wrote
from tests.integration.registry.care.test_watches import (
    DAUGHTER,
    ELDER,
    ID,
    LEFT,
    RIGHT,
    agree,
    at,
    local,
    resident,
    seen_by,
    step,
)
from tests.integration.registry.residents.test_people import HOME, NEXT_DOOR, PHONE, do, everything
from tests.integration.registry.updates.test_register_updates import (
    AS_WORKER,
    DAY,
    confirm,
    door,
    listed,
    own_data,
    submit,
    undo,
)
from tests.support.messages import data_of, rows, sent
from tests.unit.registry.neighbours import correcting, moving, registering

town = test_watches.town
SON, SONS_PHONE = "儿子安军", "19900000088"


def relatives_to_ring(town):
    at(town, "02T09:00")
    found = reveal_contacts(town, AS_WORKER, RevealWatchContacts(commitment_id=ID)).items
    return [(each.name, each.phone) for each in found if each.role == "relative"]


def contact(town):
    facts = facts_of(town, ELDER)
    return facts.emergency_name, facts.emergency_phone


def answer(town, result, **more):
    """Answer for the elder, or for her door, in the only running canvass."""
    (view,) = running(town)
    target = next(each for each in view.targets if not each.person or each.person.person_id == ELDER)
    ids = {"canvass_id": view.canvass_id, "target_id": target.target_id, "answer_id": uuid4()}
    (receipt,) = do(town, AnswerCanvass(command_id=uuid4(), result=result, **ids, **more), by=WORKER)
    assert "canvass_id" in receipt, receipt


def news(town):
    return [data_of(each)["news"] for each in sent(town) if each.type == "registry.update.changed.v1"]


def states(town):
    return sorted(each.state for each in listed(town))


class TestRelative:
    def test_the_emergency_contact_is_rung_although_he_is_not_registered(self, town):
        change(town, ELDER, emergency_name=SON, emergency_phone=SONS_PHONE)
        agree(town, kin_phone=None)
        assert relatives_to_ring(town) == [(SON, SONS_PHONE)]

    def test_a_relative_who_is_entered_for_a_watch_reaches_the_register(self, town):
        agree(town, kin_phone="199 0000 0088", kin_name=SON)
        assert contact(town) == (SON, SONS_PHONE)
        assert SON.encode() not in everything(town)

    def test_another_number_does_not_get_the_name_of_the_earlier_contact(self, town):
        change(town, ELDER, emergency_name=SON, emergency_phone=SONS_PHONE)
        agree(town)
        assert contact(town) == (None, PHONE)
        assert [phone for _, phone in relatives_to_ring(town)] == [PHONE]

    def test_a_resident_takes_part_while_she_is_the_contact(self, town):
        agree(town, kin_phone=None)
        change(town, ELDER, emergency_phone=PHONE)
        assert len(seen_by(town, resident(DAUGHTER))) == 1
        change(town, ELDER, emergency_phone=SONS_PHONE)
        assert seen_by(town, resident(DAUGHTER)) == ()

    def test_a_relative_who_has_left_the_watch_is_not_put_back(self, town):
        agree(town)
        step(town, LeaveWatch, resident(DAUGHTER))
        match_with_register(town)
        assert seen_by(town, resident(DAUGHTER)) == ()

    def test_a_contact_who_has_died_is_not_rung(self, town):
        agree(town)
        do(town, correcting(DAUGHTER, died_on=DAY))
        assert relatives_to_ring(town) == []

    @staticmethod
    def store_as_an_earlier_release(town):
        agree(town, kin_phone=None)
        with town.writing(Context.for_system()) as uow:
            found = uow.store(Commitments).get(ID)
            terms = replace(found.watch, contact_digest=None)
            uow.store(Commitments).put(ID, replace(found, helpers=(LEFT, RIGHT, DAUGHTER), watch=terms))

    def test_the_relative_of_an_earlier_release_is_brought_over_once(self, town):
        self.store_as_an_earlier_release(town)
        match_with_register(town)
        assert contact(town) == (own_data(town, DAUGHTER).person.name, PHONE)
        change(town, ELDER, emergency_name=None, emergency_phone=None)
        match_with_register(town)
        assert contact(town) == (None, None)

    def test_an_earlier_relative_and_another_contact_are_both_kept(self, town):
        change(town, ELDER, emergency_name=SON, emergency_phone=SONS_PHONE)
        self.store_as_an_earlier_release(town)
        match_with_register(town)
        assert [phone for _, phone in relatives_to_ring(town)] == [PHONE, SONS_PHONE]


class TestSignOfLife:
    @pytest.fixture(autouse=True)
    def morning(self, town):
        agree(town)
        at(town, "02T08:00")

    @staticmethod
    def visit(town, **said):
        return wrote(town, **{"household": HOME, "met": "spoke", "person_id": ELDER} | said)["entry_id"]

    @staticmethod
    def withdraw(town, entry_id):
        do(town, WithdrawEntry(command_id=uuid4(), entry_id=entry_id, reason="记错了"), by=WORKER)

    @pytest.mark.parametrize(
        ("said", "alarms"),
        [
            ({}, []),
            ({"met": "phoned"}, []),
            ({"met": "not_home"}, ["missed"]),
            ({"person_id": DAUGHTER}, ["missed"]),
            ({"person_id": None}, ["missed"]),
        ],
    )
    def test_a_visit_counts_only_if_it_was_she_who_was_met(self, town, said, alarms):
        self.visit(town, **said)
        assert at(town, "02T09:00") == alarms

    def test_a_visit_that_names_nobody_counts_for_the_only_occupant_and_for_one_day(self, town):
        do(town, moving(DAUGHTER, None, DAY))
        apply_person_changes(town)
        self.visit(town, person_id=None)
        assert (at(town, "02T12:00"), at(town, "03T09:00")) == ([], ["missed"])

    def test_a_late_entry_ends_only_the_alarm_of_its_own_day(self, town):
        at(town, "02T09:30")
        self.visit(town, done_at=local("01T18:00"))
        assert seen_by(town, resident(LEFT))[0].state == "missed"
        self.visit(town, done_at=local("02T09:20"))
        assert seen_by(town, resident(LEFT))[0].state == "open"
        assert rows(town, "SELECT name, amount FROM community_count") == [("minutes_to_door", 20)]

    def test_a_late_entry_does_not_end_an_absence_that_was_reported_since(self, town):
        step(town, ReportAway, resident(DAUGHTER), until=date(2030, 4, 4))
        self.visit(town, done_at=local("02T07:00"))
        assert at(town, "03T12:00") == []

    def test_a_withdrawn_entry_lets_the_alarm_begin_with_the_neighbours(self, town):
        entry_id = self.visit(town)
        at(town, "02T15:00")
        self.withdraw(town, entry_id)
        assert (at(town, "02T15:01"), at(town, "02T16:01")) == (["missed"], ["worker_called"])

    @pytest.mark.parametrize("by_neighbour", [True, False])
    def test_a_withdrawal_leaves_another_sign_of_the_day_standing(self, town, by_neighbour):
        entry_id = self.visit(town)
        assert step(town, SeeWell, resident(LEFT)) if by_neighbour else self.visit(town)
        self.withdraw(town, entry_id)
        assert at(town, "02T12:00") == []

    @pytest.mark.parametrize(
        "wrong", [{"met": "not_home"}, {"person_id": DAUGHTER}, {"household": NEXT_DOOR}]
    )
    def test_a_corrected_entry_gives_its_sign_back(self, town, wrong):
        do(town, CorrectEntry(command_id=uuid4(), entry_id=self.visit(town), **wrong), by=WORKER)
        assert at(town, "02T09:00") == ["missed"]

    def test_an_entry_that_is_corrected_to_name_her_counts(self, town):
        entry_id = self.visit(town, person_id=DAUGHTER)
        do(town, CorrectEntry(command_id=uuid4(), entry_id=entry_id, person_id=ELDER), by=WORKER)
        assert at(town, "02T09:00") == []

    @pytest.mark.parametrize(
        ("begin", "result", "failed", "alarms"),
        [
            (start, Result.PASSED, (), []),
            (start, Result.FAILED, (0,), []),
            (call, Result.PASSED, (), []),
            (call, Result.FAILED, (0,), ["missed"]),
        ],
    )
    def test_a_check_counts_unless_she_needs_urgent_help(self, town, begin, result, failed, alarms):
        begin(town)
        answer(town, result, failed=failed)
        assert at(town, "02T09:00") == alarms

    def test_a_corrected_check_gives_its_sign_back(self, town):
        start(town)
        answer(town, Result.PASSED)
        answer(town, Result.NOT_HOME, corrects=True, note="点错了")
        assert at(town, "02T09:00") == ["missed"]


class TestGone:
    def test_no_longer_lives_here_hands_in_the_move(self, town):
        start(town)
        answer(town, Result.GONE, note="搬去女儿家了")
        (update,) = listed(town)
        assert (update.details.kind, update.details.person_id) == ("move_out", ELDER)
        assert "搬去女儿家了" in update.details.note
        assert confirm(town, update.update_id) == "confirmed"
        assert [each.person_id for each in door(town).items] == [DAUGHTER]

    def test_an_empty_door_hands_in_the_vacancy_without_a_hidden_note(self, town):
        start(town, subject=CanvassSubject.DOORS)
        answer(town, Result.GONE, note="躲债", confidential=True)
        assert [(each.details.kind, "躲债" in each.details.note) for each in listed(town)] == [
            ("vacancy", False)
        ]

    @pytest.mark.parametrize("kind", ["move_out", "death"])
    def test_what_is_reported_already_is_not_handed_in_again(self, town, kind):
        start(town)
        submit(town, kind, person_id=ELDER)
        answer(town, Result.GONE)
        assert len(listed(town)) == 1

    def test_a_correction_withdraws_the_move(self, town):
        start(town)
        answer(town, Result.GONE)
        answer(town, Result.PASSED, corrects=True, note="点错了")
        assert states(town) == ["withdrawn"]

    def test_a_correction_after_the_confirmation_asks_the_clerk(self, town):
        start(town)
        answer(town, Result.GONE)
        confirm(town, listed(town)[0].update_id)
        answer(town, Result.PASSED, corrects=True, note="点错了")
        assert (states(town), news(town)) == (["confirmed"], ["submitted", "retracted"])


class TestLeftAlone:
    @staticmethod
    def is_alone(town):
        """Return what the person's page, the door, her own data and the roll call agree on."""
        with town.reading() as connection:
            is_called = ELDER in find_people_at_risk(connection, [BUILDING], today=date(2030, 4, 1))
        at_door = next(each.facts for each in door(town).items if each.person_id == ELDER)
        shown = (facts_of(town, ELDER), at_door, own_data(town, ELDER).facts)
        (agreed,) = {is_called, *(bool(each.lives_alone) for each in shown)}
        return agreed

    def test_the_survivor_lives_alone_whatever_was_said_before_until_the_death_is_undone(self, town):
        change(town, ELDER, lives_alone=False)
        confirm(town, death := submit(town, "death", person_id=DAUGHTER))
        assert self.is_alone(town)
        undo(town, death)
        assert not self.is_alone(town)

    def test_it_ends_when_somebody_moves_in(self, town):
        do(town, moving(DAUGHTER, None, DAY))
        assert self.is_alone(town)
        do(town, registering(HOME, since=date(2025, 1, 1)))
        assert not self.is_alone(town)

    def test_a_clerk_says_otherwise_on_record_and_until_the_next_departure(self, town):
        change(town, ELDER, lives_alone=False)
        do(town, moving(DAUGHTER, None, DAY))
        change(town, ELDER, has_disability=False)
        assert self.is_alone(town)
        change(town, ELDER, lives_alone=False)
        assert not self.is_alone(town)
        earlier = own_data(town, ELDER).corrections[0].earlier
        assert ("lives_alone", "true") in [(each.field, each.value) for each in earlier]
        do(town, moving(LEFT, HOME, date(2025, 1, 1)))
        do(town, moving(LEFT, None, date(2026, 1, 1)))
        assert self.is_alone(town)

    def test_whoever_came_after_the_others_had_gone_was_not_left(self, estate):
        do(estate, registering(HOME, person_id=DAUGHTER))
        do(estate, moving(DAUGHTER, None, DAY))
        do(estate, registering(HOME, person_id=ELDER, since=DAY))
        assert not self.is_alone(estate)

    def test_it_outlasts_the_deletion_of_the_dead(self, town):
        do(town, correcting(DAUGHTER, died_on=DAY))
        with town.writing(Context.for_system()) as uow:
            delete_person(uow, DAUGHTER, at=uow.now)
        assert self.is_alone(town)


class TestSecondReportOfADeath:
    def test_it_closes_with_the_first_and_waits_again_if_that_is_undone(self, town):
        first = submit(town, "death", person_id=ELDER)
        submit(town, "death", name=own_data(town, ELDER).person.name)
        submit(town, "death", person_id=DAUGHTER)
        confirm(town, first)
        apply_person_changes(town)
        assert (states(town), news(town).count("merged")) == (["confirmed", "merged", "waiting"], 1)
        undo(town, first)
        apply_person_changes(town)
        assert states(town) == ["undone", "waiting", "waiting"]

    def test_it_closes_when_the_death_is_entered_by_a_correction(self, town):
        submit(town, "death", person_id=ELDER)
        do(town, correcting(ELDER, died_on=DAY))
        apply_person_changes(town)
        assert (states(town), news(town)) == (["merged"], ["submitted", "merged"])

    def test_one_that_arrives_afterwards_never_reaches_the_clerk(self, town):
        do(town, correcting(ELDER, died_on=DAY))
        details = UpdateDetails(kind="death", household=HOME, on=DAY, person_id=ELDER)
        do(town, SubmitRegisterUpdate(command_id=uuid4(), update_id=uuid4(), details=details), by=WORKER)
        assert (states(town), news(town)) == (["merged"], ["merged"])
