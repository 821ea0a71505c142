"""A reorganisation from its draft to its handover, and what follows it in each service."""

from datetime import timedelta
from uuid import uuid4

import pytest
from msgspec.structs import replace

from chassis.local_time import get_day_start
from chassis.principal import INHERITED
from chassis.refusal import Forbidden, NotFound
from contracts.governance.commands.assemblies import ConveneAssembly, Point
from contracts.governance.queries import GetCivicEffects
from contracts.governance.views.rules import Counts
from contracts.intake.commands.cases import WithdrawCase
from contracts.intake.queries import GetCase, GetFigures, GetTimeline, ListCases
from contracts.registry.commands import organisation as asks
from contracts.registry.commands.reference import DefinePlace
from contracts.registry.commands.rounds import PlanVisits
from contracts.registry.queries.organisation import (
    GetChart,
    GetPlaceHistory,
    GetPlannedEvent,
    GetReorganisation,
    GetReorganised,
    ListReorganisations,
)
from contracts.registry.queries.people import GetCommunity
from contracts.registry.queries.reference import ListPlaces
from contracts.registry.queries.rounds import GetRound
from contracts.registry.views.community import PremisesUse
from contracts.registry.views.organisation import HandoverKind, PremisesMove, StaffMove
from services.governance.service import EVENTS
from services.intake.figures.projection import project_all
from services.registry.demo import derive_account_id
from tests.integration.reorganisation.town import MERGER, community, grid, plan
from tests.support.messages import an_event
from tests.unit.governance.neighbours import raising

CHAIR = derive_account_id("committee-east")


def chart(town):
    return {each.code: each for each in town.ask(GetChart()).items}


def sent_to(login, **to):
    return (StaffMove(account_id=derive_account_id(login), **to),)


@pytest.mark.parametrize(
    ("planned", "item", "why"),
    [
        (plan(), "-", "changes_nothing"),
        (plan(ended={"east": "west", "west": "north"}), "west", "no_such_place"),
        (plan(ended={"east": "west-1"}), "west-1", "wrong_tier"),
        (plan(moved={"east-1": "west", "east-2": "west"}), "east", "empty_community"),
        (plan(moved={"east-1a": "west"}), "west", "wrong_tier"),
        (plan(moved={"east-1": "west"}, ended={"east-1": "east-2"}), "east-1", "named_twice"),
        (plan(founded=(community("west"),)), "west", "code_in_use"),
        (plan(founded=(community("a b"),)), "a b", "malformed"),
        (
            plan(founded=(replace(community("s"), street_office=True),), moved={"east-1": "s"}),
            "s",
            "wrong_tier",
        ),
        (replace(MERGER, staff=sent_to("worker-east-1", community="new")), "worker-east-1", "goes_with_grid"),
        (replace(MERGER, staff=sent_to("clerk-east", community="west")), "west", "no_such_place"),
        (
            replace(MERGER, staff=sent_to("officer-cgj", community="new")),
            str(derive_account_id("officer-cgj")),
            "not_concerned",
        ),
    ],
)
def test_a_plan_that_does_not_fit_is_refused_with_the_place_and_the_reason(town, planned, item, why):
    asked = {"reorganisation_id": uuid4(), "title": "调整", "effective_on": town.today, "plan": planned}
    refusal = town.tries("dispatcher", asks.DraftReorganisation, **asked)
    assert (refusal["code"], refusal["fields"]) == ("unfit_plan", {"item": item, "why": why})


def test_a_draft_is_the_districts_until_it_is_published_and_waits_for_its_comments(town):
    key = town.draft(MERGER, days=40)
    assert town.ask(ListReorganisations()).items == ()
    with pytest.raises(NotFound):
        town.file(key, "clerk-east")
    assert (
        town.tries("clerk-east", asks.ConsultOnReorganisation, reorganisation_id=key)["code"] == "forbidden"
    )
    town.does("dispatcher", asks.ConsultOnReorganisation, reorganisation_id=key)
    units = town.ask(GetReorganisation(reorganisation_id=key)).effects.units
    assert [(each.code, each.after and each.after.households) for each in units] == [
        ("east", None),
        ("new", 8),
        ("west", None),
    ]
    assert {each.before for each in town.file(key, "clerk-east").staff} == {"east"}
    decision = {"reorganisation_id": key, "document": "批复", "opinions": "赞成"}
    town.wait(29)
    assert town.tries("dispatcher", asks.ApproveReorganisation, **decision)["code"] == "too_early"
    town.wait(1)
    assert (
        town.tries("dispatcher", asks.ApproveReorganisation, expected_version=1, **decision)["code"]
        == "stale_version"
    )
    assert town.does("dispatcher", asks.ApproveReorganisation, **decision)["state"] == "approved"


