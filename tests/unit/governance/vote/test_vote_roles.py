"""Who may take a step of a vote is what its table says, and nothing else."""

from collections.abc import Callable
from datetime import datetime, timedelta
from typing import Any

import msgspec
import pytest

from chassis.lifecycle import Trigger
from chassis.principal import Principal
from contracts.governance.commands import votes as asks
from contracts.governance.commands.committee_elections import CallElection
from contracts.governance.commands.elections import (
    GiveMandate,
    NameCandidates,
    RevokeMandate,
    WithdrawCandidate,
)
from contracts.governance.views.rules import Outcome, Subject
from contracts.governance.views.votes import About
from services.governance.election import rounds
from services.governance.election.election import Election
from services.governance.election.mandates import give_mandate, revoke_mandate
from services.governance.election.naming import name_candidates, withdraw_candidate
from services.governance.roll.repository import Entries, Rolls
from services.governance.rule.rules import get_rule
from services.governance.topic.wording import SubjectMatch
from services.governance.vote import counting, election_guards, guards, results
from services.governance.vote import drafting as drafts
from services.governance.vote.ballot import Ballot
from services.governance.vote.casting import Mandate
from services.governance.vote.drafting import RelatedVotes
from services.governance.vote.handlers import store_roll_chunk
from services.governance.vote.lifecycle import TABLE, VOTE, State, Step
from services.governance.vote.preparation import (
    bind_rule,
    correct_notice,
    freeze_roll,
    give_notice,
    record_study,
    request_roll,
)
from services.governance.vote.repository import Votes
from services.governance.vote.results import Objection
from services.governance.vote.stepping import take_timed_step
from services.governance.vote.vote import ObjectionStatus, Vote
from tests.support.electing import a_candidate
from tests.support.memory import MemoryService
from tests.support.roles import check_roles_count
from tests.unit.governance.a_vote import (
    AS_OF,
    COMMITTEE,
    DAY,
    TEXT,
    a_roll,
    a_vote,
    answers,
    drafting,
    elector,
    entries,
)
from tests.unit.governance.builders import NOW, an_id, somebody

CENTRE = somebody("dispatcher", "dispatcher", community="c01")
IT: dict[str, Any] = {"command_id": an_id("step"), "vote_id": an_id("vote")}
OBJECTION = Objection(
    id=an_id("objection"),
    vote_id=an_id("vote"),
    about=About.ROLL,
    text="漏登",
    raised_at=NOW,
    raised_by=an_id("resident"),
)
OBJECTING = asks.ObjectToVote(**IT, objection_id=OBJECTION.id, text="漏登一人")
ANSWER: dict[str, Any] = {**IT, "objection_id": OBJECTION.id, "reason": "已核对"}
TIMES: dict[str, Any] = {"opens_at": NOW + 11 * DAY, "closes_at": NOW + 12 * DAY}
NOTICE = asks.GiveNotice(**IT, **TIMES)
MANDATE = GiveMandate(
    **IT, giver=an_id("one"), holder=an_id("two"), giver_name="张三", holder_name="李四", sha256="a" * 64
)
GIVEN = Mandate(giver=an_id("one"), holder=an_id("two"), giver_name="张三", holder_name="李四", sha256="")
BALLOTS = [Ballot(id=an_id(f"ballot {number}"), choice=("yes",), nonce="") for number in range(9)]


def answered(vote: Vote, who: Principal, now: datetime) -> None:
    service = MemoryService("governance", events=(), commands=(), methods={Entries: {"list_all": all_of}})
    service.tables[Votes][vote.id] = vote
    service.tables[Rolls][vote.roll_id] = a_roll(chunks=None, received=0)
    (answer,) = answers(entries(4))
    with service.writing(now=now, principal=who) as uow:
        store_roll_chunk(answer, uow)
        assert uow.store(Votes).get(vote.id) != vote


