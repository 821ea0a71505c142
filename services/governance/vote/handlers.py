"""Handlers for the preparation of a vote, up to its opening, and for objections."""

from collections.abc import Callable
from typing import Any
from uuid import UUID

import msgspec

from chassis.data.unit_of_work import UnitOfWork
from chassis.lifecycle import Trigger
from chassis.local_time import to_local_day
from chassis.processing.commands import CommandRoute, command
from chassis.processing.events import EventRoute, on
from contracts.governance.commands import votes as commands
from contracts.governance.events import ElectionContested, VoteNoticeVoided
from contracts.governance.views.rules import Subject
from contracts.governance.views.votes import About, ObjectionReceipt, VoteReceipt
from contracts.registry.events import RollAnswered
from contracts.rpc import Command
from contracts.vocabulary import Role
from services.governance.authority import require_account
from services.governance.live_notices import publish_news
from services.governance.reference.reorganisations import has_ended, is_active, refuse_if_ended
from services.governance.reference.repository import Grids
from services.governance.roll.repository import Entries, RollEntryRow, Rolls
from services.governance.roll.roll import add_chunk, build_request, find_mismatch, is_expected
from services.governance.rule.rules import get_rule, list_rules_in_force
from services.governance.topic.repository import Topics
from services.governance.topic.topic import Topic, require_decidable, require_in_community
from services.governance.vote import drafting, preparation, reads, recalls, results
from services.governance.vote.box_repository import Pollings, outdate_lists
from services.governance.vote.errors import ObjectionExists, UnknownObjection, VoteExists
from services.governance.vote.lifecycle import By, State, Step, transition
from services.governance.vote.mandate_repository import MandateStore, RevokedMandates
from services.governance.vote.persistence import (
    find_roll,
    load,
    load_for_command,
    notify_voters,
    save,
    save_without_step,
)
from services.governance.vote.repository import (
    Correction,
    Corrections,
    ObjectionStore,
    Votes,
    snapshot_notice,
)
from services.governance.vote.stepping import StepOutcome, apply_row, build_guard_input
from services.governance.vote.vote import MAX_TEXT_LENGTH, MIN_TEXT_LENGTH, Vote
from services.refusals import UnknownPlace
from services.wording import fit_text


def draft_vote(command: commands.DraftVote, uow: UnitOfWork) -> VoteReceipt:
    """草拟: draft a vote.

    Raises: VoteExists, UnknownPlace, UnknownVote, UnknownTopic, and the refusals of `drafting.draft`.
    """
    if uow.store(Votes).get(command.vote_id) is not None:
        raise VoteExists
    command = _resolve_grid(command, uow)
    community = _find_community(command.place, uow)
    refuse_if_ended(community, uow)
    before = _load_related_votes(command, community, uow)
    return save(drafting.draft(command, uow.principal, community=community, before=before, now=uow.now), uow)


def edit_draft(command: commands.EditDraft, uow: UnitOfWork) -> VoteReceipt:
    """修改草案: edit the draft.

    Raises: UnknownVote, StaleVersion, UnknownPlace, and the refusals of `drafting.edit`.
    """
    vote = load_for_command(command, uow)
    command = _resolve_grid(command, uow)
    if _find_community(command.place, uow) != vote.community:
        raise UnknownPlace(place=command.place)
    before = _load_related_votes(command, vote.community, uow, run_off_of=vote.run_off_of)
    return save(drafting.edit(vote, command, uow.principal, before=before, now=uow.now), uow)


def _load_related_votes(
    command: commands.VoteContent, community: str, uow: UnitOfWork, *, run_off_of: UUID | None = None
) -> drafting.RelatedVotes:
    """Load the votes that a draft refers to; `run_off_of` is the election that it already follows.

    Raises: UnknownVote, UnknownTopic.
    """
    if command.topic_id is not None:
        require_in_community(uow.store(Topics).get(command.topic_id), community)
    election = None if command.run_off_of is None else load(command.run_off_of, uow)
    return drafting.RelatedVotes(
        forms=frozenset(map(uow.store(Votes).find_form, recalls.list_elections(command))),
        repeats=None if command.repeats is None else load(command.repeats, uow),
        election=election,
        run_off_exists=election is not None
        and election.id != run_off_of
        and uow.store(Votes).has_run_off(election.id),
    )


