"""One function a message, until a vote opens: load, decide, save. No SQL, no broker call."""

from collections.abc import Callable
from typing import Any
from uuid import UUID

import msgspec

from chassis.data.unit_of_work import UnitOfWork
from chassis.lifecycle import Trigger
from chassis.local_time import local_day
from chassis.processing.commands import CommandRoute, command
from chassis.processing.events import EventRoute, on
from contracts.governance.commands import votes as asks
from contracts.governance.events import VoteNoticeVoided
from contracts.governance.views.votes import About, ObjectionReceipt, VoteReceipt
from contracts.registry.events import RollAnswered
from contracts.rpc import Command
from services.governance.authority import account_of
from services.governance.reference.reorganisations import has_ended, refuse_if_ended
from services.governance.reference.repository import Grids
from services.governance.roll.repository import Entered, Entries, Rolls
from services.governance.roll.roll import difference, is_expected, receive, request
from services.governance.rule.rules import rule_of, rules_in_force
from services.governance.topic.repository import Topics
from services.governance.topic.topic import Topic, decidable, of_community
from services.governance.vote import drafting, reads, results
from services.governance.vote import vote as decisions
from services.governance.vote.errors import ObjectionExists, UnknownObjection, VoteExists
from services.governance.vote.lifecycle import By, State, Step, transition
from services.governance.vote.persistence import keep, known, roll_if_any, tell_voters, wanted
from services.governance.vote.repository import Correction, Corrections, ObjectionStore, Votes, notice_of
from services.governance.vote.vote import Moved, Vote, facts_of, moved
from services.refusals import UnknownPlace
from services.wording import fit_text


def draft_vote(command: asks.DraftVote, uow: UnitOfWork) -> VoteReceipt:
    """草拟.

    Raises: VoteExists, UnknownPlace, UnknownVote, UnknownTopic, and as `vote.draft`.
    """
    if uow.store(Votes).get(command.vote_id) is not None:
        raise VoteExists
    community = _community_of(command.place, uow)
    refuse_if_ended(community, uow)
    before = _before(command, community, uow)
    return keep(drafting.draft(command, uow.principal, community=community, before=before, now=uow.now), uow)


def edit_draft(command: asks.EditDraft, uow: UnitOfWork) -> VoteReceipt:
    """修改草案. Raises: UnknownVote, StaleVersion, UnknownPlace, and as `drafting.edit`."""
    vote = wanted(command, uow)
    if _community_of(command.place, uow) != vote.community:
        raise UnknownPlace(place=command.place)
    before = _before(command, vote.community, uow, run_off_of=vote.run_off_of)
    return keep(drafting.edit(vote, command, uow.principal, before=before, now=uow.now), uow)


def _before(
    command: asks.VoteContent, community: str, uow: UnitOfWork, *, run_off_of: UUID | None = None
) -> drafting.Before:
    """Return what a draft refers to; it is itself the run-off of the election `run_off_of`.

    Raises: UnknownVote, UnknownTopic.
    """
    if command.topic_id is not None:
        of_community(uow.store(Topics).get(command.topic_id), community)
    election = None if command.run_off_of is None else known(command.run_off_of, uow)
    return drafting.Before(
        repeats=None if command.repeats is None else known(command.repeats, uow),
        election=election,
        run_off_exists=election is not None
        and election.id != run_off_of
        and uow.store(Votes).has_run_off(election.id),
    )


def take_back(command: asks.TakeBack, uow: UnitOfWork) -> VoteReceipt:
    """退回上一步. People who move may be on the next roll, so a frozen one is open again."""
    vote = wanted(command, uow)
    step = drafting.take_back(vote, uow.principal, now=uow.now)
    _unfreeze(vote, uow)
    return keep(step, uow)


def _unfreeze(vote: Vote, uow: UnitOfWork) -> None:
    roll = roll_if_any(vote, uow)
    if roll is not None and roll.frozen_at is not None:
        uow.store(Rolls).put(roll.id, msgspec.structs.replace(roll, frozen_at=None))


