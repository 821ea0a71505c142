"""Command and event handlers: each loads a case, calls a pure step function, and saves the outcome."""

from collections.abc import Callable, Sequence
from functools import partial
from importlib import import_module
from operator import attrgetter
from pkgutil import iter_modules
from secrets import token_bytes
from typing import Any
from uuid import UUID

import msgspec
from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.data.working_years import WorkingYears
from chassis.processing.commands import command
from chassis.processing.events import on
from chassis.refusal import Conflict
from contracts.categories import Purpose
from contracts.dispatch.events import WorkOrderPassedDown
from contracts.governance.events import ResolutionAdopted, ResolutionCertified, ResolutionDeclined
from contracts.intake.commands import cases as commands
from contracts.intake.views.cases import CaseReceipt
from contracts.limits import MAX_TEXT_LENGTH
from contracts.procedures import Procedure
from contracts.registry.events import UNKNOWN_PLACE
from contracts.vocabulary import MentionSource, PlaceMention, Role
from services.intake.case import steps
from services.intake.case.handlers import confidentiality, later_words, remits
from services.intake.case.handlers import corrections as correction_handlers
from services.intake.case.handlers.corrections import save_classification
from services.intake.case.handlers.later_words import allow_takeover
from services.intake.case.hooks import AFTER_EVENT, AFTER_REPORT, EXTEND_REPORT, JOIN_REPORT, REPEAT_STEP
from services.intake.case.lifecycle.advancing import Entry, Outcome
from services.intake.case.model.case import Case
from services.intake.case.model.errors import UnknownPlaceError
from services.intake.case.model.seal import SALT_BYTES
from services.intake.case.model.states import State
from services.intake.case.model.values import PassedOrder
from services.intake.case.steps import (
    archiving,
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
from services.intake.case.store import repeated_reports, used_photos
from services.intake.case.store.repository import (
    OF_CASE,
    CaseStore,
    MergedStore,
    NumberStore,
    StoredTimelines,
    SupporterStore,
    Timeline,
    WaitStore,
)
from services.intake.case.store.saving import (
    get_current_area,
    load_for_command,
    load_for_event,
    save,
    take_case_number,
)
from services.intake.recognition.repository import get_recogniser
from services.intake.reference.meanings import FIRST_MEANING
from services.intake.reference.repository import (
    CategoryStore,
    DepartmentStore,
    PlaceStore,
    filter_valid_codes,
    find_area,
    find_category,
    find_category_serving,
    find_unknown_departments,
    list_codes_around,
)
from services.intake.reference.values import Area, is_code
from services.refusals import UnknownGrid


def report(command: commands.ReportCase, uow: UnitOfWork) -> CaseReceipt:
    """上报: create a case from a report, checking its text for a danger to life."""
    check_id_unused(uow, command.case_id)
    if command.complaint:
        command = msgspec.structs.replace(command, category=_choose_complaint_category(command.category, uow))
    elif _is_complaint_category(command.category, uow):
        command = msgspec.structs.replace(command, confidential=True)
    context = load_report_context(uow, _choose_place(command, uow), command.category, any_level=True)
    recogniser = get_recogniser(uow)
    typed = command.text[command.typed_from or 0 : MAX_TEXT_LENGTH]
    found = recogniser.recognise(typed, command.address[:MAX_TEXT_LENGTH])
    context = _add_mention(context, command.mention or None, uow)._replace(
        recognised=found,
        resembles_danger=not (found or command.needs_help) and recogniser.resembles_danger(typed),
        is_rescue=recogniser.is_rescue(command.category, found),
        join=partial(_join, chosen=command.incident or None, uow=uow),
    )
    outcome = reporting.report(command, uow.principal, context, now=uow.now)
    for extend in EXTEND_REPORT.collect():
        outcome = extend(outcome, uow)
    new = outcome.case
    joined = (
        repeated_reports.find_repeated_report(new, uow)
        if new.incident_id
        else repeated_reports.join(new, command, uow)
    )
    if joined is not None:
        uow.store(NumberStore).discard()
        receipt = msgspec.structs.replace(save(joined, uow), repeated=True)
    else:
        save(outcome, uow)
        receipt = new.receipt_with_danger()
    for react in AFTER_REPORT.collect():
        react((joined or outcome).case, command, uow)
    return receipt


def _choose_place(command: commands.ReportCase, uow: UnitOfWork) -> str | None:
    """Return the code of a report's place, or None if the report gives only a building or a household.

    A report without any place gets the community of the clerk who enters it, or else the unknown place.
    """
    if command.grid_code or command.building or command.household:
        return command.grid_code
    is_window = uow.principal.has(Role.CLERK) and not uow.principal.has(Role.HOTLINE)
    community = uow.principal.scope.get("community") if is_window else None
    return community or UNKNOWN_PLACE


def _add_mention(context: ReportContext, mention: PlaceMention | None, uow: UnitOfWork) -> ReportContext:
    """Add to a report's context the place that its words mention.

    The mention is dropped if it says nothing new, because the report's own place lies within the mentioned
    one. A mention of the reporter's home is kept even then.
    """
    mentioned = find_area(uow, mention.code) if mention else None
    own = context.grid
    if mention is None or mentioned is None or own is None:
        return context
    if mention.source is not MentionSource.HOME and mentioned.code in list_codes_around(uow, own.code):
        return context
    # The staff of the mentioned place would read the report too, so it is screened for their names.
    with_staff = msgspec.structs.replace(own, staff=(*own.staff, *mentioned.staff))
    return context._replace(grid=with_staff, mention=msgspec.structs.replace(mention, code=mentioned.code))


def _join(case: Case, timeline: Sequence[Entry], *, chosen: UUID | None, uow: UnitOfWork) -> Outcome | None:
    """Let a feature attach a new report to an incident; return None if none does."""
    for join in JOIN_REPORT.collect():
        if outcome := join(case, timeline, chosen, uow):
            return outcome
    return None


def _is_complaint_category(code: str | None, uow: UnitOfWork) -> bool:
    """Return whether a code is for complaints about staff, even a retired one, which a danger may name."""
    named = uow.store(CategoryStore).get(code) if code is not None and is_code(code) else None
    return named is not None and named.traits.procedure is Procedure.COMPLAINT


def _choose_complaint_category(named: str | None, uow: UnitOfWork) -> str | None:
    """Return the named category if it is one of complaints about staff, and otherwise the default one."""
    category = find_category(uow, named)
    if category is None or category.traits.procedure is not Procedure.COMPLAINT:
        category = find_category_serving(uow, Purpose.STAFF_COMPLAINT)
    return None if category is None else category.code


def settle_on_spot(command: commands.SettleOnSpot, uow: UnitOfWork) -> CaseReceipt:
    """当场解决: create and close a case that a grid worker has settled on the spot."""
    check_id_unused(uow, command.case_id)
    context = load_report_context(uow, command.grid_code, command.category)
    return save(reporting.settle_on_spot(command, uow.principal, context, now=uow.now), uow)


def ask_reporter(command: commands.AskReporter, uow: UnitOfWork) -> CaseReceipt:
    """请上报人补充: ask the reporter for more information."""
    case = load_for_command(uow, command.case_id)
    calendar = uow.store(WorkingYears).calendar
    return save(triage.ask_reporter(case, command, uow.principal, calendar, now=uow.now), uow)


def correct_place(command: commands.CorrectPlace, uow: UnitOfWork) -> CaseReceipt:
    """更正地点: correct the point, address or grid of a case."""
    case = load_for_command(uow, command.case_id)
    grid = None if command.grid_code is None else find_area(uow, command.grid_code)
    around = list_codes_around(uow, grid.code) if grid else ()
    correct = partial(
        corrections.correct_place, principal=uow.principal, grid=grid, around=around, now=uow.now
    )
    receipt = save(correct(case, command), uow)
    for repeat in REPEAT_STEP.collect():
        repeat(case, partial(correct, command=msgspec.structs.replace(command, expected_version=None)), uow)
    return remits.reassign_if_moved(receipt, uow)


def support(command: commands.SupportCase, uow: UnitOfWork) -> CaseReceipt:
    """附议: add the caller to the supporters of a case."""
    supporters = uow.store(SupporterStore)
    case = load_for_command(uow, command.case_id)
    joined = SupportedCase(case, supporters.get(command.case_id) or ())
    outcome = merging.support(joined, command, uow.principal, now=uow.now)
    if outcome is None:
        return case.receipt()
    supporters.put(command.case_id, outcome.supporters)
    return save(outcome.decided, uow)


def merge(command: commands.MergeCase, uow: UnitOfWork) -> CaseReceipt:
    """并案: merge a case into a main case. The main case is locked too, so it cannot close meanwhile."""
    supporters = uow.store(SupporterStore)
    case = load_for_command(uow, command.case_id)
    master = uow.store(CaseStore).get(command.master_id)
    outcome = merging.merge(
        SupportedCase(case, supporters.get(command.case_id) or ()),
        None if master is None else SupportedCase(master, supporters.get(command.master_id) or ()),
        command,
        uow.principal,
        now=uow.now,
    )
    supporters.put(command.master_id, outcome.supporters)
    merged = uow.store(MergedStore)
    merged.put(command.master_id, (*(merged.get(command.master_id) or ()), command.case_id))
    return remits.reassign_if_blamed(
        save(outcome.decided, uow), "\n".join((case.report.text, *case.report.later_words)), uow
    )


def split(command: commands.SplitCase, uow: UnitOfWork) -> CaseReceipt:
    """分件: split off a second case, which inherits the time limit if the original is still unclassified."""
    check_id_unused(uow, command.second_id)
    case = load_for_command(uow, command.case_id)
    waits = uow.store(WaitStore)
    grid = get_current_area(uow, case)
    recognised = get_recogniser(uow).recognise(command.text[:MAX_TEXT_LENGTH])
    number = take_case_number(uow, grid.district)
    outcome = splitting.split(case, command, uow.principal, grid, number, recognised=recognised, now=uow.now)
    save(outcome.first, uow)
    receipt = save(outcome.second, uow)
    wait = waits.get(case.case_id)
    if wait is not None and case.state is State.REPORTED:
        waits.put(command.second_id, msgspec.structs.replace(wait, case_id=command.second_id))
    return receipt


def classify(command: commands.ClassifyCase, uow: UnitOfWork) -> CaseReceipt:
    """分类: assign a category and departments, as chosen by a dispatcher."""
    command = later_words.write_down(command, uow)
    case = load_for_command(uow, command.case_id)
    outcome = triage.classify(
        case,
        command,
        uow.principal,
        remits.find_category_for(case, command.category, uow),
        unknown_departments=find_unknown_departments(uow, _list_department_codes(command)),
        area=_find_accepted_area(case, command, uow),
        is_rescue=case.danger.is_active and get_recogniser(uow).is_rescue(command.category, None),
        now=uow.now,
    )
    remits.check_named(outcome.case, command.lead, command.co_handlers, uow)
    return save_classification(outcome, uow)


def _find_accepted_area(case: Case, command: commands.ClassifyCase, uow: UnitOfWork) -> Area | None:
    """Return the place that a dispatcher names, or else the mentioned one. Raises: UnknownGrid."""
    if not command.grid:
        return find_area(uow, case.place.mention.code) if case.place.mention else None
    if (area := find_area(uow, command.grid)) is None:
        raise UnknownGrid
    return area


def archive(command: commands.ArchiveCase, uow: UnitOfWork) -> CaseReceipt:
    """归档: seal and archive a closed case."""
    case = load_for_command(uow, command.case_id)
    outcome = archiving.archive(
        case,
        uow.store(Timeline).timeline_of(case),
        uow.principal,
        expected_version=command.expected_version,
        salt=token_bytes(SALT_BYTES),
        now=uow.now,
    )
    return save(outcome, uow)


def note_passing(event: WorkOrderPassedDown, uow: UnitOfWork) -> None:
    """转派: record the community to which a street has passed the order, so that it may read the case."""
    case = load_for_event(uow, event.case_id)
    passed = PassedOrder(event.order_id, event.passed_to) if event.passed_to else None
    interests = replace(case.interests, passed_order=passed)
    uow.store(CaseStore).put(case.case_id, case.with_changes(interests=interests))


def create_from_resolution(fact: ResolutionCertified, uow: UnitOfWork) -> None:
    """Create a case from a meeting's resolution. Raises: UnknownPlaceError, which parks the event."""
    case = uow.store(CaseStore).get(fact.case_id)
    if case is not None:
        save(external_events.record_repeated_resolution(case, fact, now=uow.now), uow)
        return
    context = load_report_context(uow, fact.grid, fact.category)
    if context.grid is None or context.category is None:
        raise UnknownPlaceError(f"{fact.grid}, {fact.category}")
    if context.category.traits.meaning != (fact.meaning or FIRST_MEANING):
        context = context._replace(category=None)
    save(reporting.create_from_resolution(fact, context, now=uow.now), uow)


def _make_command_handler(decision: Callable[..., Outcome]) -> Callable[[Any, UnitOfWork], CaseReceipt]:
    """Return a handler for a step that needs only the case, the command and the caller."""

    def handle(command: Any, uow: UnitOfWork) -> CaseReceipt:
        return save(
            decision(load_for_command(uow, command.case_id), command, uow.principal, now=uow.now), uow
        )

    return handle


def _collect_decisions() -> dict[type[commands.CaseCommand], Callable[..., Outcome]]:
    """Return the `DECISIONS` of all modules in `steps/`. These commands need no handler of their own."""
    modules = (import_module(each.name) for each in iter_modules(steps.__path__, f"{steps.__name__}."))
    return {kind: step for module in modules for kind, step in getattr(module, "DECISIONS", {}).items()}


def _make_event_handler(effect: Callable[..., Outcome]) -> Callable[[Any, UnitOfWork], None]:
    """Return a handler that applies an event to its case."""

    def handle(fact: Any, uow: UnitOfWork) -> None:
        outcome = effect(load_for_event(uow, fact.case_id), fact, now=uow.now)
        save(outcome, uow)
        for react in AFTER_EVENT.collect():
            react(outcome.case, uow)

    return handle


def check_id_unused(uow: UnitOfWork, case_id: UUID) -> None:
    """Check that no case has this id. Raises: Conflict."""
    if uow.store(CaseStore).get(case_id) is not None:
        raise Conflict(case_id=str(case_id))


def load_report_context(
    uow: UnitOfWork, place_code: str | None, category_code: str | None, *, any_level: bool = False
) -> ReportContext:
    """Look up the place and the category of a new case, and allocate its case number.

    A street or the district is accepted as the place only with `any_level`.
    """
    area = None if place_code is None else find_area(uow, place_code)
    grid = area if area and (any_level or area.is_local) else None
    number = "" if grid is None else take_case_number(uow, grid.district)
    return ReportContext(number=number, grid=grid, category=find_category(uow, category_code))


def _list_department_codes(command: commands.ClassifyCase) -> list[str]:
    """Return the codes of the lead and the co-handlers that a command names."""
    return [*([] if command.lead is None else [command.lead]), *command.co_handlers]


_PLACE = (PlaceStore, lambda command: filter_valid_codes(command.grid_code))
_CATEGORY = (CategoryStore, lambda command: filter_valid_codes(command.category))
_NEW = (OF_CASE, (PlaceStore, lambda fact: filter_valid_codes(fact.grid)), _CATEGORY)
_PHOTOS = (used_photos.UsedPhotos, lambda fact: used_photos.list_fingerprints(getattr(fact, "evidence", ())))
_REPORT = (OF_CASE, _PLACE, _CATEGORY)
COMMANDS = (
    command(
        commands.ReportCase,
        report,
        loads=(
            *_REPORT,
            (repeated_reports.SameWords, repeated_reports.list_prefetch_keys),
            (repeated_reports.JoinedReports, repeated_reports.list_joined_keys),
        ),
    ),
    command(commands.SettleOnSpot, settle_on_spot, loads=_REPORT),
    command(commands.AskReporter, ask_reporter, loads=(OF_CASE,)),
    command(commands.SupportCase, support, loads=(OF_CASE, (SupporterStore, attrgetter("case_id")))),
    command(commands.CorrectPlace, correct_place, loads=(OF_CASE, _PLACE)),
    command(
        commands.MergeCase,
        allow_takeover(merge),
        # One statement locks both, in the order of their ids: two merges never wait for each other.
        loads=tuple(
            (store, lambda command: [command.case_id, command.master_id])
            for store in (CaseStore, SupporterStore)
        ),
    ),
    command(
        commands.SplitCase,
        split,
        loads=(
            (CaseStore, lambda command: [command.case_id, command.second_id]),
            (WaitStore, attrgetter("case_id")),
        ),
    ),
    command(
        commands.ClassifyCase,
        classify,
        loads=(
            OF_CASE,
            _CATEGORY,
            (DepartmentStore, lambda command: filter_valid_codes(*_list_department_codes(command))),
        ),
    ),
    *confidentiality.COMMANDS,
    *correction_handlers.COMMANDS,
    *later_words.COMMANDS,
    command(
        commands.RecordSatisfied,
        allow_takeover(_make_command_handler(return_visit.record_satisfied)),
        loads=(OF_CASE,),
    ),
    command(commands.ArchiveCase, archive, loads=(OF_CASE, (StoredTimelines, attrgetter("case_id")))),
    *(
        command(command_type, _make_command_handler(decision), loads=(OF_CASE,))
        for command_type, decision in _collect_decisions().items()
    ),
)
EVENTS = (
    *(
        on(fact, _make_event_handler(external_events.apply_order_event), loads=(OF_CASE, _PHOTOS))
        for fact in external_events.ORDER_STEPS
    ),
    on(WorkOrderPassedDown, note_passing, loads=(OF_CASE,)),
    on(ResolutionAdopted, _make_event_handler(external_events.apply_resolution), loads=(OF_CASE,)),
    on(ResolutionDeclined, _make_event_handler(external_events.close_by_conference), loads=(OF_CASE,)),
    on(ResolutionCertified, create_from_resolution, loads=_NEW),
)