def take_back(command: commands.TakeBack, uow: UnitOfWork) -> VoteReceipt:
    """退回上一步: undo the last step, and unfreeze the roll, since the vote may now need another roll."""
    vote = load_for_command(command, uow)
    step = drafting.take_back(vote, uow.principal, now=uow.now)
    _unfreeze_roll(vote, uow)
    return save(step, uow)


def _unfreeze_roll(vote: Vote, uow: UnitOfWork) -> None:
    roll = find_roll(vote, uow)
    if roll is not None and roll.frozen_at is not None:
        uow.store(Rolls).put(roll.id, msgspec.structs.replace(roll, frozen_at=None))


def record_study(command: commands.RecordStudy, uow: UnitOfWork) -> VoteReceipt:
    """党组织研究: record the Party organisation's study."""
    vote = load_for_command(command, uow)
    return save(preparation.record_study(vote, command, uow.principal, now=uow.now), uow)


def bind_rule(command: commands.BindRule, uow: UnitOfWork) -> VoteReceipt:
    """确定规则: bind a vote to its rule. Raises: UnknownRule, HearingRequired."""
    vote = load_for_command(command, uow)
    rule = get_rule(command.rule)
    topic = _find_topic(vote, uow)
    if topic is not None:
        require_decidable(topic, topic.community)
    step = preparation.bind_rule(
        vote,
        rule,
        uow.principal,
        in_force=rule in list_rules_in_force(to_local_day(uow.now)),
        about=drafting.match_subjects(vote, topic),
        heard=topic is not None and topic.hearing_id is not None,
        now=uow.now,
    )
    return save(step, uow)


def _find_topic(vote: Vote, uow: UnitOfWork) -> Topic | None:
    return None if vote.topic_id is None else uow.store(Topics).get(vote.topic_id)


def request_roll(command: commands.RequestRoll, uow: UnitOfWork) -> VoteReceipt:
    """编制名册: request the roll from registry. Raises: UnknownPlace if the place was dissolved."""
    vote = load_for_command(command, uow)
    step, roll = preparation.request_roll(vote, find_roll(vote, uow), command, uow.principal, now=uow.now)
    grid = uow.store(Grids).get(vote.place)
    if has_ended(vote.place, uow) if grid is None else not grid.exists(uow.now):
        raise UnknownPlace(place=vote.place)
    uow.store(Rolls).put(roll.id, roll)
    if vote.subject is Subject.QUESTION:
        # The question, the rule and the owners may all have changed since a mandate was signed.
        for each in uow.store(MandateStore).get(vote.id) or ():
            uow.store(RevokedMandates).append((vote.id, each.giver))
    event = msgspec.structs.replace(
        build_request(roll, vote.places),
        election_id=vote.election_id or msgspec.UNSET,
        representatives=vote.representatives or msgspec.UNSET,
    )
    uow.outbox.event(event, subject=str(roll.id), sequence=1, ordering_key=str(roll.id))
    return save(step, uow)


def store_roll_chunk(fact: RollAnswered, uow: UnitOfWork) -> None:
    """名册编成: store a chunk of the roll; after the last one, verify and publish the roll."""
    roll = uow.store(Rolls).get(fact.roll_id)
    if roll is None or not is_expected(roll, fact):
        return
    entries = uow.store(Entries)
    for entry in fact.entries:
        entries.append(RollEntryRow(roll.id, entry))
    last = fact.chunk == fact.chunks
    roll = add_chunk(roll, fact, entries.list_all(roll.id) if last else (), now=uow.now)
    uow.store(Rolls).put(roll.id, roll)
    vote = uow.store(Votes).get(roll.vote_id)
    # Another roll may have been requested meanwhile.
    if vote is None or vote.roll_id != roll.id:
        return
    facts = build_guard_input(vote, by=By.REGISTRY, now=uow.now, roll=roll)
    row = transition(vote.state, Step.ROLL_ANSWERED, facts, kind=Trigger.FACT)
    if row is not None:
        save(apply_row(vote, row), uow, by=By.REGISTRY)


