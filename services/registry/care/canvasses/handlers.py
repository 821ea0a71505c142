"""Command handlers for canvasses."""

from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import require_account_id
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Conflict, Invalid, NotFound
from contracts.registry.commands.canvasses import AddCanvassPremises, AnswerCanvass, EndCanvass, StartCanvass
from contracts.registry.commands.rounds import CorrectEntry, WriteEntry
from contracts.registry.views.canvasses import MAX_TITLE_LENGTH, CanvassReceipt, CanvassSubject
from contracts.registry.views.canvasses import CanvassResult as Result
from contracts.registry.views.facts import BuildingPremises
from contracts.registry.views.rounds import Met
from contracts.vocabulary import Role
from services.registry.care.canvasses import closing, deliveries, findings, repository
from services.registry.care.canvasses.canvass import (
    Answer,
    Target,
    build_answer,
    build_canvass,
    describe_answer,
    find_corrected_answers,
)
from services.registry.care.canvasses.creation import create_canvass
from services.registry.care.canvasses.queries import OffTheList, load_community_progress, require_own_grid
from services.registry.care.canvasses.repository import Canvasses, Parts, Targets
from services.registry.care.rounds.authority import may_correct
from services.registry.care.rounds.diary_handlers import correct_entry, write_entry
from services.registry.care.rounds.diary_repository import Entries
from services.registry.care.rounds.residents import has_lived_in
from services.registry.residents.people.authority import require_served_community
from services.wording import fit_text

# Refusing a canvass is not declining the regular visits, which would put them off for half a year.
_MET = {Result.PASSED: Met.SPOKE, Result.FAILED: Met.SPOKE, Result.NOT_HOME: Met.NOT_HOME}


def start_canvass(message: StartCanvass, uow: UnitOfWork) -> CanvassReceipt:
    """发起排查: start a canvass in the caller's community. Raises: Forbidden, Invalid, a text's length."""
    buildings = repository.list_buildings(uow.connection, [require_served_community(uow.principal)])
    if message.places:
        buildings &= repository.list_buildings(uow.connection, message.places)
    canvass = build_canvass(message, by=uow.principal.account, now=uow.now)
    if not create_canvass(canvass, uow, buildings=buildings, people=message.people, uses=message.uses):
        raise Invalid("nothing in your register matches; widen the place or the conditions", field="subject")
    return CanvassReceipt(canvass_id=canvass.canvass_id)


def answer_canvass(message: AnswerCanvass, uow: UnitOfWork) -> CanvassReceipt:
    """Record an answer, and the visit in the diary.

    An answer is accepted after the canvass has ended, because it may have been recorded offline.
    Raises: Forbidden, OffTheList, Invalid, a text's length.
    """
    canvass, target = uow.store(Canvasses).get(message.canvass_id), uow.store(Targets).get(message.target_id)
    if canvass is None or target is None or target.canvass_id != canvass.canvass_id:
        raise OffTheList
    grid = require_own_grid(uow.connection, uow.principal, target.building)
    answer = build_answer(canvass, message, by=require_account_id(uow.principal), now=uow.now)
    if all(each.answer_id != answer.answer_id for each in target.answers):
        listed_at = target.household
        (target,) = repository.follow_moves(uow.connection, [target])
        answer = replace(
            answer, replaces=tuple(each.answer_id for each in find_corrected_answers(target, message))
        )
        if _corrects_marked_entry(target, answer, uow):
            answer = replace(answer, shared_at=None)
        entry_id = _write_diary(
            target, answer, uow, grid=grid, heard=describe_answer(canvass, target, answer)
        )
        answers = (*target.answers, replace(answer, entry_id=entry_id))
        answered = replace(target, answers=answers)
        uow.store(Targets).put(target.target_id, answered)
        findings.update_watches(canvass, answered, uow)
        deliveries.update_delivery(canvass, answered, message, uow)
        # If the register has moved the person since the list was made, it knows of their leaving.
        if target.household == listed_at:
            findings.update_register(target, answered, uow)
    return CanvassReceipt(canvass_id=canvass.canvass_id)


def _corrects_marked_entry(target: Target, answer: Answer, uow: UnitOfWork) -> bool:
    replaced = (each for each in target.answers if each.answer_id in answer.replaces)
    entries = (uow.store(Entries).get(each.entry_id) for each in replaced)
    return any(each and target.is_marked_confidential(each) for each in entries)


