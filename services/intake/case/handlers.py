"""Handlers of commands and events: load a case, call a pure function that decides, save the outcome."""

from collections.abc import Callable
from operator import attrgetter
from secrets import token_bytes
from typing import Any
from uuid import UUID

import msgspec

from chassis.data.unit_of_work import UnitOfWork
from chassis.data.working_years import WorkingYears
from chassis.local_time import local_day
from chassis.processing.commands import command
from chassis.processing.events import on
from chassis.refusal import Conflict
from contracts.governance.events import ResolutionAdopted, ResolutionCertified, ResolutionDeclined
from contracts.intake.commands import cases as asks
from contracts.intake.views.cases import CaseReceipt
from contracts.limits import LONGEST_TEXT
from contracts.registry.events import WatchEscalated
from services.intake.case import confidentiality_handlers
from services.intake.case.case import Decided
from services.intake.case.errors import UnknownPlaceError
from services.intake.case.lifecycle import State
from services.intake.case.persistence import case_of_command, case_of_event, save
from services.intake.case.repository import (
    CaseStore,
    NumberStore,
    StoredTimelines,
    SupporterStore,
    Timeline,
    WaitStore,
)
from services.intake.case.seal import SALT_BYTES
from services.intake.case.steps import (
    archiving,
    checking,
    corrections,
    external_events,
    merging,
    reporting,
    return_visit,
    splitting,
    triage,
)
from services.intake.case.steps.merging import SupportedCase
from services.intake.case.steps.reporting import ReportContext
from services.intake.danger.repository import recogniser_of
from services.intake.reference.repository import (
    CategoryStore,
    DepartmentStore,
    PlaceStore,
    category_of,
    grid_of,
    possible,
    unknown_departments,
)
from services.intake.reference.values import Grid


def report(command: asks.ReportCase, uow: UnitOfWork) -> CaseReceipt:
    """上报."""
    _unused(uow, command.case_id)
    named = _report_context(uow, command.grid_code, command.category)
    recognised = recogniser_of(uow).recognise(command.text[:LONGEST_TEXT], command.address[:LONGEST_TEXT])
    decided = reporting.report(
        command, uow.principal, named._replace(recognised=bool(recognised)), now=uow.now
    )
    receipt = save(decided, uow)
    return msgspec.structs.replace(receipt, danger=True) if decided.case.danger else receipt


def settle_on_spot(command: asks.SettleOnSpot, uow: UnitOfWork) -> CaseReceipt:
    """当场解决."""
    _unused(uow, command.case_id)
    named = _report_context(uow, command.grid, command.category)
    return save(reporting.settle_on_spot(command, uow.principal, named, now=uow.now), uow)


def ask_reporter(command: asks.AskReporter, uow: UnitOfWork) -> CaseReceipt:
    """请上报人补充."""
    case = case_of_command(uow, command.case_id)
    calendar = uow.store(WorkingYears).calendar
    return save(triage.ask_reporter(case, command, uow.principal, calendar, now=uow.now), uow)


def answer_question(answer: asks.AnswerQuestion, uow: UnitOfWork) -> CaseReceipt:
    """上报人补充."""
    case = case_of_command(uow, answer.case_id)
    recognised = bool(recogniser_of(uow).recognise(answer.text[:LONGEST_TEXT]))
    return save(triage.answer_question(case, answer, uow.principal, recognised=recognised, now=uow.now), uow)


def correct_place(command: asks.CorrectPlace, uow: UnitOfWork) -> CaseReceipt:
    """更正地点."""
    case = case_of_command(uow, command.case_id)
    grid = None if command.grid is None else grid_of(uow, command.grid)
    return save(corrections.correct_place(case, command, uow.principal, grid, now=uow.now), uow)


def support(command: asks.SupportCase, uow: UnitOfWork) -> CaseReceipt:
    """附议."""
    supporters = uow.store(SupporterStore)
    case = case_of_command(uow, command.case_id)
    joined = SupportedCase(case, supporters.get(command.case_id) or ())
    outcome = merging.support(joined, command, uow.principal, now=uow.now)
    if outcome is None:
        return case.receipt()
    supporters.put(command.case_id, outcome.supporters)
    return save(outcome.decided, uow)