def freeze_roll(command: commands.FreezeRoll, uow: UnitOfWork) -> VoteReceipt:
    """锁定名册: verify the stored entries once more and freeze the roll."""
    vote = load_for_command(command, uow)
    roll = find_roll(vote, uow)
    whole = None if roll is None else find_mismatch(roll, uow.store(Entries).list_all(roll.id))
    step, frozen = preparation.freeze_roll(
        vote,
        roll,
        uow.principal,
        difference=whole,
        objections=uow.store(ObjectionStore).read_status(vote.id, About.ROLL),
        now=uow.now,
    )
    uow.store(Rolls).put(frozen.id, frozen)
    return save(step, uow)


def give_notice(command: commands.GiveNotice, uow: UnitOfWork) -> VoteReceipt:
    """公告: give public notice."""
    vote = load_for_command(command, uow)
    roll = find_roll(vote, uow)
    with_boxes = uow.store(Pollings).find_current(vote) is not None
    return save(
        preparation.give_notice(vote, roll, command, uow.principal, with_boxes=with_boxes, now=uow.now), uow
    )


def correct_notice(command: commands.CorrectNotice, uow: UnitOfWork) -> VoteReceipt:
    """更正公告: correct the notice; the earlier version stays on record, with the reason."""
    vote = load_for_command(command, uow)
    topic = _find_topic(vote, uow)
    step = preparation.correct_notice(
        vote,
        find_roll(vote, uow),
        command,
        uow.principal,
        about=drafting.match_corrected_subjects(vote, command, topic),
        heard=topic is not None and topic.hearing_id is not None,
        now=uow.now,
    )
    correction = Correction(
        vote_id=vote.id,
        notice=snapshot_notice(vote),
        decided_at=uow.now,
        decided_by=vote.led_by,
        reason=fit_text(command.reason, "reason", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH),
    )
    uow.store(Corrections).append(correction)
    outdate_lists(vote, uow)
    return save(step, uow)


def object_to(command: commands.ObjectToVote, uow: UnitOfWork) -> ObjectionReceipt:
    """提出异议: raise an objection. Raises: ObjectionExists."""
    vote, elector = _load_for_objection(command, uow)
    roll = find_roll(vote, uow)
    step, objection = results.object_to(vote, roll, command, uow.principal, elector=elector, now=uow.now)
    save(step, uow)
    _notify_of_objection(vote, objection, uow)
    return _save_objection(objection, uow)


def complain(command: commands.ComplainOfElection, uow: UnitOfWork) -> ObjectionReceipt:
    """选举申诉: complain to the district. Raises: ObjectionExists, and the refusals of `results.complain`."""
    vote, elector = _load_for_objection(command, uow)
    complaint = results.complain(vote, command, uow.principal, elector=elector, now=uow.now)
    save_without_step(vote, uow, action=command.method)
    _notify_of_objection(vote, complaint, uow)
    return _save_objection(complaint, uow)


def _load_for_objection(command: commands.ObjectToVote, uow: UnitOfWork) -> tuple[Vote, bool]:
    """Load a vote for a new objection; return it, and whether the caller is one of its electors.

    Raises: ObjectionExists.
    """
    vote = load(command.vote_id, uow)
    if uow.store(ObjectionStore).get(command.objection_id) is not None:
        raise ObjectionExists
    return vote, bool(reads.list_entitlements(uow.connection, vote.id, of=require_account(uow.principal)))


def _notify_of_objection(vote: Vote, objection: results.Objection, uow: UnitOfWork) -> None:
    """In an election, notify the people who must answer an objection, because they do not check daily."""
    if vote.election_id is not None:
        event = ElectionContested(
            election_id=vote.election_id,
            vote_id=vote.id,
            about=objection.about,
            presiding=tuple(each.person_id for each in vote.presiding),
            at=uow.now,
            upheld=bool(objection.upheld),
        )
        publish_news(event, vote.id, uow)


