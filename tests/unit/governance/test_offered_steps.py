"""Walks the states and times of votes, hearings and assemblies, and takes every step that is offered."""

from collections.abc import Callable, Iterable
from datetime import datetime, timedelta
from functools import partial
from itertools import product
from typing import Any

import pytest
from msgspec.structs import replace

from chassis.refusal import Refusal
from contracts.governance.commands.assemblies import MoveAssembly, PlainAssemblyStep
from contracts.governance.commands.hearings import PlainStep
from contracts.governance.views.actions import DecisionAction
from contracts.governance.views.assemblies import AssemblyState, Entitled
from contracts.governance.views.hearings import HearingState
from contracts.governance.views.rules import Electorate, Subject
from contracts.governance.views.topics import TopicState
from contracts.vocabulary import Role
from services.governance.assembly import actions as assembly_actions
from services.governance.assembly import deciding
from services.governance.assembly.lifecycle import Step as AssemblyStep
from services.governance.assembly.repository import Assemblies
from services.governance.hearing import actions as hearing_actions
from services.governance.hearing.lifecycle import Step as HearingStep
from services.governance.hearing.repository import Hearings, Registrations
from services.governance.topic.repository import Topics
from services.governance.vote import actions as vote_actions
from services.governance.vote.lifecycle import State, Step
from services.governance.vote.vote import Presiding
from tests.support.electing import a_candidate
from tests.unit.governance import a_vote as votes
from tests.unit.governance import hearings
from tests.unit.governance.assembly import test_assemblies as assemblies
from tests.unit.governance.assembly import test_assembly_roles as assembly_roles
from tests.unit.governance.builders import NOW, an_id, somebody
from tests.unit.governance.hearing import test_hearing_roles as hearing_roles
from tests.unit.governance.in_memory import governance
from tests.unit.governance.neighbours import A_RESIDENT, COMMITTEE, RESIDENT, a_topic
from tests.unit.governance.vote import test_vote_roles as vote_roles

DAY = timedelta(days=1)
TIMES = [NOW + days * DAY for days in (0, 5, 9, 11, 12, 16, 27)]
# The examples of commands do not suit every object. These refusals are of their fields, or of the person.
OF_THE_INPUT = {"invalid", "not_found", "rule_unfit", "text_too_short"}
# A notice is given now; its `not_before` is the earliest time that it can announce.
NOTICES = {"give_notice", "correct_notice", "notice", "reconvene"}


def list_ready(actions: Iterable[DecisionAction]) -> list[str]:
    return [each.step for each in actions if not (each.lacks or each.not_before or each.step in NOTICES)]


def find_refusal(take: Callable[[], object]) -> str | None:
    try:
        take()
    except Refusal as refusal:
        return None if refusal.code in OF_THE_INPUT else refusal.code
    return None


CHAIR = somebody("chair", "resident", community="c01")
ELECTION: dict[str, Any] = {"subject": Subject.ELECTION, "candidates": (a_candidate(0),)}
ROUND = ELECTION | {
    "election_id": an_id("election"),
    "presiding": (Presiding(an_id("chair"), NOW - 30 * DAY),),
    "polls_open_at": NOW + 10 * DAY,
}


@pytest.mark.parametrize("kind", [{}, ELECTION, ROUND], ids=["question", "election", "round"])
def test_no_step_that_a_vote_offers_is_refused(kind: dict[str, Any]) -> None:
    context = vote_actions.VoteContext(roll=votes.a_roll())
    leader, taken = CHAIR if kind is ROUND else votes.COMMITTEE, set()
    for state, now in product(State, TIMES):
        vote = votes.a_vote(state, published_at=NOW if state is State.PUBLISHED else None, **kind)
        offered = [
            (votes.elector(0), each) for each in vote_actions.list_open_steps(vote, context.roll, now=now)
        ]
        for who in (leader, vote_roles.CENTRE):
            offered += [
                (who, each) for each in list_ready(vote_actions.list_actions(vote, context, who, now=now))
            ]
        for who, step in offered:
            if step != vote_actions.ANNOUNCE_RESULT:
                take = partial(vote_roles.MOVES[Step(step)], vote, who, now)
                assert find_refusal(take) is None, (state, now - NOW, step)
                taken.add(step)
    assert taken >= {"object", "revoke_mandate", "freeze_roll", "certify", "void"}


def test_no_step_that_a_hearing_offers_is_refused() -> None:
    people, taken = [hearing_roles.PERSON], set()
    for state, now in product(HearingState, TIMES):
        hearing = hearings.a_hearing(state, opinions=(hearing_roles.OPINION,))
        actions = hearing_actions.list_actions(
            hearing, hearing_actions.HearingContext(people), COMMITTEE, now=now
        )
        for step in (*list_ready(actions), *hearing_actions.list_open_steps(hearing, now=now)):
            command = hearing_roles.COMMANDS.get(HearingStep(step)) or hearings.moving(
                PlainStep(step), "事出有因"
            )
            service = governance(
                {Hearings: [hearing], Registrations: people, Topics: [a_topic(TopicState.ADMITTED)]}
            )
            take = partial(service.carry_out, command, COMMITTEE, now=now)
            assert find_refusal(take) is None, (state, now - NOW, step)
            taken.add(step)
    assert taken >= {"register", "withdraw", "check_in", "open", "close", "archive"}


def take_in_assembly(assembly: Any, step: str, who: Any, now: datetime) -> None:
    command = assembly_roles.COMMANDS.get(AssemblyStep(step)) or MoveAssembly(
        **assemblies.IT, step=PlainAssemblyStep(step), reason="另行安排"
    )
    governance({Assemblies: [assembly]}).carry_out(command, who, now=now)


def test_no_step_that_an_assembly_offers_is_refused() -> None:
    published = assemblies.published()
    objected = deciding.object_to(published, assemblies.objection(), by=A_RESIDENT, now=assemblies.HELD_AT)
    upheld = replace(objected, objections=(replace(objected.objections[0], answer="属实", upheld=True),))
    registered, taken = Entitled(electorate=Electorate.ADULTS, registered=published.counts), set()
    for each, state, now in product(
        (assemblies.an_open_one(), published, objected, upheld), AssemblyState, TIMES
    ):
        assembly = replace(each, state=state, entitled=registered)
        actions = assembly_actions.list_actions(assembly, Role.COMMITTEE, now=now)
        offered = [(COMMITTEE, step) for step in list_ready(actions)]
        offered += [(RESIDENT, step) for step in assembly_actions.list_open_steps(assembly, now=now)]
        for who, step in offered:
            take = partial(take_in_assembly, assembly, step, who, now)
            assert find_refusal(take) is None, (state, now - NOW, step)
            taken.add(step)
    assert taken == set(AssemblyStep) - {"convene", "reconvene", "appraise"}
