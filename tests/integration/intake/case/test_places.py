from datetime import date
from typing import Any
from uuid import uuid4

import pytest
from msgspec import UNSET
from msgspec.structs import replace

from chassis.principal import Principal
from chassis.refusal import Refusal
from contracts.intake.commands.cases import ClassifyCase, CorrectPlace
from contracts.intake.queries import GetCase, ListTriage
from contracts.intake.views.cases import CaseView, TriageItem
from contracts.registry.events import (
    UNKNOWN_PLACE,
    DepartmentDefined,
    GridChange,
    PlaceDefined,
    ReorganisationInForce,
    Tier,
)
from contracts.registry.remits import Remit, RemitKind
from contracts.vocabulary import MentionSource, PlaceMention, Role
from services.intake.case.queries.cases import get_case
from services.intake.changes.places import move_all
from services.intake.triage.desk import list_triage
from tests.integration.intake.district import (
    FOREIGN_OFFICER,
    OFFICER,
    RESIDENT,
    WORKER,
    a_report,
    code_of,
    places,
    receipt,
    somebody,
)
from tests.integration.intake.running import Intake

DISPATCHER, HOTLINE = somebody(Role.DISPATCHER), somebody(Role.HOTLINE)
CLERK = somebody(Role.CLERK, community="c01")
MENTION = PlaceMention(code="c01-g01", source=MentionSource.TEXT, start=0, end=2)


def report(intake: Intake, by: Principal = HOTLINE, **fields: Any) -> CaseView:
    case = receipt(intake.ask((a_report(**fields), by))[0])
    return get_case(intake.database, DISPATCHER, GetCase(case_id=case.case_id))


@pytest.mark.parametrize(
    ("code", "community", "grid"),
    [
        ("c01", "c01", "c01"),
        ("c02", "c02", "c02-g01"),
        ("140303", "140303", "140303"),
        (UNKNOWN_PLACE, UNKNOWN_PLACE, UNKNOWN_PLACE),
        (UNSET, UNKNOWN_PLACE, UNKNOWN_PLACE),
    ],
)
def test_a_case_is_at_the_narrowest_known_place(intake: Intake, code: Any, community: str, grid: str) -> None:
    view = report(intake, grid=code, category="0202")
    assert (view.community, view.grid, view.state) == (community, grid, "classified")
    assert view.number.startswith("140303-")


def test_a_clerks_report_without_a_place_is_in_her_community(intake: Intake) -> None:
    assert report(intake, CLERK, grid=UNSET).grid == "c01"
    assert report(intake, CLERK, grid=UNKNOWN_PLACE).grid == UNKNOWN_PLACE


def test_a_residents_report_without_any_place_waits_for_a_dispatcher_unless_urgent(intake: Intake) -> None:
    assert report(intake, RESIDENT, grid=UNSET, category="0202").state == "reported"
    assert report(intake, RESIDENT, grid=UNSET, category="0401").state == "classified"


def test_a_mentioned_place_is_kept_but_gives_its_staff_no_access(intake: Intake) -> None:
    view = report(intake, grid=UNSET, category="0202", mention=MENTION)
    assert (view.grid, view.mention) == (UNKNOWN_PLACE, MENTION)
    for local in (WORKER, CLERK):
        with pytest.raises(Refusal):
            get_case(intake.database, local, GetCase(case_id=view.case_id))


def define(intake: Intake, code: str, **fields: Any) -> None:
    known = dict(places())
    place: PlaceDefined = replace(known.get(f"place:{code}", known["place:c01"]), code=code, **fields)
    intake.tell("registry", (f"place:{code}", place))


def add_street(intake: Intake, *remit_places: str) -> None:
    """Put c01 under a street, whose office leads the category 0202 in these places."""
    define(intake, "s1", tier=Tier.STREET)
    define(intake, "c01", parent="s1")
    remit = Remit(kind=RemitKind.STREET, supervisor="CGJ", places=remit_places, categories=("0202",))
    office = DepartmentDefined(code="JD", name_zh="青石镇", name_en="Qingshi", remit=remit)
    intake.tell("registry", ("department:JD", office))


def step(intake: Intake, kind: Any, view: CaseView, by: Principal, **fields: Any) -> Any:
    return intake.ask((kind(command_id=uuid4(), case_id=view.case_id, **fields), by))[0]


def reread(intake: Intake, view: CaseView, by: Principal = DISPATCHER) -> CaseView:
    return get_case(intake.database, by, GetCase(case_id=view.case_id))


