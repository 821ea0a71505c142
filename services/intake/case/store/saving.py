"""Loading and saving cases, shared by all handlers."""

from functools import partial
from operator import attrgetter
from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.data.working_years import WorkingYears
from chassis.local_time import to_local_day
from chassis.refusal import NotFound
from contracts.envelope import uuid7
from contracts.intake.events import CaseAmended
from contracts.intake.views.cases import CaseReceipt
from contracts.registry.remits import RemitKind
from contracts.vocabulary import Role, get_district_code
from services.intake import metrics
from services.intake.case.access.four_eyes import list_next_roles
from services.intake.case.hooks import AFTER_SAVE, BEFORE_SAVE
from services.intake.case.lifecycle.advancing import Actor, Outcome
from services.intake.case.lifecycle.procedure_guards import add_successors
from services.intake.case.lifecycle.time_limits import has_time_limit, reassign_wait, start_wait
from services.intake.case.model.case import Case
from services.intake.case.model.categorising import is_category_of
from services.intake.case.model.errors import UnknownCaseError
from services.intake.case.model.states import FOLLOWED_UP, By
from services.intake.case.steps import confidentiality, inheritance, readers, window_code
from services.intake.case.store.repository import (
    CaseStore,
    MergedStore,
    NumberStore,
    Seals,
    SeparatedStore,
    SupporterStore,
    Timeline,
    WaitStore,
)
from services.intake.case.store.used_photos import note_photos
from services.intake.reference.repository import (
    DepartmentStore,
    PlaceStore,
    find_area,
    find_category,
    find_district_code,
)
from services.intake.reference.values import Area, Category
from services.vacancies import load_vacancies

_WAITING = attrgetter("state", "work.returned", "waits_until", "awaits_window")


def load_for_command(uow: UnitOfWork, case_id: UUID) -> Case:
    """Load the case that a command refers to. Raises: NotFound."""
    case = uow.store(CaseStore).get(case_id)
    if case is None:
        raise NotFound
    if case.recused:
        # Departments can be merged at any time while a review is under way.
        return add_successors(case, DepartmentStore.fetch(uow.connection, DepartmentStore.select()))
    return case


def load_for_event(uow: UnitOfWork, case_id: UUID) -> Case:
    """Load the case that an event refers to. Raises: UnknownCaseError."""
    case = uow.store(CaseStore).get(case_id)
    if case is None:
        # Without a case there is no timeline to record it in: the message is parked for an operator.
        raise UnknownCaseError(str(case_id))
    return case


def is_followed(uow: UnitOfWork, case_id: UUID) -> bool:
    """Return whether a locked case has merged reports or supporters."""
    supporters = uow.store(SupporterStore).get(case_id) or ()
    return bool(uow.store(MergedStore).get(case_id)) or any(each.affected for each in supporters)


def get_current_area(uow: UnitOfWork, case: Case) -> Area:
    """Return the area in which a case lies, even if that is no longer in force."""
    if (area := find_area(uow, case.place.grid)) is not None:
        return area
    district = find_district_code(uow.connection) or get_district_code(case.number)
    return Area(code=case.place.grid, community=case.place.community, district=district)


def load_staff(uow: UnitOfWork, case: Case) -> tuple[str, ...]:
    """Return the names of the staff at a case's place, to check whether its words mention one of them."""
    place = uow.store(PlaceStore).get(case.place.grid)
    return () if place is None else place.staff


def list_vacant_roles(uow: UnitOfWork, grid: str, community: str, lead: str | None) -> tuple[Role, ...]:
    """Return the roles that nobody at this place can fill for a case's check or return visit.

    If the lead is a street office, the clerk counts as vacant too, because a clerk may not judge the work of
    their own street.
    """
    vacant = load_vacancies(uow).list_roles_at(grid, community)
    if lead is None or Role.CLERK in vacant:
        return vacant
    unit = uow.store(DepartmentStore).get(lead)
    is_street = unit is not None and unit.remit is not None and unit.remit.kind is RemitKind.STREET
    return (*vacant, Role.CLERK) if is_street else vacant


def take_case_number(uow: UnitOfWork, district: str) -> str:
    """Allocate the day's next case number."""
    day = to_local_day(uow.now)
    return f"{district}-{day:%Y%m%d}-{uow.store(NumberStore).next_on(day):06d}"


def save(outcome: Outcome, uow: UnitOfWork) -> CaseReceipt:
    """Save an outcome: the case, its timeline entries, time limit, seal and events.

    Every step ends here, so this function also screens text added after the report, and copies new privacy
    limits to linked cases.
    """
    before = uow.store(CaseStore).get(outcome.case.case_id)
    case = _write(outcome, before, uow)
    if before is not None:
        _pass_on_privacy(case, before, uow)
    return case.receipt()


