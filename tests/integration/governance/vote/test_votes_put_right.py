"""A committee mistypes and changes its mind before a vote opens: each step is taken back or corrected."""

from collections.abc import Iterator
from datetime import date, timedelta
from uuid import uuid4, uuid5

import msgspec
import pytest

from chassis.data.clock import set_offset
from chassis.data.engine import Database
from contracts.governance.commands import votes as asks
from contracts.governance.views.votes import BallotMode
from contracts.vocabulary import RollKind
from services.governance.vote import timers
from tests.support.voting import (
    NEIGHBOUR,
    RESIDENTS,
    ask,
    cast,
    count,
    freeze,
    hear_roll,
    notice,
    now,
    pass_time,
    step,
    view,
)
from tests.unit.governance.a_vote import DAY, ROLL, VOTE, drafting, entries
from tests.unit.governance.builders import DISPATCHER

TODAY = date(2026, 3, 1)


@pytest.fixture(autouse=True)
def own_time(database: Database) -> Iterator[None]:
    """Every test begins in the present, whatever the one before has lived through."""
    yield
    with database.engine.begin() as connection:
        set_offset(connection, timedelta(0), mode="test")


def edited(**changes: object) -> asks.EditDraft:
    said = msgspec.to_builtins(drafting())
    del said["command_id"]
    return msgspec.convert({**said, "command_id": str(uuid4()), **changes}, asks.EditDraft)


def test_a_draft_is_edited_and_its_conditions_hold_as_for_a_new_one(database: Database) -> None:
    ask(database, drafting(title="增设晾衣加"))
    assert ask(database, edited(title="增设晾衣架", roll_kind="households"))[0]["version"] == 2
    assert (view(database).title, view(database).roll_kind) == ("增设晾衣架", RollKind.HOUSEHOLDS)
    assert ask(database, edited(roll_kind="owners"))[0]["code"] == "rule_unfit"
    assert ask(database, edited(place="c02"))[0]["code"] == "unknown_place"
    step(database, asks.BindRule, rule=RESIDENTS)
    assert ask(database, edited(title="另一件事"))[0]["code"] == "illegal_transition"


def test_until_the_notice_every_step_is_taken_back_and_done_otherwise(database: Database) -> None:
    ask(database, drafting(important=True, mode=BallotMode.OPEN, roll_kind=RollKind.OWNERS))
    step(database, asks.RecordStudy, studied_on=TODAY, text="同意。")
    assert step(database, asks.BindRule, rule="CN-OWNERS.ordinary")["state"] == "rule_bound"
    assert step(database, asks.TakeBack)["state"] == "studied"
    assert view(database).rule is None
    assert step(database, asks.BindRule, rule="CN-OWNERS.major")["state"] == "rule_bound"
    step(database, asks.RequestRoll, as_of=TODAY, confirmed=True)
    assert step(database, asks.TakeBack)["state"] == "rule_bound"
    # What registry says of the roll that nobody wants any more is late.
    hear_roll(database, entries(12, area=100))
    assert view(database).state == "rule_bound"
    for _ in range(2):
        state = step(database, asks.TakeBack)["state"]
    assert (state, view(database).studied_on) == ("draft", None)
    assert step(database, asks.TakeBack)["code"] == "illegal_transition"


def test_a_frozen_roll_is_opened_again_and_frozen_again(database: Database) -> None:
    freeze(database)
    assert view(database).roll.frozen_at is not None
    assert step(database, asks.TakeBack)["state"] == "roll_published"
    assert view(database).roll.frozen_at is None
    assert step(database, asks.FreezeRoll)["state"] == "roll_frozen"
    assert view(database).roll.roll_id == ROLL


def test_after_the_notice_dates_and_words_change_by_a_published_correction_that_starts_it_anew(
    database: Database,
) -> None:
    freeze(database)
    assert notice(database)["state"] == "noticed"
    assert step(database, asks.TakeBack)["code"] == "illegal_transition"
    before = view(database)
    pass_time(database, 9 * DAY)
    soon = {"opens_at": now(database) + 2 * DAY, "closes_at": now(database) + 4 * DAY}
    assert step(database, asks.CorrectNotice, **soon, reason="日期有误")["code"] == "too_early"
    later = {"opens_at": now(database) + 11 * DAY, "closes_at": now(database) + 13 * DAY}
    corrected = step(database, asks.CorrectNotice, **later, reason="日期有误", title="增设晾衣杆")
    assert corrected["state"] == "noticed"
    seen = view(database)
    assert (seen.title, seen.text, seen.opens_at) == ("增设晾衣杆", before.text, later["opens_at"])
    (correction,) = seen.corrections
    assert (correction.decided_by, correction.reason) == ("committee", "日期有误")
    assert (correction.notice.title, correction.notice.opens_at) == (before.title, before.opens_at)
    pass_time(database, 3 * DAY)
    timers.run_all(database)
    assert view(database).state == "noticed"
    pass_time(database, 9 * DAY)
    timers.run_all(database)
    assert view(database).state == "open"
    assert step(database, asks.CorrectNotice, **later, reason="太晚")["code"] == "illegal_transition"


