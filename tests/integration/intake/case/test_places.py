from typing import Any

import pytest
from msgspec import UNSET

from chassis.principal import Principal
from chassis.refusal import Refusal
from contracts.intake.queries import GetCase
from contracts.intake.views.cases import CaseView
from contracts.registry.events import UNKNOWN_PLACE
from contracts.vocabulary import MentionSource, PlaceMention, Role
from services.intake.case.queries.cases import get_case
from tests.integration.intake.district import RESIDENT, WORKER, a_report, receipt, somebody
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
