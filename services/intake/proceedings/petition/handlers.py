"""The command and query handlers of a petition 信访."""

from datetime import date
from uuid import uuid5

from chassis.data.engine import Database
from chassis.data.sql import inline
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import Principal
from chassis.processing.commands import command
from chassis.processing.queries import answer
from chassis.refusal import Conflict, Forbidden, NotFound
from contracts.categories import Flag
from contracts.intake.commands import petitions as commands
from contracts.intake.commands.cases import CaseCommand
from contracts.intake.proceeding_queries import ListOpenPetitions
from contracts.intake.titles import build_headline
from contracts.intake.views.cases import CaseReceipt
from contracts.intake.views.petitions import OpenPetition, OpenPetitions
from contracts.limits import MAX_TEXT_LENGTH
from contracts.procedures import CENTRE, Procedure
from services.intake.case.access.disclosure import find_department_disclosure, find_disclosure
from services.intake.case.lifecycle.advancing import Actor
from services.intake.case.lifecycle.permissions import authorize_actor, check_step
from services.intake.case.lifecycle.table import Row
from services.intake.case.model.case import Case
from services.intake.case.model.expressions import IS_OPEN, PROCEDURE
from services.intake.case.model.proceeding import get_petition
from services.intake.case.model.states import State, Step
from services.intake.case.steps import alarms, splitting
from services.intake.case.store import reads
from services.intake.case.store.repository import OF_CASE, CaseStore
from services.intake.case.store.saving import get_current_area, load_for_command, save, take_case_number
from services.intake.proceedings.petition import rules, steps
from services.intake.recognition.repository import get_recogniser
from services.wording import fit_text

_OPEN = CaseStore.select().where(IS_OPEN, inline(Procedure.PETITION) == PROCEDURE)


def accept(command: commands.AcceptPetition, uow: UnitOfWork) -> CaseReceipt:
    """受理: give the notice of acceptance."""
    return save(steps.accept(*_load(command, uow), command.leader_post), uow)


def name_leader(command: commands.NamePetitionLeader, uow: UnitOfWork) -> CaseReceipt:
    """领导包案: name the responsible leader."""
    return save(steps.name_leader(*_load(command, uow), command.leader_post), uow)


def link(command: commands.LinkPetition, uow: UnitOfWork) -> CaseReceipt:
    """Name the dispute from which a petition arose; that case is neither locked nor changed."""
    case, row, actor = _load(command, uow)
    origin = (
        None if command.origin_case_id is None else reads.find_case(uow.connection, command.origin_case_id)
    )
    if command.origin_case_id is not None and (origin is None or not find_disclosure(uow.principal, origin)):
        raise NotFound
    return save(steps.link(case, row, actor, origin), uow)


def request_review(command: commands.RequestPetitionReview, uow: UnitOfWork) -> CaseReceipt:
    """请求复查: report the review as a case of its own, for which the centre chooses a department."""
    case, row, actor = _load(command, uow)
    text = fit_text(command.text, "text", 1, MAX_TEXT_LENGTH)
    review_id = uuid5(case.case_id, "review")
    if uow.store(CaseStore).get(review_id) is not None:
        raise Conflict("a review has been requested already; add your words to that case")
    grid = get_current_area(uow, case)
    request = splitting.SecondCase(review_id, take_case_number(uow, grid.district), grid, text)
    review = steps.build_review_case(case, actor, request, answer=_load_written_answer(case, uow))
    review = alarms.flag_report(review, get_recogniser(uow).recognise(text), now=uow.now)
    if case.state is not State.ARCHIVED:
        save(steps.note_review(case, row, actor, review), uow)
    save(splitting.record_second(review, case, grid, splitting.list_report_evidence(case), now=uow.now), uow)
    return load_for_command(uow, review_id).receipt_with_danger()


def list_open_petitions(database: Database, principal: Principal, _query: ListOpenPetitions) -> OpenPetitions:
    """Return the open petitions, the one that is due first at the top. Raises: Forbidden."""
    if not principal.has(*CENTRE):
        raise Forbidden
    with database.reading() as connection:
        cases = CaseStore.fetch(connection, _OPEN)
    items = (
        OpenPetition(
            case_id=each.case_id,
            number=each.number,
            excerpt=build_headline(each.report.text),
            backlog=each.traits.has(Flag.BACKLOG),
            lead=each.work.lead,
            due_on=rules.get_next_due_day(each),
            petition=get_petition(each),
        )
        for each in cases
    )
    return OpenPetitions(items=tuple(sorted(items, key=lambda each: (each.due_on or date.max, each.number))))


def _load(command: CaseCommand, uow: UnitOfWork) -> tuple[Case, Row, Actor]:
    """Load a petition and authorize the caller for a step. Raises: NotFound, Forbidden, IllegalTransition."""
    case = load_for_command(uow, command.case_id)
    principal = uow.principal
    if not (find_disclosure(principal, case) or find_department_disclosure(principal, case)):
        raise NotFound
    step = Step(command.method)
    actor = authorize_actor(case, step, principal, None, now=uow.now)
    return case, check_step(case, step, actor), actor


def _load_written_answer(case: Case, uow: UnitOfWork) -> str:
    position = case.conclusion and case.conclusion.position
    entries = reads.load_timeline(uow.connection, case.case_id)
    return next((each.detail.get("text", "") for each in entries if each.position == position), "")


COMMANDS = (
    command(commands.AcceptPetition, accept, loads=(OF_CASE,)),
    command(commands.NamePetitionLeader, name_leader, loads=(OF_CASE,)),
    command(commands.LinkPetition, link, loads=(OF_CASE,)),
    command(commands.RequestPetitionReview, request_review, loads=(OF_CASE,)),
)
QUERIES = (answer(ListOpenPetitions, list_open_petitions),)
