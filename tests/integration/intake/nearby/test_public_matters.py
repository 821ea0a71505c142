"""What anybody may see of the cases in a neighbourhood; following, urging and released photos."""

from datetime import UTC, datetime, timedelta
from typing import Any
from uuid import uuid4

import msgspec
import pytest

from chassis.principal import Principal
from chassis.refusal import NotFound, Refusal
from contracts.dispatch.events import WorkOrderOffered
from contracts.intake.commands import nearby as commands
from contracts.intake.commands.cases import MarkConfidential, SupportCase, WithdrawCase
from contracts.intake.commands.corrections import RemoveEvidence
from contracts.intake.events import CaseUrged
from contracts.intake.queries import (
    GetCase,
    GetMatterFollowing,
    GetPublicCategories,
    GetPublicMatter,
    ListPublicMatters,
)
from contracts.intake.views.cases import CaseReceipt
from contracts.intake.views.nearby import PublicMatter
from services.intake.case.queries.cases import get_case
from services.intake.nearby import queries
from tests.integration.intake.district import (
    CLERK,
    DISPATCHER,
    INSPECTOR,
    NEIGHBOUR,
    OFFICER,
    PHOTO,
    RESIDENT,
    WORKER,
    a_merging,
    an_order,
    answered,
    closed,
    kinds,
    move_clock,
    reported,
    somebody,
)
from tests.integration.intake.running import Intake

OPERATOR = somebody("operator")


def do(intake: Intake, kind: Any, case: CaseReceipt | None, who: Principal, **fields: Any) -> str:
    """Send a command; return `ok` or the code of its refusal."""
    of_case = {} if case is None else {"case_id": case.case_id}
    (outcome,) = intake.ask((kind(command_id=uuid4(), **of_case, **fields), who))
    return outcome.code if isinstance(outcome, Refusal) else "ok"


def listed(intake: Intake, **place: str) -> list[Any]:
    return [each.case_id for each in queries.list_matters(intake.database, ListPublicMatters(**place)).items]


def matter(intake: Intake, case: CaseReceipt) -> PublicMatter:
    return queries.get_matter(intake.database, GetPublicMatter(case_id=case.case_id)).items[0]


def steps(intake: Intake, case: CaseReceipt, who: Principal) -> set[str]:
    return {each.step for each in get_case(intake.database, who, GetCase(case_id=case.case_id)).actions}


def urgings(intake: Intake, case: CaseReceipt) -> list[Any]:
    events = (each for each in intake.emitted(case.case_id) if each.type == CaseUrged.type)
    return [msgspec.json.decode(each.data, type=CaseUrged) for each in events]


def test_only_accepted_cases_of_public_categories_that_are_not_confidential_are_shown(intake: Intake) -> None:
    done, here, elsewhere = closed(intake), reported(intake), reported(intake, grid="c02-g01")
    hidden = [reported(intake, **each) for each in ({"category": None}, {"category": "0301"}, {})]
    assert do(intake, MarkConfidential, hidden[-1], RESIDENT) == "ok"
    assert listed(intake) == [elsewhere.case_id, here.case_id, done.case_id]
    assert listed(intake, community="c02") == listed(intake, grid="c02-g01") == [elsewhere.case_id]
    for case in hidden:
        with pytest.raises(NotFound):
            matter(intake, case)
        assert do(intake, commands.FollowCase, case, NEIGHBOUR) == "not_found"
    move_clock(intake, timedelta(days=31))
    assert done.case_id not in listed(intake)