def all_of(store: Any, _: Any) -> list[Any]:
    return [each.entry for each in store._staged]


def begin_round(target: State, who: Principal) -> None:
    election = Election(id=an_id("election"), community="c01", formed_at=NOW, chosen_at=NOW)
    if target is State.RULE_BOUND:
        call = CallElection(
            command_id=an_id("step"),
            election_id=election.id,
            title="换届",
            deputies=1,
            members=3,
            form="adults",
            day=AS_OF,
        )
        step = rounds.begin_first_round(election, call, who, now=NOW)
    else:
        step = rounds.begin_next_round(
            election, [a_vote(State.FAILED_QUORUM, subject=Subject.ELECTION)], who, now=NOW
        )
    assert step.vote.state is target


def timed(vote: Vote, _: Principal, now: datetime) -> None:
    assert take_timed_step(vote, quorum_met=vote.extended_until is None, now=now + DAY) is not None


Move = Callable[[Vote, Principal, datetime], object]
MOVES: dict[Step, Move] = {
    Step.DRAFT: lambda _, who, now: drafts.draft(
        drafting(), who, community="c01", before=RelatedVotes(), now=now
    ),
    Step.EDIT: lambda vote, who, now: drafts.edit(
        vote,
        msgspec.convert({**msgspec.to_builtins(drafting()), "title": "建设托儿所"}, asks.EditDraft),
        who,
        before=RelatedVotes(),
        now=now,
    ),
    Step.TAKE_BACK: lambda vote, who, now: drafts.take_back(vote, who, now=now),
    Step.RECORD_STUDY: lambda vote, who, now: record_study(
        vote, asks.RecordStudy(**IT, studied_on=AS_OF, text=TEXT), who, now=now
    ),
    Step.BIND_RULE: lambda vote, who, now: bind_rule(
        vote, get_rule("CN-2026.residents"), who, in_force=True, about=SubjectMatch(), heard=False, now=now
    ),
    Step.REQUEST_ROLL: lambda vote, who, now: request_roll(
        vote, a_roll(fault="root"), asks.RequestRoll(**IT, as_of=AS_OF), who, now=now
    ),
    Step.ROLL_ANSWERED: answered,
    Step.OBJECT: lambda vote, who, now: results.object_to(
        vote, a_roll(), OBJECTING, who, elector=False, now=now
    ),
    Step.ANSWER_OBJECTION: lambda vote, who, now: results.answer_objection(
        vote, OBJECTION, asks.AnswerObjection(**ANSWER, upheld=vote.void_reason is not None), who, now=now
    ),
    Step.FREEZE_ROLL: lambda vote, who, now: freeze_roll(
        vote, a_roll(), who, difference=None, objections=ObjectionStatus(), now=now
    ),
    Step.NAME_CANDIDATES: lambda vote, who, now: name_candidates(
        vote, NameCandidates(**IT), who, electors=(), holders=(), election=None, now=now
    ),
    Step.GIVE_MANDATE: lambda vote, who, now: give_mandate(
        vote, MANDATE, who, existing=(), electors=(), late_givers=[MANDATE.giver], now=now
    ),
    Step.REVOKE_MANDATE: lambda vote, who, now: revoke_mandate(
        vote, RevokeMandate(**IT, giver=GIVEN.giver), who, existing=[GIVEN], used=False, now=now
    ),
    Step.WITHDRAW_CANDIDATE: lambda vote, who, now: withdraw_candidate(
        vote, WithdrawCandidate(**IT, candidate="c0"), who, now=now
    ),
    Step.GIVE_NOTICE: lambda vote, who, now: give_notice(vote, a_roll(), NOTICE, who, now=now),
    Step.CORRECT_NOTICE: lambda vote, who, now: correct_notice(
        vote,
        a_roll(),
        asks.CorrectNotice(**IT, **TIMES, reason="时间有误"),
        who,
        about=SubjectMatch(),
        heard=False,
        now=now,
    ),
    Step.OPEN: timed,
    Step.END_ONLINE: timed,
    Step.EXTEND: timed,
    Step.CLOSE: timed,
    Step.BEGIN_COUNT: lambda vote, who, now: counting.begin_count(vote, who, now=now),
    Step.FINISH_COUNT: lambda vote, who, now: counting.finish_count(
        vote, a_roll(), who, BALLOTS[: 9 if vote.outcome else 0], quarantined=0, now=now
    ),
    Step.PUBLISH_RESULT: lambda vote, who, now: results.publish_result(vote, who, now=now),
    Step.RECOUNT: lambda vote, who, now: counting.recount(
        vote, a_roll(), who, BALLOTS, papers=vote.readings - 1, now=now
    ),
    Step.CERTIFY: lambda vote, who, now: results.certify(
        vote,
        asks.CertifyVote(**IT),
        who,
        objections=ObjectionStatus(),
        to_roll=ObjectionStatus(),
        now=now,
    ),
    Step.ADD_WORK: lambda vote, who, now: results.add_work(vote, who, now=now),
    Step.VOID: lambda vote, who, now: results.void(
        vote, asks.VoidVote(**IT, reason="程序有误"), who, now=now
    ),
}
OPENED = (
    State.OPEN,
    State.EXTENDED,
    State.CLOSED,
    State.COUNTING,
    State.PRELIMINARY,
    State.PUBLISHED,
)
PASSED = Outcome(valid=True, passed=True, decided_by="", inequalities=())
BY_CONDITION: dict[Any, dict[str, Any]] = {
    guards.is_online_end_due: {"online_until": NOW},
    guards.has_second_chance: {"destroyed": (an_id("entitlement"),), "polls_open_at": NOW + DAY},
}