def test_old_committees_go_on_until_the_new_one_is_elected(town):
    key = town.draft(MERGER)
    town.approve(key)
    town.wait(5)
    assert (town.who("committee-east").scope["community"], chart(town)["east"].ends_on) == (
        "east",
        town.today,
    )
    assert town.election(key, "new", "committee", derive_account_id("clerk-north"))["code"] == "invalid"
    assert town.election(key, "new", "committee", CHAIR)["state"] == "elected"
    town.wait(0)
    assert town.file(key).public.in_force_on == town.today
    roles = {
        each: set(town.who(each).roles) for each in ("committee-east", "committee-west", "worker-west-1")
    }
    assert roles == {
        "committee-east": {"committee"},
        "committee-west": {"clerk"},
        "worker-west-1": {"grid_worker"},
    }
    assert {town.who(each).scope["community"] for each in roles} == {"new"}
    (yesterday,) = town.ask(GetPlaceHistory(code="east-1a-h", on=town.today - timedelta(days=1))).items
    assert yesterday.community == "east"
    assert [each.successors for each in town.ask(ListPlaces(ended=True)) if each.code == "east"] == [("new",)]
    assert len(town.ask(GetCommunity(code="new")).bodies) == 3
    with pytest.raises(NotFound):
        town.ask(GetCommunity(code="east"))


def test_no_representatives_meet_before_they_are_elected(town):
    key = town.draft(MERGER)
    town.approve(key)
    town.election(key, "new", "committee", CHAIR)
    town.wait(1)
    assembly = {
        "title": "居民代表会议",
        "rule": "CN-2026.assembly",
        "held_at": get_day_start(town.today + timedelta(days=20)),
        "venue": "活动室",
        "counts": Counts(m=30, reps=25),
        "agenda": (Point(point_id=uuid4(), question="是否通过年度工作报告", topic_subject="other"),),
    }
    assert (
        town.tries("committee-east", ConveneAssembly, assembly_id=uuid4(), **assembly)["code"]
        == "no_representatives"
    )
    assert not chart(town)["new"].has_representatives
    town.election(key, "new", "representatives")
    town.deliver()
    town.does("committee-east", ConveneAssembly, assembly_id=uuid4(), **assembly)
    assert chart(town)["new"].has_representatives


def test_one_reorganisation_waits_at_a_time_and_one_that_fits_no_more_says_why(town):
    first, second = (
        town.draft(plan(ended={"east": "west"}), days=3),
        town.draft(plan(ended={"north": "west"})),
    )
    town.approve(first)
    town.does("dispatcher", asks.ConsultOnReorganisation, reorganisation_id=second, until=town.today)
    refusal = town.tries(
        "dispatcher", asks.ApproveReorganisation, reorganisation_id=second, document="批复", opinions="赞成"
    )
    assert refusal["code"] == "another_reorganisation"
    town.does("operator", DefinePlace, code="east", on=town.today + timedelta(days=9), name_zh="东")
    town.wait(3)
    file = town.file(first)
    assert (file.public.state, file.obstacle.item) == ("elected", "east")


def test_only_another_reorganisation_brings_back_what_one_has_ended(town):
    town.reorganise(plan(ended={"east": "west"}))
    assert town.tries("operator", DefinePlace, code="east", on=town.today, closed=False)["code"] == "invalid"


def test_what_is_not_handed_over_after_thirty_days_is_shown_and_keeps_it_unsettled(town):
    key = town.reorganise(plan(ended={"east": "west"}))
    signed = {"reorganisation_id": key, "place": "east", "giver": "老主任", "taker": "新主任"}
    seal, *others = HandoverKind
    assert (
        town.tries("clerk-north", asks.SignHandover, kind=seal, day=town.today, **signed)["code"]
        == "forbidden"
    )
    town.does("clerk-west", asks.SignHandover, kind=seal, day=town.today, **signed)
    town.wait(30)
    assert [
        (each.handover_open, each.handover_overdue) for each in town.ask(ListReorganisations()).items
    ] == [(6, 0)]
    town.wait(1)
    assert town.ask(GetReorganisation(reorganisation_id=key)).handover_overdue == 6
    assert [each.zh for each in chart(town)["west"].closing] == ["east"]
    assert (
        town.tries("clerk-west", asks.SettleReorganisation, reorganisation_id=key)["code"] == "handover_open"
    )
    town.send(
        "clerk-west",
        *(asks.SignHandover(command_id=uuid4(), kind=each, day=town.today, **signed) for each in others),
    )
    assert town.does("clerk-west", asks.SettleReorganisation, reorganisation_id=key)["state"] == "settled"
    assert (chart(town)["west"].closing, town.file(key, "clerk-north").handover) == ((), ())


