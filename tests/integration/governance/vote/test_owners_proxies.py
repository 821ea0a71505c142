"""物业管理条例 12: owners vote by proxy where the convener allows it, and only then under a new rule."""

from collections.abc import Iterator
from datetime import date, timedelta
from pathlib import Path
from typing import Any
from uuid import UUID

import pytest

from chassis.data.clock import set_offset
from chassis.data.engine import Database
from contracts.changes import Change
from contracts.governance.commands import votes as asks
from contracts.governance.commands.elections import RevokeMandate
from contracts.governance.events import MandateRecorded
from contracts.governance.queries import ListEntitlements, ListMandates
from contracts.governance.views.votes import BallotMode, Entitlements
from contracts.vocabulary import RollKind
from services.governance.election.mandate_queries import list_mandates
from services.governance.vote import queries
from services.governance.vote.bundle import timers
from tests.integration.governance.test_departures import change
from tests.integration.governance.vote.test_bundles import KEY, the_bundle, verified
from tests.support.electing import mandate, open_vote
from tests.support.messages import sent_of
from tests.support.voting import cast, count, freeze, step, view
from tests.unit.governance.a_vote import VOTE, elector

PLAIN, WITH_PROXIES = "CN-OWNERS.ordinary", "CN-OWNERS.ordinary.proxies"
TENANT = 90


@pytest.fixture(autouse=True)
def own_time(database: Database) -> Iterator[None]:
    """Every test begins in the present, whatever the one before has lived through."""
    yield
    with database.engine.begin() as connection:
        set_offset(connection, timedelta(0), mode="test")


def an_owners_vote(database: Database, rule: str = WITH_PROXIES) -> None:
    freeze(database, count=6, area=8_000, mode=BallotMode.OPEN, roll_kind=RollKind.OWNERS, rule=rule)


def person(number: int) -> UUID:
    return UUID(elector(number).subject)


def own(database: Database, number: int) -> Entitlements:
    return queries.list_entitlements(database, elector(number), ListEntitlements(vote_id=VOTE))


def by_tenant(database: Database, owner: int, choice: str = "yes") -> Any:
    answer = cast(database, owner, choice, by=elector(TENANT))
    return answer.get("standing") or answer["code"]


def publish(database: Database) -> bytes:
    count(database)
    step(database, asks.PublishResult)
    timers.sign_all(database, KEY)
    return the_bundle(database)[1]


def test_article_12_a_tenant_votes_for_three_owners_with_their_heads_and_areas(
    database: Database, tmp_path: Path
) -> None:
    an_owners_vote(database)
    assert [mandate(database, each, TENANT).get("code") for each in range(4)] == [None, None, None, "invalid"]
    assert [mandate(database, *each)["code"] for each in ((TENANT, 4), (4, 4))] == ["invalid", "invalid"]
    open_vote(database)
    assert [each.by_mandate for each in own(database, TENANT).items] == [True] * 3
    assert [by_tenant(database, each) for each in range(4)] == [*["counted"] * 3, "not_on_roll"]
    cast(database, 3, "no")
    areas = [own(database, each).items[0].area_hundredths_m2 for each in range(3)]
    content = publish(database)
    outcome = view(database).outcome
    assert outcome is not None
    sides = {each.inequality: (each.left, each.right) for each in outcome.inequalities}
    assert (sides["2Y_heads > P_heads"], sides["2Y_area > P_area"][0]) == ((6, 4), 2 * sum(areas))
    assert verified(content, tmp_path).holds


@pytest.mark.parametrize("rule", [PLAIN, "CN-OWNERS.major"])
def test_article_12_a_vote_without_proxies_takes_no_mandate_and_the_verifier_accepts_it(
    database: Database, tmp_path: Path, rule: str
) -> None:
    an_owners_vote(database, rule)
    assert mandate(database, 0, 1)["code"] == "invalid"
    open_vote(database)
    for each in range(5):
        cast(database, each)
    assert verified(publish(database), tmp_path).holds


def test_an_owner_sees_a_mandate_in_her_name_whatever_name_was_typed_and_revokes_it(
    database: Database,
) -> None:
    an_owners_vote(database)
    mandate(database, 0, TENANT, giver_name="别人")
    open_vote(database)
    (found,) = own(database, 0).mandates
    assert step(database, RevokeMandate, by=elector(0), giver=found.giver)["state"] == "open"
    assert by_tenant(database, 0) == "not_on_roll"


def test_a_proxy_who_is_quicker_does_not_bind_an_owner_who_disagrees(
    database: Database, tmp_path: Path
) -> None:
    an_owners_vote(database)
    for each in range(3):
        mandate(database, each, TENANT)
    open_vote(database)
    assert [by_tenant(database, each) for each in (0, 1)] == ["counted", "counted"]
    assert own(database, 0).items[0].co_owner == "voted"
    assert [cast(database, each, "no")["standing"] for each in range(3)] == [*["quarantined"] * 2, "counted"]
    assert [by_tenant(database, 1, "no"), by_tenant(database, 2)] == ["agreed", "participated"]
    assert [own(database, each).items[0].proxy_choice for each in range(3)] == [("yes",), None, None]
    assert verified(publish(database), tmp_path).holds
    totals = view(database).totals
    assert totals is not None
    assert (totals.options["yes"], totals.options["no"]) == (0, 2)


def test_a_mandate_is_not_carried_to_another_question_or_to_a_roll_after_a_sale(database: Database) -> None:
    an_owners_vote(database)
    mandate(database, 0, TENANT)
    while view(database).state != "rule_bound":
        assert step(database, asks.TakeBack).get("state")
    assert step(database, asks.RequestRoll, as_of=date(2026, 3, 2), confirmed=True).get("state")
    assert list_mandates(database, ListMandates(vote_id=VOTE)).items == ()


def test_a_mandate_ends_with_the_owners_death_but_not_with_a_move(database: Database) -> None:
    an_owners_vote(database)
    change(database, person(2), Change.MOVE_AWAY)
    for each in range(3):
        assert mandate(database, each, TENANT).get("state")
    change(database, person(0), Change.DEATH)
    change(database, person(1), Change.MOVE_AWAY)
    assert mandate(database, 0, 4)["code"] == "conflict"
    open_vote(database)
    assert [by_tenant(database, each) for each in range(3)] == ["conflict", "counted", "counted"]


def test_civil_code_282_a_residents_vote_on_income_that_was_under_way_finishes_under_its_rule(
    database: Database, tmp_path: Path
) -> None:
    freeze(database)
    with database.engine.begin() as connection:
        connection.exec_driver_sql("UPDATE vote SET topic_subject = 'public_income'")
    open_vote(database)
    for each in range(9):
        cast(database, each)
    assert verified(publish(database), tmp_path).holds
    assert (view(database).rule, view(database).doubted_subjects) == ("CN-2026.residents", ())


def test_article_12_an_owner_is_told_of_each_mandate_in_her_name(database: Database) -> None:
    an_owners_vote(database)
    for each in (0, 0, 1):
        mandate(database, each, TENANT)
    assert [each["giver"] for each in sent_of(database, MandateRecorded)] == [str(person(0)), str(person(1))]