def merge(command: asks.MergeCase, uow: UnitOfWork) -> CaseReceipt:
    """并案: the main case is locked too, so that it stays open until both are written."""
    supporters = uow.store(SupporterStore)
    case, master = case_of_command(uow, command.case_id), uow.store(CaseStore).get(command.master_id)
    merging_ = merging.merge(
        SupportedCase(case, supporters.get(command.case_id) or ()),
        None if master is None else SupportedCase(master, supporters.get(command.master_id) or ()),
        command,
        uow.principal,
        now=uow.now,
    )
    supporters.put(command.master_id, merging_.supporters)
    return save(merging_.decided, uow)


def split(command: asks.SplitCase, uow: UnitOfWork) -> CaseReceipt:
    """分件: the second case has the time limit of the first while both wait to be classified."""
    _unused(uow, command.second_id)
    case, waits = case_of_command(uow, command.case_id), uow.store(WaitStore)
    district, _, _ = case.number.partition("-")
    grid = Grid(code=case.grid, community=case.community, district=district)
    recognised = bool(recogniser_of(uow).recognise(command.text[:LONGEST_TEXT]))
    number = _next_number(uow, district)
    outcome = splitting.split(case, command, uow.principal, grid, number, recognised=recognised, now=uow.now)
    save(outcome.first, uow)
    receipt = save(outcome.second, uow)
    wait = waits.get(case.case_id)
    if wait is not None and case.state is State.REPORTED:
        waits.put(command.second_id, msgspec.structs.replace(wait, case_id=command.second_id))
    return receipt


def classify(command: asks.ClassifyCase, uow: UnitOfWork) -> CaseReceipt:
    """分类 by a dispatcher."""
    case = case_of_command(uow, command.case_id)
    decided = triage.classify(
        case,
        command,
        uow.principal,
        category_of(uow, command.category),
        unknown_departments=unknown_departments(uow, _departments(command)),
        now=uow.now,
    )
    if decided.case.confidential and not case.confidential:
        confidentiality_handlers.mark_split_cases(decided.case, uow)
    return save(decided, uow)


def archive(command: asks.ArchiveCase, uow: UnitOfWork) -> CaseReceipt:
    """归档."""
    case = case_of_command(uow, command.case_id)
    decided = archiving.archive(
        case,
        uow.store(Timeline).timeline_of(case),
        uow.principal,
        expected_version=command.expected_version,
        salt=token_bytes(SALT_BYTES),
        now=uow.now,
    )
    return save(decided, uow)


def resolution_certified(fact: ResolutionCertified, uow: UnitOfWork) -> None:
    """A meeting's resolution becomes a case. Raises: UnknownPlaceError, and is parked with it."""
    case = uow.store(CaseStore).get(fact.case_id)
    if case is not None:
        save(external_events.certified_again(case, fact, now=uow.now), uow)
        return
    named = _report_context(uow, fact.grid, fact.category)
    if named.grid is None or named.category is None:
        raise UnknownPlaceError(f"{fact.grid}, {fact.category}")
    save(reporting.certified(fact, named, now=uow.now), uow)


def watch_escalated(fact: WatchEscalated, uow: UnitOfWork) -> None:
    """A watch without a sign becomes a case. Raises: UnknownGrid, and is parked with it."""
    if uow.store(CaseStore).get(fact.case_id) is None:
        named = _report_context(uow, fact.grid, reporting.WATCH_CATEGORY)
        save(reporting.of_watch(fact, named, now=uow.now), uow)


def _decide(decision: Callable[..., Decided]) -> Callable[[Any, UnitOfWork], CaseReceipt]:
    """Return the handler of a command whose decision needs only the case and who asks."""

    def handle(asked: Any, uow: UnitOfWork) -> CaseReceipt:
        return save(decision(case_of_command(uow, asked.case_id), asked, uow.principal, now=uow.now), uow)

    return handle


