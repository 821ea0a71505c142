"""What phones send later than it was done, and what is added to a case without moving it."""

from datetime import UTC, datetime, timedelta
from uuid import uuid4

import msgspec
import pytest
from msgspec import UNSET

from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.intake.commands.cases import AddEvidence, SplitCase, SupportCase
from contracts.intake.events import CaseAmended, CasePlaceCorrected
from contracts.intake.queries import GetCase, GetTimeline, ListCases, ListEvidence, ListNearbyCases
from contracts.intake.views.cases import NearbyCase
from contracts.vocabulary import Building, ChosenPlace, Evidence, MediaKind, Name, Point
from services.intake.case.queries.case_lists import list_cases
from services.intake.case.queries.cases import get_case, get_timeline, list_evidence
from services.intake.figures.projection import project_all
from services.intake.triage.nearby import list_nearby_cases
from tests.integration.intake.district import (
    DISPATCHER,
    LAMP_POST,
    NEIGHBOUR,
    OFFICER,
    PHOTO,
    RESIDENT,
    WORKER,
    a_check,
    a_correction,
    a_report,
    answered,
    code_of,
    kinds,
    move_clock,
    receipt,
    reported,
    somebody,
)
from tests.integration.intake.running import Intake
from tests.support.degrees import says_degrees
from tests.support.messages import sent_of


def test_files_that_follow_belong_to_the_case_and_stand_on_its_timeline(intake: Intake) -> None:
    case = answered(intake)
    told = kinds(intake, case)
    videos = [Evidence(media_id=uuid4(), sha256="ef" * 32, kind=MediaKind.VIDEO) for _ in range(3)]
    asked = [
        (AddEvidence(command_id=uuid4(), case_id=case.case_id, evidence=(video,)), who)
        for video, who in zip(videos, (RESIDENT, WORKER, OFFICER), strict=True)
    ]
    assert [receipt(each).state for each in intake.ask(*asked)] == ["answered"] * 3
    (stranger,) = intake.ask((msgspec.structs.replace(asked[0][0], command_id=uuid4()), NEIGHBOUR))
    assert code_of(stranger) == "forbidden"
    listed = list_evidence(intake.database, RESIDENT, ListEvidence(case_id=case.case_id)).items
    assert [(each.media_id, each.stage) for each in listed[-3:]] == [
        (video.media_id, stage) for video, stage in zip(videos, ("report", "check", "result"), strict=True)
    ]
    entries = get_timeline(intake.database, RESIDENT, GetTimeline(case_id=case.case_id)).entries
    assert [(each.step, each.role, each.detail["files"]) for each in entries[-3:]] == [
        ("add_evidence", role, "1") for role in ("reporter", "grid_worker", "department")
    ]
    assert kinds(intake, case) == told
    amended = [each for each in sent_of(intake.database, CaseAmended) if each["case_id"] == str(case.case_id)]
    assert [each["reporter_id"] for each in amended] == [RESIDENT.subject] * 3


def test_a_chosen_building_is_stored_and_found_by_its_name(intake: Intake) -> None:
    case = answered(intake)
    building = Building(code="c02-g01-s05", name=Name(zh="四矿小区5号楼", en="Mine 4, building 5"))
    place = ChosenPlace(grid="c02-g01", building=building, name=building.name.zh)
    intake.ask((a_correction(case, building=building.code, found_place=place), DISPATCHER))
    view = get_case(intake.database, DISPATCHER, GetCase(case_id=case.case_id))
    assert (view.grid, view.building) == ("c02-g01", building)
    found = list_cases(intake.database, DISPATCHER, ListCases(q="四矿小区5号楼")).items
    assert [each.case_id for each in found] == [case.case_id]


def test_a_case_that_was_put_right_is_found_by_its_new_place_and_by_whoever_works_there(
    intake: Intake,
) -> None:
    case = answered(intake)
    other = somebody("grid_worker", community="c02", grid="c02-g01")
    fields = {
        "grid": "c02-g01",
        "address": "矿山路 3 号",
        "point": Point(longitude_deg=113.5, latitude_deg=37.8),
    }
    (done,) = intake.ask((a_correction(case, **fields), WORKER))
    assert receipt(done).state == "answered"
    view = get_case(intake.database, other, GetCase(case_id=case.case_id))
    assert (view.community, view.grid, view.address, view.point) == ("c02", *fields.values())
    for found in (ListCases(q="矿山路"), ListCases(grid="c02-g01"), ListCases(state="answered")):
        items = list_cases(intake.database, other, found).items
        assert [each.case_id for each in items] == [case.case_id]
    assert list_cases(intake.database, WORKER, ListCases()).items == ()
    (event,) = [each for each in intake.emitted(case.case_id) if each.type == CasePlaceCorrected.type]
    assert "矿山路" not in repr(event)
    assert not says_degrees(repr(event), "113.5")