def before(row: Any) -> Vote:
    """The vote to which this row applies, and no other row of the same step."""
    changes = dict(BY_CONDITION.get(row.when, {}))
    if row.target in (State.PRELIMINARY, State.CERTIFIED):
        changes["outcome"] = PASSED
    if row.target is State.EXTENDED:
        changes["extended_until"] = NOW + 2 * DAY
    if row.step is Step.ANSWER_OBJECTION and row.target is not row.source:
        changes["void_reason"] = "an objection is upheld"
    if row.step is Step.TAKE_BACK and row.target is State.STUDIED:
        changes["studied_on"] = AS_OF
    if row.step is Step.RECOUNT and row.target is State.COUNTING:
        changes["readings"] = 2
    if row.step is Step.WITHDRAW_CANDIDATE:
        changes |= {"subject": Subject.ELECTION, "candidates": (a_candidate(0),)}
    if row.when is election_guards.is_round:
        changes["election_id"] = an_id("election")
    if row.step is Step.NAME_CANDIDATES:
        changes["subject"] = Subject.ELECTION
    if row.target is State.OPEN:
        changes["closes_at"] = NOW + timedelta(days=9)
    return a_vote(row.source or State.DRAFT, **changes)


@pytest.mark.parametrize("row", TABLE, ids=lambda row: f"{row.source}-{row.step}-{row.target}")
def test_the_table_says_who_takes_a_step(row: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    stopping = (row.step is Step.VOID and row.source in OPENED) or row.when is election_guards.is_round
    usual = elector(0) if row.step is Step.OBJECT else CENTRE if stopping else COMMITTEE

    def attempt(principal: Principal) -> None:
        if row.when is election_guards.is_outdated:
            results.void_if_outdated(before(row), a_vote(State.VOIDED), now=NOW)
        elif (row.kind, row.step) == (Trigger.FACT, Step.VOID):
            results.void_for_lost_ballots(before(row), now=NOW)
        elif row.step is Step.BEGIN_ROUND:
            begin_round(row.target, principal)
        else:
            MOVES[row.step](before(row), principal, NOW)

    check_roles_count(monkeypatch, VOTE, row, attempt, usual)