def _apply(effect: Callable[..., Decided]) -> Callable[[Any, UnitOfWork], None]:
    """Return the handler of an event about a case."""

    def handle(fact: Any, uow: UnitOfWork) -> None:
        save(effect(case_of_event(uow, fact.case_id), fact, now=uow.now), uow)

    return handle


def _unused(uow: UnitOfWork, case_id: UUID) -> None:
    if uow.store(CaseStore).get(case_id) is not None:
        raise Conflict(case_id=str(case_id))


def _report_context(uow: UnitOfWork, grid_code: str | None, category_code: str | None) -> ReportContext:
    grid = None if grid_code is None else grid_of(uow, grid_code)
    number = "" if grid is None else _next_number(uow, grid.district)
    return ReportContext(number=number, grid=grid, category=category_of(uow, category_code))


def _next_number(uow: UnitOfWork, district: str) -> str:
    day = local_day(uow.now)
    return f"{district}-{day:%Y%m%d}-{uow.store(NumberStore).next_on(day):06d}"


def _departments(command: asks.ClassifyCase) -> list[str]:
    return [*([] if command.lead is None else [command.lead]), *command.co_handlers]


_OF_CASE = (CaseStore, attrgetter("case_id"))
_PLACE = (PlaceStore, lambda command: possible(command.grid))
_CATEGORY = (CategoryStore, lambda command: possible(command.category))
_NEW = (_OF_CASE, _PLACE, _CATEGORY)
_REPORT = (_OF_CASE, (PlaceStore, lambda command: possible(command.grid_code)), _CATEGORY)
_DECISIONS: dict[type[asks.CaseCommand], Callable[..., Decided]] = {
    asks.WithdrawCase: triage.withdraw,
    asks.AddEvidence: corrections.add_evidence,
    asks.RefuseCase: triage.refuse,
    asks.PassCheck: checking.pass_check,
    asks.FailCheck: checking.fail_check,
    asks.RecordAttempt: return_visit.record_attempt,
    asks.RecordSatisfied: return_visit.record_satisfied,
    asks.RecordUnreachable: return_visit.record_unreachable,
    asks.RecordDissatisfied: return_visit.record_dissatisfied,
    asks.ReopenCase: return_visit.reopen,
}
COMMANDS = (
    command(asks.ReportCase, report, loads=_REPORT),
    command(asks.SettleOnSpot, settle_on_spot, loads=_NEW),
    command(asks.AskReporter, ask_reporter, loads=(_OF_CASE,)),
    command(asks.AnswerQuestion, answer_question, loads=(_OF_CASE,)),
    command(asks.SupportCase, support, loads=(_OF_CASE, (SupporterStore, attrgetter("case_id")))),
    command(asks.CorrectPlace, correct_place, loads=(_OF_CASE, _PLACE)),
    command(
        asks.MergeCase,
        merge,
        # One statement locks both, in the order of their ids: two merges never wait for each other.
        loads=tuple(
            (store, lambda command: [command.case_id, command.master_id])
            for store in (CaseStore, SupporterStore)
        ),
    ),
    command(
        asks.SplitCase,
        split,
        loads=(
            (CaseStore, lambda command: [command.case_id, command.second_id]),
            (WaitStore, attrgetter("case_id")),
        ),
    ),
    command(
        asks.ClassifyCase,
        classify,
        loads=(_OF_CASE, _CATEGORY, (DepartmentStore, lambda command: possible(*_departments(command)))),
    ),
    *confidentiality_handlers.COMMANDS,
    command(asks.ArchiveCase, archive, loads=(_OF_CASE, (StoredTimelines, attrgetter("case_id")))),
    *(command(asked, _decide(decision), loads=(_OF_CASE,)) for asked, decision in _DECISIONS.items()),
)
EVENTS = (
    *(
        on(fact, _apply(external_events.order_moved), loads=(_OF_CASE,))
        for fact in external_events.ORDER_STEPS
    ),
    on(ResolutionAdopted, _apply(external_events.resolution_adopted), loads=(_OF_CASE,)),
    on(ResolutionDeclined, _apply(external_events.resolution_declined), loads=(_OF_CASE,)),
    on(WatchEscalated, watch_escalated),
    on(ResolutionCertified, resolution_certified, loads=_NEW),
)