def test_who_has_seen_an_older_version_changes_nothing(database: Database) -> None:
    freeze(database)
    version = view(database).version
    opens_at = now(database) + 11 * DAY
    times = {"opens_at": opens_at, "closes_at": opens_at + DAY}
    refused = step(database, asks.GiveNotice, **times, expected_version=1)
    assert (refused["code"], refused["fields"]) == ("stale_version", {"expected": 1, "actual": version})
    assert step(database, asks.GiveNotice, **times, expected_version=version)["state"] == "noticed"
    assert (
        ask(database, asks.VoidVote(command_id=uuid4(), vote_id=VOTE, reason="重来", expected_version=2))[0][
            "code"
        ]
        == "stale_version"
    )


def test_what_looks_mistyped_is_asked_about(database: Database) -> None:
    ask(database, drafting())
    step(database, asks.BindRule, rule=RESIDENTS)
    today = now(database).date()
    refused = step(database, asks.RequestRoll, as_of=today - 365 * DAY)
    assert (refused["code"], refused["fields"]) == ("please_confirm", {"field": "as_of"})
    assert step(database, asks.RequestRoll, as_of=TODAY, confirmed=True)["state"] == "roll_requested"
    hear_roll(database, entries(12))
    step(database, asks.FreezeRoll)
    opens_at = now(database) + 11 * DAY
    for closes_at, extended_until, field in (
        (opens_at + timedelta(seconds=1), None, "closes_at"),
        (opens_at + 46 * 365 * DAY, None, "closes_at"),
        (opens_at + DAY, opens_at + 365 * DAY, "extended_until"),
    ):
        times = {"opens_at": opens_at, "closes_at": closes_at, "extended_until": extended_until}
        refused = step(database, asks.GiveNotice, **times)
        assert (refused["code"], refused["fields"]) == ("please_confirm", {"field": field})
    assert step(database, asks.GiveNotice, **times, confirmed=True)["state"] == "noticed"


@pytest.mark.parametrize("text", ["是否同意兴办一所幼儿园?", "是否同意调整停车收费标准?"])
def test_leaving_out_the_topic_leads_round_no_hearing(database: Database, text: str) -> None:
    ask(database, drafting(text=text))
    refused = step(database, asks.BindRule, rule=RESIDENTS)
    assert refused["code"] == "hearing_required"
    # Who says that it is about something else says so in public.
    assert ask(database, edited(text=text, topic_subject="nothing"))[0]["code"] == "unknown_subject"
    ask(database, edited(text=text, topic_subject="culture"))
    assert step(database, asks.BindRule, rule=RESIDENTS)["state"] == "rule_bound"
    assert view(database).topic_subject == "culture"


def test_raising_the_repair_fund_takes_three_quarters(database: Database) -> None:
    text = "是否同意筹集建筑物及其附属设施的维修资金?"
    owners = {"roll_kind": RollKind.OWNERS, "mode": BallotMode.OPEN, "text": text}
    ask(database, drafting(**owners))
    refused = step(database, asks.BindRule, rule="CN-OWNERS.ordinary")
    assert (refused["code"], refused["fields"]["subject"]) == ("rule_unfit", "repair_fund")
    assert step(database, asks.BindRule, rule="CN-OWNERS.major")["state"] == "rule_bound"


def objection(database: Database, *, upheld: bool) -> str:
    objection_id = uuid4()
    made = step(database, asks.ObjectToVote, by=NEIGHBOUR, objection_id=objection_id, text="漏了302室")
    assert made["about"] == "roll"
    answer = {"objection_id": objection_id, "upheld": upheld, "reason": "已核对"}
    assert step(database, asks.AnswerObjection, **answer)["upheld"] is upheld
    return view(database).state


def test_a_roll_that_was_frozen_at_once_is_objected_to_and_made_anew(database: Database) -> None:
    freeze(database)
    notice(database)
    assert view(database).roll_objections_until is not None
    assert objection(database, upheld=False) == "noticed"
    assert objection(database, upheld=True) == "roll_published"
    assert (view(database).opens_at, view(database).roll.frozen_at) == (None, None)
    assert step(database, asks.FreezeRoll)["code"] == "objection_upheld"
    step(database, asks.RequestRoll, as_of=TODAY, confirmed=True)
    hear_roll(database, entries(13), roll_id=uuid5(VOTE, "roll 2"))
    assert step(database, asks.FreezeRoll)["state"] == "roll_frozen"
    assert notice(database)["state"] == "noticed"
    pass_time(database, 6 * DAY)
    late = {"objection_id": uuid4(), "text": "漏了303室"}
    assert step(database, asks.ObjectToVote, by=NEIGHBOUR, **late)["code"] == "too_late"


def test_an_objection_to_the_roll_that_is_upheld_too_late_stops_the_result(database: Database) -> None:
    freeze(database)
    notice(database)
    given = {"objection_id": uuid4(), "text": "漏了302室"}
    step(database, asks.ObjectToVote, by=NEIGHBOUR, **given)
    pass_time(database, 11 * DAY)
    timers.run_all(database)
    for number in range(9):
        cast(database, number)
    count(database)
    step(database, asks.PublishResult)
    pass_time(database, 16 * DAY)
    assert step(database, asks.CertifyVote)["code"] == "objections_open"
    answer = {"objection_id": given["objection_id"], "upheld": True, "reason": "确有遗漏"}
    step(database, asks.AnswerObjection, **answer)
    assert step(database, asks.CertifyVote)["code"] == "objection_upheld"
    # The guidance centre declares it void, and it can be repeated.
    assert step(database, asks.VoidVote, by=DISPATCHER, reason="名册有误")["state"] == "voided"