def _write_diary(target: Target, answer: Answer, uow: UnitOfWork, *, grid: str, heard: str) -> UUID:
    """Write the visit into the diary, and return the id of the diary entry.

    For a correction, the existing entry is corrected if the caller is allowed to correct it.
    """
    entries = uow.store(Entries)
    met = _MET.get(answer.result) if target.household else None
    entry_ids = {each.answer_id: each.entry_id for each in target.answers}
    earlier = entries.get(entry_ids[answer.replaces[0]]) if answer.replaces else None
    if earlier and earlier.household == target.household and may_correct(uow.principal, earlier):
        # The diary refuses to change the result of an entry that is tied to a canvass.
        entries.put(earlier.entry_id, replace(earlier, canvass_id=None))
        correction = CorrectEntry(command_id=answer.entry_id, entry_id=earlier.entry_id, heard=heard, met=met)
        entry_id = correct_entry(correction, uow).entry_id
    else:
        # If the person never lived there, or has moved to another grid, the visit counts for no household.
        is_misplaced = target.person_id and (
            not has_lived_in(uow.connection, target.person_id, target.household)
            or repository.find_grid(uow.connection, target.household or target.building) != grid
        )
        visit = WriteEntry(
            command_id=answer.entry_id,
            entry_id=answer.entry_id,
            household=grid if is_misplaced else target.household or grid,
            met=None if is_misplaced else met,
            heard=heard,
            done_at=answer.at,
        )
        entry_id = write_entry(visit, uow, updates_watch=False).entry_id
    entry = entries.get(entry_id)
    assert entry is not None, "it has just been written"
    tied = replace(
        entry,
        canvass_id=target.canvass_id,
        person_id=target.person_id or entry.person_id,
        case_id=answer.case_id or entry.case_id,
        confidential=entry.confidential
        or answer.shared_at is None
        or (bool(answer.failed) and target.premises is None),
    )
    entries.put(entry_id, tied)
    return entry_id


def add_premises(message: AddCanvassPremises, uow: UnitOfWork) -> CanvassReceipt:
    """Add unlisted premises to a canvass. Raises: Forbidden, NotFound, Conflict, a text's length."""
    require_own_grid(uow.connection, uow.principal, message.building)
    canvass = uow.store(Canvasses).get(message.canvass_id)
    part = uow.store(Parts).get((message.canvass_id, message.building))
    if canvass is None or part is None or canvass.subject is not CanvassSubject.PREMISES:
        raise NotFound
    if uow.store(Targets).get(message.target_id) is not None:
        raise Conflict
    premises = BuildingPremises(
        premises_id=message.target_id,
        name=fit_text(message.name, "name", 1, MAX_TITLE_LENGTH),
        use=message.use,
        location=fit_text(message.location, "location", 0, MAX_TITLE_LENGTH),
    )
    target = Target(
        target_id=message.target_id, canvass_id=part.canvass_id, building=part.building, premises=premises
    )
    uow.store(Targets).put(target.target_id, target)
    return CanvassReceipt(canvass_id=canvass.canvass_id)


def end_canvass(message: EndCanvass, uow: UnitOfWork) -> CanvassReceipt:
    """结束排查: end or reopen a canvass in the caller's community. Raises: Forbidden, NotFound, Invalid."""
    if uow.principal.has(Role.DISPATCHER) and (message.reason or not uow.principal.has(Role.CLERK)):
        return closing.end_roll_call(message, uow)
    found = load_community_progress(uow.connection, uow.principal, message.canvass_id)
    canvass = uow.store(Canvasses).get(message.canvass_id)
    if canvass and canvass.incident_id and found.remaining and not message.reopens:
        raise Invalid("somebody on this roll call has not been reached; record a result for everybody first")
    closing.end_parts(message, found.buildings, uow)
    return CanvassReceipt(canvass_id=message.canvass_id)


COMMANDS: tuple[CommandRoute, ...] = (
    command(StartCanvass, start_canvass),
    command(AnswerCanvass, answer_canvass),
    command(AddCanvassPremises, add_premises),
    command(EndCanvass, end_canvass),
)
