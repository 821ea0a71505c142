"""Who is woken by a danger, and what the alarm says."""

from uuid import uuid4

import pytest

from contracts.intake import events as intake
from contracts.procedures import CaseAudience, Restriction
from contracts.vocabulary import Name, Role
from services.notify.message.message import build_notes
from services.notify.reference.relations import Relation
from services.notify.reference.repository import Category
from services.notify.texts.rendering import name_case
from services.notify.texts.subject import CaseSubject, read_subject_change
from services.notify.texts.templates import Template
from tests.unit.notify.builders import CASE, DISTRICT, NUMBER, OFFICER, REPORTER, WORKER, an_event

HEAD, DEPUTY = uuid4(), uuid4()


def told(kind, **fields):
    people = DISTRICT | {Relation(Role.INSPECTOR): (HEAD, DEPUTY)}
    return {each.person: each.template for each in build_notes(an_event(kind, **fields), people.__getitem__)}


@pytest.mark.parametrize(
    ("listed", "woken"), [((DEPUTY,), {DEPUTY}), ((), {HEAD, DEPUTY}), ((uuid4(),), {HEAD, DEPUTY})]
)
def test_a_level_of_the_duty_list_with_nobody_in_post_wakes_all_inspectors(listed, woken):
    assert set(told(intake.CaseDangerEscalated, to=listed)) == woken


def test_the_second_case_of_a_rescue_wakes_nobody_twice_and_its_end_wakes_the_rescuer():
    assert set(told(intake.CaseReported, danger=True, rescue=True, category="0490")) == {REPORTER}
    assert told(intake.CaseDangerDismissed, called_off=True)[OFFICER] is Template.RESCUE_CALLED_OFF


def test_an_alarm_names_the_kind_of_danger_and_not_the_repair():
    kind = read_subject_change(an_event(intake.CaseTextAdded, danger_kind="中毒")).danger_kind
    subject = CaseSubject(
        CASE,
        None,
        confidential=False,
        grid_name=Name(zh="一网格", en="Grid 1"),
        danger_kind=kind,
        private=False,
    )
    heating = Category("0303", "供暖不热", "heating", publishable=True)
    assert name_case(Template.DANGER, subject, heating, number=NUMBER).zh == "一网格 中毒 尾号0123"
    assert name_case(Template.CLOSED, subject, heating, number=NUMBER).zh == "一网格 供暖不热"


@pytest.mark.parametrize(
    ("audience", "is_secret"), [(CaseAudience.CENTRE, False), (CaseAudience.HIDDEN, True)]
)
def test_a_hidden_danger_wakes_no_grid_worker_and_is_named_only_by_its_number(audience, is_secret):
    fields = {"danger": True, "restriction": Restriction(audience=audience)}
    assert read_subject_change(an_event(intake.CaseReported, **fields)).confidential is is_secret
    assert (WORKER in told(intake.CaseReported, **fields)) is not is_secret


def test_an_alarm_says_that_its_place_is_unconfirmed():
    change = read_subject_change(an_event(intake.CaseDangerConfirmed, danger=True, place_unconfirmed=True))
    name = Name(zh="一网格", en="Grid 1")
    subject = CaseSubject(
        CASE, None, confidential=False, grid_name=name, place_unconfirmed=change.place_unconfirmed
    )
    assert name_case(Template.DANGER, subject, None, number=NUMBER).zh == "一网格（地点未核实） 尾号0123"


def test_giving_a_danger_its_place_wakes_the_grid_worker_there():
    assert told(intake.CasePlaceCorrected, danger=True, from_grid="unknown")[WORKER] is Template.DANGER
