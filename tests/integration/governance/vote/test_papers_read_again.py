"""A paper that both clerks have misread: the objection is upheld, and the slips are read anew."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path
from typing import Any
from uuid import uuid4

import msgspec
import pytest
from qiaotou_verifier.bundle import read
from qiaotou_verifier.votes import Asked, State, VoteReport, verify_vote

from chassis.context import Context
from chassis.crypto.signing import SigningKey
from chassis.data.clock import set_offset
from chassis.data.engine import Database
from chassis.refusal import NotFound
from contracts.governance.commands import votes as asks
from contracts.governance.commands.paper import EnterSlip, HandInPaper, ResolveSlip
from contracts.governance.queries import GetBundle, GetBundlePart, ListSlips
from contracts.governance.views.paper import PaperChannel
from contracts.governance.views.votes import Audience, BallotMode
from contracts.vocabulary import RollKind
from services.governance.vote import paper_queries
from services.governance.vote.bundle import queries, timers
from tests.support.messages import rows
from tests.support.voting import NEIGHBOUR, ask, cast, count, open_vote, pass_time, step, view
from tests.unit.governance.a_vote import DAY, VOTE, drafting, entitlement
from tests.unit.governance.builders import somebody

WANG, LI, ZHAO = (somebody(name, "clerk", community="c01") for name in ("wang", "li", "zhao"))
CENTRE = somebody("centre", "dispatcher")
SCAN = "ab" * 32
KEY = SigningKey("ab" * 32, district="140303")
OWNERS = {"mode": BallotMode.OPEN, "roll_kind": RollKind.OWNERS, "rule": "CN-OWNERS.ordinary", "area": 100}


@pytest.fixture(autouse=True)
def own_time(database: Database) -> Iterator[None]:
    """Every test begins in the present, whatever the one before has lived through."""
    yield
    with database.engine.begin() as connection:
        set_offset(connection, timedelta(0), mode="test")


def enter(database: Database, slip: dict[str, Any], choice: str) -> dict[str, Any]:
    given = {**slip, "choice": (choice,), "scan_sha256": SCAN}
    step(database, EnterSlip, by=WANG, **given)
    return step(database, EnterSlip, by=LI, **given)


def publish(database: Database) -> str:
    """Publish the result, and return its digest as the notice board shows it."""
    timers.sign_all(database, KEY)
    assert step(database, asks.PublishResult)["state"] == "published"
    asking = Context(correlation_id="bundle")
    return queries.get_bundle(database, asking, GetBundle(vote_id=VOTE, audience=Audience.PUBLIC)).digest


def verified(database: Database, folder: Path, *earlier: str) -> VoteReport:
    asking = Context(correlation_id="bundle")
    query = GetBundlePart(vote_id=VOTE, audience=Audience.PUBLIC, number=0)
    path = folder / "bundle.json"
    path.write_bytes(queries.get_bundle_part(database, asking, query).content)
    return verify_vote(read(path), Asked(key=KEY.public, earlier=earlier))


def object_and_uphold(database: Database) -> None:
    objection_id = uuid4()
    step(database, asks.ObjectToVote, by=NEIGHBOUR, objection_id=objection_id, text="2号票看错了")
    answer = {"objection_id": objection_id, "upheld": True, "reason": "2号票确实录错"}
    assert step(database, asks.AnswerObjection, **answer)["upheld"] is True


@pytest.mark.parametrize("secret", [True, False])
def test_a_paper_that_both_clerks_misread_is_put_right_before_the_result_is_certified(
    database: Database, tmp_path: Path, *, secret: bool
) -> None:
    open_vote(database, **({} if secret else {**OWNERS, "days": 15}))
    for number in range(8):
        cast(database, number, "yes" if number < 4 else "no")
    slips = [{"number": 1}, {"number": 2}]
    if not secret:
        slips = [{"entitlement_id": entitlement(8)}, {"entitlement_id": entitlement(9)}]
    for number in (8, 9):
        step(
            database,
            HandInPaper,
            by=WANG,
            entitlement_id=entitlement(number),
            channel=PaperChannel.PAPER,
        )
    pass_time(database, 2 * DAY)
    assert enter(database, slips[0], "yes")["stage"] == "settled"
    # The slip says yes; both read no, and the vote stands five to five.
    assert enter(database, slips[1], "no")["stage"] == "settled"
    step(database, asks.BeginCount)
    assert step(database, asks.FinishCount)["state"] == "preliminary"
    wrong = publish(database)
    assert view(database).outcome.passed is False
    object_and_uphold(database)
    pass_time(database, 16 * DAY)
    assert step(database, asks.CertifyVote)["code"] == "objection_upheld"

    assert step(database, asks.RecountVote)["state"] == "counting"
    assert step(database, asks.FinishCount)["code"] == "slips_missing"
    assert paper_queries.list_slips(database, ZHAO, ListSlips(vote_id=VOTE)).items == ()
    assert step(database, asks.CertifyVote)["code"] == "illegal_transition"
    assert enter(database, slips[0], "yes")["stage"] == "settled"
    given = {**slips[1], "scan_sha256": SCAN}
    step(database, EnterSlip, by=WANG, choice=("no",), **given)
    assert step(database, EnterSlip, by=LI, choice=("yes",), **given)["stage"] == "disputed"
    assert step(database, ResolveSlip, by=ZHAO, choice=("yes",), **given)["stage"] == "settled"
    shown = paper_queries.list_slips(database, ZHAO, ListSlips(vote_id=VOTE)).items
    assert [each.misread for each in shown] == [False, True]
    assert step(database, asks.FinishCount)["state"] == "preliminary"
    right = publish(database)

    seen = view(database)
    assert (seen.totals.options, seen.outcome.passed) == ({"yes": 6, "no": 4, "abstain": 0}, True)
    (correction,) = seen.corrections
    assert (correction.decided_by, correction.reason) == ("committee", "2号票确实录错")
    assert correction.count.digest == wrong
    assert correction.count.totals.options == {"yes": 5, "no": 5, "abstain": 0}
    report = verified(database, tmp_path, wrong, right)
    assert report.holds, report.lines
    assert "yes 5 → 6, no 5 → 4" in str(report.lines)
    assert step(database, asks.CertifyVote)["code"] == "too_early"
    pass_time(database, 16 * DAY)
    assert step(database, asks.CertifyVote)["state"] == "certified"
    # What was entered at first stays on record.
    assert rows(database, "SELECT count(*) FROM paper_slip WHERE jsonb_array_length(earlier) = 1") == [(2,)]


def test_ballots_that_are_changed_and_signed_again_without_a_decision_are_found(
    database: Database, tmp_path: Path
) -> None:
    open_vote(database)
    for number in range(9):
        cast(database, number, "yes" if number < 6 else "no")
    count(database)
    publish(database)
    assert verified(database, tmp_path).holds
    with database.engine.begin() as connection:
        connection.exec_driver_sql("UPDATE ballot SET choice = '{no}'")
    # The recount is the committee's, but nobody has decided on other ballots.
    assert step(database, asks.RecountVote)["state"] == "preliminary"
    publish(database)
    report = verified(database, tmp_path)
    assert {line.check for line in report.lines if line.state is State.FAILS} == {"corrections"}
    assert [each.decided_by for each in view(database).corrections] == [None]


def test_the_bundle_of_a_replaced_count_is_not_shown_with_the_new_result(database: Database) -> None:
    open_vote(database)
    for number in range(9):
        cast(database, number)
    count(database)
    publish(database)
    step(database, asks.RecountVote)
    step(database, asks.PublishResult)
    asking, asked = Context(correlation_id="bundle"), GetBundle(vote_id=VOTE, audience=Audience.PUBLIC)
    with pytest.raises(NotFound):
        queries.get_bundle(database, asking, asked)
    timers.sign_all(database, KEY)
    assert queries.get_bundle(database, asking, asked).vote_id == VOTE


def test_papers_counted_by_the_first_release_are_not_recounted_but_the_vote_is_held_again(
    database: Database,
) -> None:
    open_vote(database)
    for number in range(8):
        cast(database, number)
    step(database, HandInPaper, by=WANG, entitlement_id=entitlement(8), channel=PaperChannel.PAPER)
    pass_time(database, 2 * DAY)
    enter(database, {"number": 1}, "no")
    step(database, asks.BeginCount)
    step(database, asks.FinishCount)
    publish(database)
    with database.engine.begin() as connection:
        connection.exec_driver_sql("UPDATE ballot SET on_paper = NULL")
    object_and_uphold(database)
    pass_time(database, 16 * DAY)
    assert step(database, asks.RecountVote)["code"] == "papers_not_marked"
    # A result that is known to be wrong is not certified either.
    assert step(database, asks.CertifyVote)["code"] == "objection_upheld"
    assert step(database, asks.VoidVote, by=CENTRE, reason="纸质选票录错")["state"] == "voided"
    again = msgspec.structs.replace(drafting(), vote_id=uuid4(), command_id=uuid4(), repeats=VOTE)
    assert ask(database, again)[0]["state"] == "draft"