def _pass_on_privacy(case: Case, before: Case, uow: UnitOfWork) -> None:
    """Apply a case's new privacy to the cases linked to it.

    Cases that were made from this case inherit its audience. A confidential mark is also copied to the case
    from which this one was split, because the two share their files.
    """
    is_marked = case.confidential and (
        case.confidential_by != before.confidential_by or not before.confidential
    )
    is_narrowed = inheritance.has_more_to_pass_on(case, before)
    if not (is_marked or is_narrowed):
        return
    principal = uow.context.principal
    store = uow.store(CaseStore)
    actor = Actor(
        case.confidential_by or By.DISPATCHER, uow.now, None if principal is None else principal.account
    )
    done, pending = {case.case_id}, [case]
    while pending:
        source = pending.pop()
        is_new = source is case and before.work.lead is None
        households = () if is_new else uow.store(SeparatedStore).get(source.case_id) or ()
        linked = (store.get(each) for each in (*source.split_with, *households) if each not in done)
        for other in filter(None, linked):
            done.add(other.case_id)
            step = confidentiality.apply_mark(other, actor) if is_marked else Outcome(other, (), ())
            if is_narrowed and (other.case_id in households or inheritance.is_made_from(other, source)):
                step = step._replace(case=inheritance.inherit(step.case, source))
            if step.case != other:
                pending.append(_write(step, other, uow))


def _write(outcome: Outcome, before: Case | None, uow: UnitOfWork) -> Case:
    """Store an outcome's case, time limit, timeline entries and seal, and emit its events.

    This also screens added text and flags reused photos.
    """
    if before is not None:
        outcome = readers.update_readers(outcome, before, partial(load_staff, uow, outcome.case), now=uow.now)
    for amend in (note_photos, *BEFORE_SAVE.collect(), _note_vacancies):
        outcome = amend(outcome, before, uow)
    case = outcome.case
    _update_time_limit(case, before, uow)
    uow.store(CaseStore).put(case.case_id, case)
    for react in AFTER_SAVE.collect():
        react(case, before, uow)
    timeline = uow.store(Timeline)
    for entry in outcome.entries:
        timeline.append(window_code.flag_window_code(entry, uow.context.principal))
        if entry.late:
            uow.after_commit(partial(metrics.count_late, entry.step))
    if outcome.seal is not None:
        uow.store(Seals).append(outcome.seal)
    subject = str(case.case_id)
    for sequence, event in enumerate(outcome.events, case.emitted - len(outcome.events) + 1):
        uow.outbox.event(event, subject=subject, sequence=sequence, ordering_key=subject)
    if outcome.events:
        uow.after_commit(partial(metrics.count_steps, outcome.events, outcome.waited_s))
    # Dispatch has told the pages of its order's steps.
    elif before is not None and any(not each.step.startswith("work_order.") for each in outcome.entries):
        refresh_pages(case, uow, of_reporter=True)
    return case


def refresh_pages(case: Case, uow: UnitOfWork, *, of_reporter: bool) -> None:
    """Publish an event that makes browsers reload a case, after a change that has no event of its own.

    With `of_reporter`, the pages of its reporter and its submitter reload too.
    """
    event = CaseAmended(
        case_id=case.case_id,
        community=case.place.community,
        grid=case.place.grid,
        at=uow.now,
        restriction=case.restriction,
        lead=case.work.lead,
        co_handlers=case.work.co_handlers,
        reporter_id=case.report.reporter_id if of_reporter else None,
        submitter_id=case.report.submitter_id if of_reporter else None,
        place_unconfirmed=case.is_place_unconfirmed,
        watch_alarm=case.is_watch_alarm,
    )
    # The event is no part of the case's own sequence, so it gets a subject of its own.
    subject = str(uuid7())
    uow.outbox.event(event, subject=subject, sequence=1, ordering_key=subject)


def _note_vacancies(outcome: Outcome, _before: Case | None, uow: UnitOfWork) -> Outcome:
    """Update the vacant roles of a case that waits for its check or return visit, and of its events."""
    case = outcome.case
    if case.state not in FOLLOWED_UP:
        return outcome
    vacant = list_vacant_roles(uow, case.place.grid, case.place.community, case.work.lead)
    if vacant == case.interests.vacant_roles:
        return outcome
    case = case.with_changes(interests=replace(case.interests, vacant_roles=vacant))
    roles = tuple(map(Role, list_next_roles(case)))
    events = (replace(e, next_roles=roles) if hasattr(e, "next_roles") else e for e in outcome.events)
    return outcome._replace(case=case, events=tuple(events))


def _update_time_limit(case: Case, before: Case | None, uow: UnitOfWork) -> None:
    """End the old time limit and start the new one when a case changes its state or its owner."""
    if before is not None and _WAITING(before) == _WAITING(case):
        has_new_owner = (list_next_roles(before), before.restriction.accused_role) != (
            list_next_roles(case),
            case.restriction.accused_role,
        )
        if has_new_owner and (wait := uow.store(WaitStore).get(case.case_id)):
            uow.store(WaitStore).put(case.case_id, reassign_wait(wait, case))
        return
    if has_time_limit(case):
        calendar = uow.store(WorkingYears).calendar
        uow.store(WaitStore).put(case.case_id, start_wait(case, calendar, known_at=uow.now))
    elif before is not None and has_time_limit(before):
        uow.store(WaitStore).put(case.case_id, None)


def find_own_category(uow: UnitOfWork, case: Case) -> Category | None:
    """Return a case's category if it is in force, so that a rule may route the case by it."""
    category = find_category(uow, case.classification.category)
    return category if is_category_of(case, category) else None