def test_a_neighbour_finds_what_is_reported_already_and_joins_it(intake: Intake) -> None:
    case = reported(intake, text="路灯不亮，请打 138 0013 8000 联系我，晚上很黑。")
    reported(intake, category="0301")
    reported(intake, grid="c02-g01", point=Point(longitude_deg=113.5, latitude_deg=37.8))
    place = {"longitude_deg": LAMP_POST.longitude_deg, "latitude_deg": LAMP_POST.latitude_deg + 0.001}

    def near(principal: Principal) -> NearbyCase:
        (item,) = list_nearby_cases(
            intake.database, principal, ListNearbyCases(category="0202", **place)
        ).items
        return item

    found = near(NEIGHBOUR)
    assert (found.case_id, found.distance_m, found.supporters, found.mine) == (case.case_id, 111, 0, False)
    assert (found.excerpt, found.picture, found.grid, found.state) == ("", None, "c01-g01", "classified")
    assert (near(WORKER).excerpt, near(WORKER).picture) == (
        "路灯不亮，请打 **** 联系我，晚上很黑。",
        PHOTO.media_id,
    )
    assert RESIDENT.subject not in repr(found)
    for _ in range(2):
        joining = SupportCase(command_id=uuid4(), case_id=case.case_id)
        assert receipt(intake.ask((joining, NEIGHBOUR))[0]).version == 3
    assert (near(NEIGHBOUR).supporters, near(NEIGHBOUR).mine, near(RESIDENT).mine) == (1, True, True)
    assert kinds(intake, case) == ["reported", "classified", "supported"]
    view = get_case(intake.database, NEIGHBOUR, GetCase(case_id=case.case_id))
    assert (view.supporters, view.address, view.evidence) == (1, None, ())
    with pytest.raises(Forbidden):
        list_nearby_cases(intake.database, OFFICER, ListNearbyCases(grid="c01-g01"))


def test_a_check_that_was_made_offline_counts_from_then(intake: Intake) -> None:
    case = answered(intake)
    done_at = datetime.now(UTC) + timedelta(minutes=10)
    move_clock(intake, timedelta(hours=5))
    (checked,) = intake.ask((a_check(case, done_at=done_at), WORKER))
    assert receipt(checked).state == "checked"
    entry = get_timeline(intake.database, WORKER, GetTimeline(case_id=case.case_id)).entries[-1]
    assert (entry.at, entry.detail["done_at"]) == (done_at, done_at.isoformat())
    arrived = datetime.fromisoformat(entry.detail["received_at"])
    assert timedelta(hours=4) < arrived - done_at < timedelta(hours=5)
    assert intake.rows("SELECT since FROM case_wait WHERE case_id = :id", id=case.case_id) == [(arrived,)]


def test_a_report_without_a_grid_is_stored_once_even_if_another_grid_is_found_for_its_repeat(
    intake: Intake,
) -> None:
    asked = a_report(grid=UNSET, found_grid="c01-g01")
    first, moved, lost = intake.ask(
        *(
            (msgspec.structs.replace(asked, found_grid=found), RESIDENT)
            for found in ("c01-g01", "c02-g01", UNSET)
        )
    )
    assert first == moved == lost
    view = get_case(intake.database, RESIDENT, GetCase(case_id=receipt(first).case_id))
    assert view.grid == "c01-g01"


def test_a_report_that_names_two_matters_becomes_two_cases_that_are_both_counted(intake: Intake) -> None:
    case = reported(intake, category=None, by=WORKER)
    command = SplitCase(
        command_id=uuid4(), case_id=case.case_id, second_id=uuid4(), text="小区南门的井盖也坏了，请一起修。"
    )
    second = receipt(intake.ask((command, DISPATCHER))[0])
    assert receipt(intake.ask((command, DISPATCHER))[0]) == second
    assert (second.case_id, second.state) == (command.second_id, "reported")
    assert second.number != case.number
    views = [get_case(intake.database, DISPATCHER, GetCase(case_id=each.case_id)) for each in (case, second)]
    assert [each.split_with for each in views] == [(second.case_id,), (case.case_id,)]
    assert views[0].due_at == views[1].due_at
    assert views[0].reported_at == views[1].reported_at
    project_all(intake.database)
    counted = intake.rows("SELECT headline FROM figure_sum WHERE scope = 'district'")
    assert [row[0] for row in counted] == [2]