def waiting(intake: Intake) -> tuple[TriageItem, ...]:
    return list_triage(intake.database, DISPATCHER, ListTriage()).items


@pytest.mark.parametrize("remit_place", ["s1", "c01"])
@pytest.mark.parametrize(("code", "lead"), [("s1", "JD"), ("c01", "JD"), ("c01-g01", "JD"), ("c02", "CGJ")])
def test_a_street_office_leads_at_every_level_of_its_street(
    intake: Intake, remit_place: str, code: str, lead: str
) -> None:
    add_street(intake, remit_place)
    assert report(intake, grid=code).lead == lead


def test_classifying_accepts_the_mentioned_place_and_its_lead(intake: Intake) -> None:
    add_street(intake, "s1")
    view = report(intake, grid=UNSET, category=None, mention=MENTION)
    assert {each.category: each.lead for each in waiting(intake)[0].suggestions}["0202"] == "JD"
    receipt(step(intake, ClassifyCase, view, DISPATCHER, category="0202"))
    after = reread(intake, view, WORKER)
    assert (after.community, after.grid, after.mention, after.lead) == ("c01", "c01-g01", None, "JD")


@pytest.mark.parametrize("code", ["c02-g01", UNKNOWN_PLACE])
def test_a_place_that_the_dispatcher_names_replaces_the_mentioned_one(intake: Intake, code: str) -> None:
    view = report(intake, grid=UNSET, category=None, mention=MENTION)
    assert code_of(step(intake, ClassifyCase, view, DISPATCHER, category="0202", grid="x")) == "unknown_grid"
    receipt(step(intake, ClassifyCase, view, DISPATCHER, category="0202", grid=code))
    assert (reread(intake, view).grid, reread(intake, view).mention) == (code, None)


def test_choosing_the_present_place_drops_a_wrong_mention(intake: Intake) -> None:
    view = report(intake, grid=UNSET, category=None, mention=MENTION)
    receipt(step(intake, CorrectPlace, view, DISPATCHER, grid=UNKNOWN_PLACE, reason="不是这里"))
    assert reread(intake, view).mention is None


def test_the_lead_narrows_a_place_and_can_undo_that_but_cannot_leave_it(intake: Intake) -> None:
    add_street(intake, "c02")
    view = report(intake, grid="s1")

    def move(code: str, by: Principal = OFFICER) -> Any:
        return step(intake, CorrectPlace, view, by, grid=code, reason="补填地点")

    assert code_of(move("c01", FOREIGN_OFFICER)) == "forbidden"
    receipt(move("c01-g01"))
    assert reread(intake, view, WORKER).grid == "c01-g01"
    assert [code_of(move(each)) for each in ("c02-g01", "140303", UNKNOWN_PLACE)] == ["invalid"] * 3
    receipt(move("s1"))
    receipt(move("c01-g02", DISPATCHER))
    assert code_of(move("c01-g01")) == "forbidden"


@pytest.mark.parametrize(("code", "similar"), [(UNKNOWN_PLACE, 0), ("140303", 0), ("c01", 1)])
def test_cases_without_a_place_are_not_near_each_other(intake: Intake, code: str, similar: int) -> None:
    for _ in range(2):
        report(intake, grid=code, category=None, point=None)
    assert [len(each.similar) for each in waiting(intake)] == [similar] * 2


@pytest.mark.parametrize(("second_heir", "expected"), [("c02", "c02"), ("c03", "140303")])
def test_a_case_of_a_dissolved_community_goes_to_the_place_that_has_all_of_it(
    intake: Intake, second_heir: str, expected: str
) -> None:
    view, day = report(intake, grid="c01"), date(2020, 1, 1)
    heirs = {"c01-g01": "c02", "c01-g02": second_heir}
    define(intake, "c03")
    define(intake, "c01", valid_to=day)
    for grid, heir in heirs.items():
        define(intake, grid, parent=heir)
    grids = (
        GridChange(grid=grid, successor=grid, community_before="c01", community_after=heir)
        for grid, heir in heirs.items()
    )
    change = ReorganisationInForce(
        reorganisation_id=uuid4(),
        on=day,
        founded=(),
        ended=(),
        grids=tuple(grids),
        shares=(),
        without_representatives=(),
    )
    intake.tell("registry", ("reorganisation:1", change))
    move_all(intake.database)
    assert reread(intake, view).grid == expected