def record_study(command: asks.RecordStudy, uow: UnitOfWork) -> VoteReceipt:
    """党组织研究."""
    vote = wanted(command, uow)
    return keep(decisions.record_study(vote, command, uow.principal, now=uow.now), uow)


def bind_rule(command: asks.BindRule, uow: UnitOfWork) -> VoteReceipt:
    """确定规则. Raises: UnknownRule, HearingRequired where the topic's hearing has not been held."""
    vote, rule = wanted(command, uow), rule_of(command.rule)
    topic = _topic_of(vote, uow)
    if topic is not None:
        decidable(topic, topic.community)
    step = decisions.bind_rule(
        vote,
        rule,
        uow.principal,
        in_force=rule in rules_in_force(local_day(uow.now)),
        about=drafting.about(vote, topic),
        heard=topic is not None and topic.hearing_id is not None,
        now=uow.now,
    )
    return keep(step, uow)


def _topic_of(vote: Vote, uow: UnitOfWork) -> Topic | None:
    return None if vote.topic_id is None else uow.store(Topics).get(vote.topic_id)


def request_roll(command: asks.RequestRoll, uow: UnitOfWork) -> VoteReceipt:
    """编制名册: an event asks registry for the roll. Raises: UnknownPlace where nobody lives any more."""
    vote = wanted(command, uow)
    step, roll = decisions.request_roll(vote, roll_if_any(vote, uow), command, uow.principal, now=uow.now)
    grid = uow.store(Grids).get(vote.place)
    if has_ended(vote.place, uow) if grid is None else not grid.exists(uow.now):
        raise UnknownPlace(place=vote.place)
    uow.store(Rolls).put(roll.id, roll)
    uow.outbox.event(request(roll), subject=str(roll.id), sequence=1, ordering_key=str(roll.id))
    return keep(step, uow)


def roll_answered(fact: RollAnswered, uow: UnitOfWork) -> None:
    """名册编成: registry sends the roll in chunks; after the last one it is checked and published."""
    roll = uow.store(Rolls).get(fact.roll_id)
    if roll is None or not is_expected(roll, fact):
        return
    entries = uow.store(Entries)
    for entry in fact.entries:
        entries.append(Entered(roll.id, entry))
    last = fact.chunk == fact.chunks
    roll = receive(roll, fact, entries.all_of(roll.id) if last else (), now=uow.now)
    uow.store(Rolls).put(roll.id, roll)
    vote = uow.store(Votes).get(roll.vote_id)
    # Another roll may have been requested meanwhile.
    if vote is None or vote.roll_id != roll.id:
        return
    facts = facts_of(vote, by=By.REGISTRY, now=uow.now, roll=roll)
    row = transition(vote.state, Step.ROLL_ANSWERED, facts, kind=Trigger.FACT)
    if row is not None:
        keep(moved(vote, row), uow, by=By.REGISTRY)


def freeze_roll(command: asks.FreezeRoll, uow: UnitOfWork) -> VoteReceipt:
    """锁定名册: the stored entries are checked once more."""
    vote = wanted(command, uow)
    roll = roll_if_any(vote, uow)
    whole = None if roll is None else difference(roll, uow.store(Entries).all_of(roll.id))
    step, frozen = decisions.freeze_roll(
        vote,
        roll,
        uow.principal,
        difference=whole,
        objections=uow.store(ObjectionStore).objected(vote.id, About.ROLL),
        now=uow.now,
    )
    uow.store(Rolls).put(frozen.id, frozen)
    return keep(step, uow)


def give_notice(command: asks.GiveNotice, uow: UnitOfWork) -> VoteReceipt:
    """公告."""
    vote = wanted(command, uow)
    roll = roll_if_any(vote, uow)
    return keep(decisions.give_notice(vote, roll, command, uow.principal, now=uow.now), uow)