def test_an_open_case_moves_once_and_a_finished_one_stays_with_the_heir_to_read_it(town):
    moving, finished = town.report("east-1"), town.report("east-1", by="worker-east-1")
    town.does("worker-east-1", WithdrawCase, case_id=finished)
    town.reorganise(plan(moved={"east-1": "north"}, ended={"east": "west"}))
    town.wait(1)

    def found(by="dispatcher", **asked):
        return {each.case_id for each in town.ask(ListCases(**asked), by).items}

    assert (found(community="north"), found(community="east")) == ({moving}, {finished})
    assert found(ever_in="east") == found(ever_in="east", q="路灯") == {moving, finished}
    steps = {
        key: [each.step for each in town.ask(GetTimeline(case_id=key), "dispatcher").entries]
        for key in (moving, finished)
    }
    assert steps == {moving: ["report", "move"], finished: ["report", "withdraw"]}
    assert town.ask(GetReorganised()).inherited == {"west": ("east",)}
    heir = replace(town.who("clerk-west"), scope={"community": "west", INHERITED: "east"})
    assert (found("clerk-north"), found(heir), found(heir, q="路灯")) == ({moving}, {finished}, {finished})
    assert town.ask(GetCase(case_id=finished), heir).community == "east"


def test_figures_are_counted_in_both_cuts(town):
    for each in ("east-1", "east-2", "east-2", "west-1"):
        town.report(each)
    town.reorganise(plan(moved={"east-2": "west"}))
    project_all(town.databases["intake"])

    def reported(day):
        groups = town.ask(GetFigures(scope="community", cut_on=day)).groups
        return {
            each.group: one.denominator
            for each in groups
            for one in each.figures
            if one.figure == "acceptance"
        }

    assert reported(town.today - timedelta(days=1)) == {"east": 3, "north": 0, "west": 1}
    assert reported(town.today) == {"east": 1, "north": 0, "west": 3}


def test_a_visit_goes_with_its_household_into_a_divided_grid(town):
    town.resident("east-1a")
    visits = {"commitment_id": uuid4(), "household": "east-1a-h", "every_days": 7, "about": "老人独居"}
    town.does("worker-east-1", PlanVisits, **visits)
    town.reorganise(plan(founded=(grid("g", "west"),), moved={"east-1a": "g"}))
    assert town.rows("registry", "SELECT community, grid FROM commitment") == [("west", "g")]
    assert "老人独居" not in repr(town.ask(GetRound(), "worker-east-1"))


def test_a_plan_names_every_role_and_grid_that_it_gives(town):
    key = town.draft(plan(ended={"east": "west", "north-1": "west-1"}))
    given = {
        each.name: (each.new_roles, [one.zh for one in each.new_grids])
        for each in town.file(key).staff
        if each.new_roles or each.new_grids
    }
    assert given == {"committee-east": (("clerk",), []), "worker-north-1": ((), ["west-1"])}


def test_staff_and_rooms_go_where_the_plan_says_and_come_back(town):
    rooms = (PremisesMove(listing_id=town.rooms("east"), community="north", use=PremisesUse.ACTIVITY),)
    staff = (
        *sent_to("clerk-east", department="SFJ"),
        *sent_to("clerk2-east", community="west", secretary=True),
    )
    key = town.reorganise(plan(ended={"east": "west"}, staff=staff, premises=rooms))
    assert (town.who("clerk-east").scope, chart(town)["west"].secretary) == (
        {"department": "SFJ"},
        "clerk2-east",
    )
    listed = "SELECT community, premises ->> 'use' FROM listing"
    assert town.rows("registry", listed) == [("north", "activity")]
    town.reorganise(undoes=key)
    assert (town.who("clerk-east").scope, town.rows("registry", listed)) == (
        {"community": "east"},
        [("east", "office")],
    )
    assert chart(town)["west"].secretary is None


def test_the_preview_names_what_the_event_then_does_once(town):
    town.grant("east", 1001)
    town.send(replace(town.who("resident"), scope={"community": "east"}), raising())
    key = town.draft(plan(moved={"east-1": "north"}, ended={"east": "west"}))
    event = town.ask(GetPlannedEvent(reorganisation_id=key), "inspector").event
    preview = town.ask(GetCivicEffects(event=event), "dispatcher")
    assert [(each.kind, each.heir) for each in preview.under_way] == [("topic", "west")]
    with pytest.raises(Forbidden):
        town.ask(GetCivicEffects(event=event), "clerk-east")
    town.approve(key)
    town.wait(1)
    assert (
        town.balances()
        == {each.community: each.after_fen for each in preview.funds if each.after_fen}
        == {"north": 501, "west": 500}
    )
    assert town.rows("governance", "SELECT community FROM topic") == [("west",)]
    town.reorganise(undoes=key)
    # A restored registry sends its events again.
    EVENTS.process(
        town.databases["governance"], [an_event(event, subject="again", sequence=1, source="registry")]
    )
    assert town.balances() == {"east": 1001}
    assert town.ask(GetCivicEffects(event=event), "dispatcher").funds == preview.funds