def test_a_long_list_ends_at_its_limit_and_says_so(intake: Intake, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(queries, "MAX_OPEN", 1)
    _, newest = reported(intake), reported(intake)
    found = queries.list_matters(intake.database, ListPublicMatters())
    assert ([each.case_id for each in found.items], found.more) == ([newest.case_id], True)


def test_a_merged_report_leads_to_its_main_case_unless_it_is_confidential(intake: Intake) -> None:
    main, merged = reported(intake), reported(intake, by=NEIGHBOUR)
    intake.ask((a_merging(merged, main), DISPATCHER))
    assert (matter(intake, merged).case_id, matter(intake, main).reports) == (main.case_id, 2)
    assert do(intake, commands.UnfollowCase, main, NEIGHBOUR) == "forbidden"
    do(intake, MarkConfidential, merged, NEIGHBOUR)
    with pytest.raises(NotFound):
        matter(intake, merged)


def test_an_operator_chooses_the_public_categories_among_the_eligible(intake: Intake) -> None:
    reported(intake)
    rubbish, save = reported(intake, category="0101"), commands.SavePublicCategories
    assert do(intake, save, None, DISPATCHER, categories=()) == "forbidden"
    assert do(intake, save, None, OPERATOR, categories=("0301",)) == "never_public"
    assert do(intake, save, None, OPERATOR, categories=("0101",), expected_version=1) == "ok"
    assert do(intake, save, None, OPERATOR, categories=(), expected_version=1) == "stale_version"
    found = queries.get_categories(intake.database, GetPublicCategories())
    assert (found.version, found.categories, found.eligible) == (2, ("0101",), ("0101", "0202"))
    assert listed(intake) == [rubbish.case_id]


def test_a_follower_is_counted_only_once_affected_and_can_take_both_back(intake: Intake) -> None:
    case = reported(intake)

    def after(kind: Any) -> tuple[bool, bool, int]:
        assert do(intake, kind, case, NEIGHBOUR) == "ok"
        own = queries.get_following(intake.database, NEIGHBOUR, GetMatterFollowing(case_id=case.case_id))
        shown = matter(intake, case)
        assert shown.households == shown.reports
        return own.follows, own.affected, shown.reports

    assert after(commands.FollowCase) == (True, False, 1)
    assert after(SupportCase) == after(commands.FollowCase) == (True, True, 2)
    assert after(commands.UnfollowCase) == (False, False, 1)
    assert kinds(intake, case)[2:] == ["following_changed", "supported", "following_changed"]
    after(commands.FollowCase)
    assert do(intake, WithdrawCase, case, RESIDENT) == "ok"


def test_a_photo_is_public_from_its_release_by_staff_until_it_is_taken_back_or_removed(
    intake: Intake,
) -> None:
    case, release, photo = reported(intake), commands.ReleasePicture, {"media_id": PHOTO.media_id}
    assert matter(intake, case).picture is None
    for who in (RESIDENT, OFFICER):
        assert "release_picture" not in steps(intake, case, who)
        assert do(intake, release, case, who, **photo) == "forbidden"
    assert do(intake, release, case, somebody("clerk", community="c02"), **photo) == "foreign_grid"
    assert do(intake, release, case, WORKER, media_id=uuid4()) == "not_found"
    assert do(intake, release, reported(intake, confidential=True), DISPATCHER, **photo) == "not_public"
    for staff, ends in ((WORKER, DISPATCHER), (CLERK, RESIDENT)):
        assert "release_picture" in steps(intake, case, staff)
        do(intake, release, case, staff, **photo)
        assert matter(intake, case).picture == PHOTO
        assert do(intake, commands.WithdrawPicture, case, NEIGHBOUR) == "forbidden"
        assert "withdraw_picture" in steps(intake, case, ends)
        do(intake, commands.WithdrawPicture, case, ends)
        assert matter(intake, case).picture is None
    do(intake, release, case, DISPATCHER, **photo)
    assert do(intake, RemoveEvidence, case, RESIDENT, media=PHOTO.media_id) == "ok"
    assert matter(intake, case).picture is None


def test_each_resident_urges_an_overdue_case_once_a_day(intake: Intake) -> None:
    case, urge = reported(intake), commands.UrgeCase
    due_at = datetime.now(UTC) + timedelta(days=1)
    intake.tell("dispatch", an_order(WorkOrderOffered, case, uuid4(), due_at=due_at))
    assert (do(intake, urge, case, RESIDENT), "urge" in steps(intake, case, RESIDENT)) == (
        "not_overdue",
        False,
    )
    move_clock(intake, timedelta(days=2))
    assert matter(intake, case).overdue
    assert "urge" in steps(intake, case, RESIDENT)
    assert do(intake, urge, case, NEIGHBOUR) == "not_found"
    do(intake, commands.FollowCase, case, NEIGHBOUR)
    tried = [do(intake, urge, case, who) for who in (RESIDENT, NEIGHBOUR, RESIDENT)]
    assert tried == ["ok", "ok", "urged_today"]
    assert "urge" not in steps(intake, case, RESIDENT)
    move_clock(intake, timedelta(days=3))
    assert do(intake, urge, case, RESIDENT) == "ok"
    told = [(each.first_today, each.lead) for each in urgings(intake, case)]
    assert told == [(True, "CGJ"), (False, "CGJ"), (True, "CGJ")]
    assert get_case(intake.database, OFFICER, GetCase(case_id=case.case_id)).times_urged == 3


def test_a_dispatcher_urges_an_order_before_it_is_overdue_but_no_other_step(intake: Intake) -> None:
    case, urge = reported(intake), commands.UrgeCase
    due_at = datetime.now(UTC) + timedelta(days=1)
    intake.tell("dispatch", an_order(WorkOrderOffered, case, uuid4(), due_at=due_at))
    assert "urge" in steps(intake, case, DISPATCHER)
    assert do(intake, urge, case, DISPATCHER) == "ok"
    assert [(each.role, each.lead) for each in urgings(intake, case)] == [("dispatcher", "CGJ")]
    assert do(intake, urge, answered(intake), DISPATCHER) == "not_with_department"


def test_a_late_check_is_urged_with_the_grid_worker_and_not_the_department(intake: Intake) -> None:
    case = answered(intake)
    move_clock(intake, timedelta(days=20))
    assert do(intake, commands.UrgeCase, case, RESIDENT) == "ok"
    assert [(each.waits_for, each.lead) for each in urgings(intake, case)] == [("grid_worker", None)]


def test_an_inspector_urges_an_overdue_case_that_has_no_order_yet(intake: Intake) -> None:
    case, urge = reported(intake, category=None), commands.UrgeCase
    assert do(intake, urge, case, INSPECTOR) == "not_overdue"
    move_clock(intake, timedelta(days=20))
    assert "urge" in steps(intake, case, INSPECTOR)
    assert [do(intake, urge, case, INSPECTOR) for _ in range(2)] == ["ok", "urged_today"]
    assert [(each.role, each.waits_for) for each in urgings(intake, case)] == [("inspector", "dispatcher")]


def test_the_hotline_urges_an_overdue_call_and_no_other_case(intake: Intake) -> None:
    hotline, urge = somebody("hotline"), commands.UrgeCase
    call, other = reported(intake, hotline, category=None, channel="hotline"), reported(intake, category=None)
    colleague = somebody("hotline")
    assert do(intake, urge, call, colleague) == "not_overdue"
    move_clock(intake, timedelta(days=20))
    assert "urge" in steps(intake, call, colleague)
    assert [do(intake, urge, each, colleague) for each in (call, other)] == ["ok", "not_found"]
    assert [each.role for each in urgings(intake, call)] == ["hotline"]


def test_the_window_urges_an_overdue_case_of_its_community_unless_it_is_confidential(intake: Intake) -> None:
    case, secret = reported(intake, category=None), reported(intake, category=None, confidential=True)
    urge = commands.UrgeCase
    assert do(intake, urge, case, CLERK) == "not_overdue"
    move_clock(intake, timedelta(days=20))
    assert "urge" in steps(intake, case, CLERK)
    assert do(intake, urge, case, somebody("clerk", community="c02")) == "not_found"
    assert [do(intake, urge, each, CLERK) for each in (case, case, secret)] == [
        "ok",
        "urged_today",
        "not_found",
    ]
    assert [each.role for each in urgings(intake, case)] == ["clerk"]