def correct_notice(command: asks.CorrectNotice, uow: UnitOfWork) -> VoteReceipt:
    """更正公告. What was announced before stays on record, with the reason."""
    vote = wanted(command, uow)
    topic = _topic_of(vote, uow)
    step = decisions.correct_notice(
        vote,
        roll_if_any(vote, uow),
        command,
        uow.principal,
        about=drafting.newly_about(vote, command, topic),
        heard=topic is not None and topic.hearing_id is not None,
        now=uow.now,
    )
    correction = Correction(
        vote_id=vote.id,
        notice=notice_of(vote),
        decided_at=uow.now,
        decided_by=By.COMMITTEE,
        reason=fit_text(command.reason, "reason", decisions.SHORTEST, decisions.LONGEST_TEXT),
    )
    uow.store(Corrections).append(correction)
    return keep(step, uow)


def object_to(command: asks.ObjectToVote, uow: UnitOfWork) -> ObjectionReceipt:
    """提出异议. Raises: ObjectionExists."""
    vote = known(command.vote_id, uow)
    if uow.store(ObjectionStore).get(command.objection_id) is not None:
        raise ObjectionExists
    elector = bool(reads.entitlements(uow.connection, vote.id, of=account_of(uow.principal)))
    roll = roll_if_any(vote, uow)
    return _keep_objection(
        *results.object_to(vote, roll, command, uow.principal, elector=elector, now=uow.now), uow
    )


def answer_objection(command: asks.AnswerObjection, uow: UnitOfWork) -> ObjectionReceipt:
    """答复异议. Raises: UnknownObjection."""
    vote = wanted(command, uow)
    objection = uow.store(ObjectionStore).get(command.objection_id)
    if objection is None or objection.vote_id != vote.id:
        raise UnknownObjection
    step, answered = results.answer_objection(vote, objection, command, uow.principal, now=uow.now)
    if step.vote.state is State.ROLL_PUBLISHED:
        _unfreeze(vote, uow)
        if vote.state is State.NOTICED:
            tell_voters(VoteNoticeVoided, step.vote, uow)
    event = results.answer_to(answered)
    uow.outbox.event(event, subject=f"objection:{answered.id}", sequence=1, ordering_key=str(vote.id))
    return _keep_objection(step, answered, uow)


def _keep_objection(step: Moved, objection: results.Objection, uow: UnitOfWork) -> ObjectionReceipt:
    uow.store(ObjectionStore).put(objection.id, objection)
    keep(step, uow)
    return ObjectionReceipt(
        objection_id=objection.id, vote_id=step.vote.id, about=objection.about, upheld=objection.upheld
    )


def _community_of(place: str, uow: UnitOfWork) -> str:
    """Return the community of a place, which is a community or a grid. Raises: UnknownPlace."""
    if place == uow.principal.scope.get("community"):
        return place
    grid = uow.store(Grids).get(place)
    if grid is None or grid.community is None or not grid.exists(uow.now):
        raise UnknownPlace(place=place)
    return grid.community


_OF_VOTE = (Votes, lambda command: command.vote_id)
_OBJECTION = (ObjectionStore, lambda command: command.objection_id)
_STEPS: tuple[tuple[type[Command[VoteReceipt]], Callable[[Any, UnitOfWork], Any]], ...] = (
    (asks.EditDraft, edit_draft),
    (asks.TakeBack, take_back),
    (asks.RecordStudy, record_study),
    (asks.BindRule, bind_rule),
    (asks.RequestRoll, request_roll),
    (asks.FreezeRoll, freeze_roll),
    (asks.GiveNotice, give_notice),
    (asks.CorrectNotice, correct_notice),
)

EVENTS: tuple[EventRoute, ...] = (
    on(RollAnswered, roll_answered, loads=((Rolls, lambda fact: fact.roll_id),)),
)

COMMANDS: tuple[CommandRoute, ...] = (
    command(asks.DraftVote, draft_vote, loads=(_OF_VOTE,)),
    *(command(message, handler, loads=(_OF_VOTE,)) for message, handler in _STEPS),
    command(asks.ObjectToVote, object_to, loads=(_OF_VOTE, _OBJECTION)),
    command(asks.AnswerObjection, answer_objection, loads=(_OF_VOTE, _OBJECTION)),
)