def answer_objection(command: commands.AnswerObjection, uow: UnitOfWork) -> ObjectionReceipt:
    """答复异议: answer an objection. Raises: UnknownObjection."""
    vote = load_for_command(command, uow)
    objection = uow.store(ObjectionStore).get(command.objection_id)
    if objection is None or objection.vote_id != vote.id:
        raise UnknownObjection
    if results.is_for_district(vote, objection.about):
        answered = results.answer_for_district(objection, command, uow.principal, now=uow.now)
        save_without_step(vote, uow, action=command.method)
        if answered.upheld:
            _notify_of_objection(vote, answered, uow)
    else:
        step, answered = results.answer_objection(vote, objection, command, uow.principal, now=uow.now)
        _save_answer(vote, step, uow)
    if not answered.in_person:
        event = results.build_answered_event(answered)
        uow.outbox.event(event, subject=f"objection:{answered.id}", sequence=1, ordering_key=str(vote.id))
    return _save_objection(answered, uow)


def _save_answer(vote: Vote, step: StepOutcome, uow: UnitOfWork) -> None:
    """Save a vote after an objection was answered, which may have reopened its roll."""
    if step.vote.state is State.ROLL_PUBLISHED:
        _unfreeze_roll(vote, uow)
        if vote.state is State.NOTICED:
            notify_voters(VoteNoticeVoided, step.vote, uow)
    save(step, uow)


def _save_objection(objection: results.Objection, uow: UnitOfWork) -> ObjectionReceipt:
    uow.store(ObjectionStore).put(objection.id, objection)
    return ObjectionReceipt(
        objection_id=objection.id, vote_id=objection.vote_id, about=objection.about, upheld=objection.upheld
    )


def _resolve_grid[Content: commands.VoteContent](content: Content, uow: UnitOfWork) -> Content:
    """If `place` is part of a grid, such as a doorway, set `place` to the grid and `places` to that part.

    The grid is found by removing segments from the end of the code.
    """
    code = content.place
    grids = uow.store(Grids)
    while code and not content.places and grids.get(code) is None:
        code = code.rpartition("-")[0]
    if code in ("", content.place):
        return content
    return msgspec.structs.replace(content, place=code, places=(content.place,))


def _find_community(place: str, uow: UnitOfWork) -> str:
    """Return the community of a place, which is a community or a grid. Raises: UnknownPlace."""
    if place == uow.principal.scope.get("community") or (
        uow.principal.has(Role.DISPATCHER) and is_active(uow.connection, place)
    ):
        return place
    grid = uow.store(Grids).get(place)
    if grid is None or grid.community is None or not grid.exists(uow.now):
        raise UnknownPlace(place=place)
    return grid.community


_OF_VOTE = (Votes, lambda command: command.vote_id)
_OBJECTION = (ObjectionStore, lambda command: command.objection_id)
_STEPS: tuple[tuple[type[Command[VoteReceipt]], Callable[[Any, UnitOfWork], Any]], ...] = (
    (commands.EditDraft, edit_draft),
    (commands.TakeBack, take_back),
    (commands.RecordStudy, record_study),
    (commands.BindRule, bind_rule),
    (commands.RequestRoll, request_roll),
    (commands.FreezeRoll, freeze_roll),
    (commands.GiveNotice, give_notice),
    (commands.CorrectNotice, correct_notice),
)

EVENTS: tuple[EventRoute, ...] = (
    on(RollAnswered, store_roll_chunk, loads=((Rolls, lambda fact: fact.roll_id),)),
)

COMMANDS: tuple[CommandRoute, ...] = (
    command(commands.DraftVote, draft_vote, loads=(_OF_VOTE,)),
    *(command(message, handler, loads=(_OF_VOTE,)) for message, handler in _STEPS),
    command(commands.ObjectToVote, object_to, loads=(_OF_VOTE, _OBJECTION)),
    command(commands.ComplainOfElection, complain, loads=(_OF_VOTE, _OBJECTION)),
    command(commands.AnswerObjection, answer_objection, loads=(_OF_VOTE, _OBJECTION)),
)
