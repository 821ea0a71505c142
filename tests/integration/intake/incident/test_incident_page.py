"""What each reader finds on an incident's page."""

from uuid import uuid4

import pytest

from chassis.refusal import NotFound
from contracts.dispatch.events import WorkOrderOffered
from contracts.intake.commands.danger import ConfirmDanger
from contracts.intake.commands.incidents import EndIncident, NoteOnIncident, PostIncidentUpdate
from contracts.intake.commands.outcomes import AnswerOutcome
from contracts.intake.incident_queries import GetIncident, ListIncidentReports, ListIncidents
from contracts.intake.views.cases import Channel
from contracts.intake.views.incident_page import IncidentCounts
from services.intake.incident.answers.handlers import ask_all_reporters
from services.intake.incident.overview.handlers import get_incident, list_incidents, list_reports
from tests.integration.intake.case.test_danger import MINE, saving
from tests.integration.intake.case.test_merged_outcomes import to_ring
from tests.integration.intake.district import (
    DISPATCHER,
    FOREIGN_OFFICER,
    OFFICER,
    RESIDENT,
    WORKER,
    a_merging,
    a_report,
    an_order,
    reported,
    somebody,
)
from tests.integration.intake.incident.test_incident_ending import ONE, TWO, Home, define_buildings
from tests.integration.intake.incident.test_incident_running import complete, opened, take


def page(intake, main, by=DISPATCHER):
    return get_incident(intake.database, by, GetIncident(incident_id=main.case_id))


def listed(intake, main, **fields):
    query = ListIncidentReports(incident_id=main.case_id, **fields)
    return [each.case_id for each in list_reports(intake.database, DISPATCHER, query).items]


def test_a_household_that_is_still_cold_stays_in_the_counts(intake) -> None:
    main = opened(intake)
    homes = [(a_report(category="0101", separate=False), somebody("resident")) for _ in range(3)]
    intake.ask(*homes)
    complete(intake, main)
    assert take(intake, EndIncident, main, text="已恢复。") == "done"
    for (report, by), fixed in zip(homes, (True, False), strict=False):
        intake.ask(
            (AnswerOutcome(command_id=uuid4(), case_id=report.case_id, fixed=fixed, channel=Channel.APP), by)
        )
    view = page(intake, main)
    assert view.counts == IncidentCounts(
        reports=3, households=3, fixed=1, still_affected=1, closed_since=0, unanswered=1
    )
    assert [each.case_id for each in view.follow_ups] == [homes[1][0].case_id]


def test_dangers_stand_apart_and_other_reports_can_be_added(intake) -> None:
    other = reported(intake, category="0101", separate=True)
    intake.tell("dispatch", an_order(WorkOrderOffered, other, uuid4()))
    main, danger = opened(intake), reported(intake, danger=True, text="有人被困在地下室")
    reported(intake, confidential=True, text="楼上夜里很吵")
    assert [each.case_id for each in page(intake, main).dangers] == [danger.case_id]
    assert not page(intake, main, somebody("hotline")).dangers
    assert listed(intake, main, unjoined=True) == [other.case_id]
    intake.ask((a_merging(other, main), DISPATCHER))
    assert listed(intake, main) == [other.case_id]
    assert [each.orders for each in page(intake, main).recalled] == [1]


def test_an_incident_does_not_count_what_lies_in_another_building_of_its_grid(intake) -> None:
    define_buildings(intake)
    main = opened(intake, ONE)
    dangers = [Home(intake, each, danger=True, text="有人被困在地下室").case for each in (ONE, TWO)]
    others = [Home(intake, each, category="0202", text="楼前的路灯不亮了").case for each in (ONE, TWO)]
    assert [each.case_id for each in page(intake, main).dangers] == [dangers[0].case_id]
    assert listed(intake, main, unjoined=True) == [others[0].case_id]


def test_notes_are_for_staff_and_the_page_for_those_concerned(intake) -> None:
    main = opened(intake)
    assert take(intake, NoteOnIncident, main, by=WORKER, text="已送电暖器") == "done"
    assert take(intake, NoteOnIncident, main, by=OFFICER, text="已送电暖器") == "not_found"
    assert [each.kind for each in page(intake, main).log] == ["note", "opened"]
    assert [each.kind for each in page(intake, main, OFFICER).log] == ["opened"]
    assert list_incidents(intake.database, WORKER, ListIncidents()).items
    for stranger in (FOREIGN_OFFICER, RESIDENT):
        assert not list_incidents(intake.database, stranger, ListIncidents()).items
        with pytest.raises(NotFound):
            page(intake, main, stranger)


def test_a_repair_is_listed_beside_its_rescue_until_it_is_done(intake) -> None:
    intake.ask((saving("透水"), DISPATCHER))
    main, repair = opened(intake), reported(intake, text=MINE)
    intake.ask((ConfirmDanger(command_id=uuid4(), case_id=repair.case_id), DISPATCHER))
    found = [each.case_id for each in page(intake, main).dangers]
    assert len(found) == 2
    assert [each.beside_rescue for each in page(intake, main).dangers] == [False, True]
    complete(intake, repair)
    assert {each.case_id for each in page(intake, main).dangers} == set(found) - {repair.case_id}


def test_the_log_names_the_department_that_wrote(intake) -> None:
    main = opened(intake)
    take(intake, PostIncidentUpdate, main, by=OFFICER, text="正在焊接。")
    take(intake, NoteOnIncident, main, text="已送电暖器")
    assert [each.department for each in page(intake, main).log] == [None, "CGJ", None]


def test_callers_of_one_address_are_rung_together(intake) -> None:
    main, hotline = opened(intake), somebody("hotline")
    for address in ("1号楼101", "2号楼101", "1号楼102"):
        reported(intake, hotline, category="0101", separate=False, channel=Channel.HOTLINE, address=address)
    complete(intake, main)
    take(intake, EndIncident, main, text="已恢复。")
    ask_all_reporters(intake.database)
    assert [each.address for each in to_ring(intake, hotline)] == ["1号楼101", "1号楼102", "2号楼101"]
