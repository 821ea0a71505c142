"""Query handlers for canvasses. Progress is by building, and answers show their day but no time."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import date, datetime
from uuid import UUID

from msgspec import UNSET
from msgspec.structs import asdict, replace
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.principal import Principal, require_account_id
from chassis.processing.queries import answer
from chassis.refusal import NotFound
from contracts.registry.queries.canvasses import (
    DraftCanvassCase,
    GetCanvass,
    ListCanvasses,
    ListRunningCanvasses,
)
from contracts.registry.views.canvasses import (
    CanvassAnswerView,
    CanvassBuilding,
    CanvassCaseDraft,
    CanvassResult,
    CanvassSubject,
    CanvassSummaries,
    CanvassSummary,
    CanvassTargetView,
    CanvassView,
    ReportedHome,
    RunningCanvasses,
)
from contracts.vocabulary import Role
from services.registry.care.canvasses import repository
from services.registry.care.canvasses.at_risk import find_people_at_risk, sort_by_risk
from services.registry.care.canvasses.canvass import (
    ROLL_CALL_LIMIT,
    Answer,
    Canvass,
    Target,
    build_answer,
    count_results,
    derive_case_id,
    describe_answer,
    find_new_failures,
)
from services.registry.care.canvasses.repository import Canvasses, Progress, Targets
from services.registry.care.rounds import residents
from services.registry.care.rounds.authority import may_read_confidential, require_carer
from services.registry.care.rounds.diary_repository import Entries
from services.registry.care.rounds.lookups import list_grids, load_account_names, load_addresses
from services.registry.care.rounds.queries import list_own_grids
from services.registry.residents.people.authority import require_served_community
from services.registry.residents.people.facts import FACTS
from services.registry.residents.people.repository import PersonStore


class OffTheList(NotFound):
    """There is no such target in the grids that the caller looks after."""

    says = "this is no longer on your list; tell the service centre what you found"


def require_own_grid(connection: Connection, principal: Principal, building: str) -> str:
    """Return a building's grid, if the caller looks after it. Raises: Forbidden, OffTheList."""
    require_carer(principal)
    grid = repository.find_grid(connection, building)
    if grid is None or grid not in list_own_grids(connection, principal):
        raise OffTheList
    return grid


def load_community_progress(connection: Connection, principal: Principal, canvass_id: UUID) -> Progress:
    """Return the progress of a canvass in a clerk's community. Raises: Forbidden, NotFound."""
    grids = list_grids(connection, require_served_community(principal))
    found = repository.list_progress(connection, grids, only=canvass_id)
    if not found:
        raise NotFound
    return found[0]


def list_canvasses(database: Database, principal: Principal, _query: ListCanvasses) -> CanvassSummaries:
    """Return the canvasses of a clerk's community. Raises: Forbidden."""
    with database.reading() as connection:
        found = repository.list_progress(
            connection, list_grids(connection, require_served_community(principal))
        )
        canvasses = Canvasses.find(connection, [each.canvass_id for each in found])
        now = cell_now(connection)
    return CanvassSummaries(
        items=tuple(
            sorted(
                (_build_summary(canvasses[each.canvass_id], each, now) for each in found), key=_rank_summary
            )
        )
    )


def get_canvass(database: Database, principal: Principal, query: GetCanvass) -> CanvassView:
    """Return a canvass in a clerk's community. Raises: Forbidden, NotFound."""
    with database.reading() as connection:
        found = load_community_progress(connection, principal, query.canvass_id)
    return _load_and_log_access(database, principal, found)


def list_running(database: Database, principal: Principal, _query: ListRunningCanvasses) -> RunningCanvasses:
    """Return the running canvasses of the caller's grids. Raises: Forbidden."""
    require_carer(principal)
    with database.reading() as connection:
        found = repository.list_progress(connection, list_own_grids(connection, principal), running=True)
    views = (_load_and_log_access(database, principal, each) for each in found)
    return RunningCanvasses(items=tuple(sorted(views, key=_rank_summary)))


def draft_case(database: Database, principal: Principal, query: DraftCanvassCase) -> CanvassCaseDraft:
    """Return a draft report about the questions that failed for the first time.

    Raises: Forbidden, OffTheList, Invalid.
    """
    message = query.given
    with database.reading() as connection:
        target = Targets.find(connection, [message.target_id]).get(message.target_id)
        if target is None or target.canvass_id != message.canvass_id:
            raise OffTheList
        grid = require_own_grid(connection, principal, target.building)
        canvass = Canvasses.find(connection, [target.canvass_id])[target.canvass_id]
        recorded = build_answer(canvass, message, by=require_account_id(principal), now=cell_now(connection))
        (target,) = repository.follow_moves(connection, [target])
        building, household, moved_to = target.building, target.household, ""
        if household and repository.find_grid(connection, household) != grid:
            # A worker can only report in her own grid.
            household, moved_to = (
                None,
                f"现住{load_addresses(connection, {household})[household].zh}\n",
            )
        elif household:
            building = repository.find_building(connection, household)
    questions = find_new_failures(target, recorded)
    text = moved_to + describe_answer(canvass, target, replace(recorded, failed=questions))
    return CanvassCaseDraft(
        case_id=derive_case_id(target, questions) if questions else None,
        grid=grid,
        building=building,
        household=household,
        text=text,
        typed_from=len(text) - len(recorded.note),
        category=canvass.category,
        confidential=canvass.subject is not CanvassSubject.PREMISES,
        occurred_at=recorded.at,
        danger=True if canvass.incident_id else UNSET,
        report_id=(None if target.household else target.report_id) or UNSET,
    )


def _rank_summary(summary: CanvassSummary) -> tuple[bool, int, UUID]:
    day = summary.due_on.toordinal()
    return summary.is_ended, -day if summary.is_ended else day, summary.canvass_id


def _build_summary(canvass: Canvass, found: Progress, now: datetime) -> CanvassSummary:
    due_at = found.since + ROLL_CALL_LIMIT if canvass.incident_id and found.since else None
    is_past_due = due_at < now if due_at else canvass.due_on < to_local_day(now)
    return CanvassSummary(
        canvass_id=canvass.canvass_id,
        title=canvass.title,
        office=canvass.office,
        subject=canvass.subject,
        questions=canvass.questions,
        due_on=canvass.due_on,
        total=found.total,
        remaining=found.remaining,
        refused=found.refused,
        is_roll_call=canvass.incident_id is not None,
        is_ended=found.is_ended,
        is_overdue=not found.is_ended and found.remaining > 0 and is_past_due,
        due_at=due_at or UNSET,
    )


def _load_and_log_access(database: Database, principal: Principal, found: Progress) -> CanvassView:
    """Load a canvass, and log the access for each listed person and each door that has an answer."""
    with database.reading() as connection:
        now = cell_now(connection)
        today = to_local_day(now)
        canvass = Canvasses.find(connection, [found.canvass_id])[found.canvass_id]
        targets = repository.list_targets(connection, found)
        readable = add_diary_notes(connection, principal, canvass, targets)
        views = build_target_views(connection, found, targets=readable, today=today)
        if canvass.incident_id and not found.is_ended:
            views = sort_by_risk(
                _add_phone_flags(connection, views),
                find_people_at_risk(connection, found.buildings, today=today),
            )
        names = load_addresses(connection, {*found.buildings})
    doors = (each.household for each in targets if each.answers and each.person_id is None)
    residents.log_access(
        database, principal, doors, persons=(each.person_id for each in targets if each.person_id)
    )
    with_needs = (each.person.person_id for each in views if each.person and each.needs)
    residents.log_access(database, principal, (), persons=with_needs, fields=(FACTS,))
    by_building = defaultdict(list)
    questions = len(canvass.questions)
    for view in views:
        by_building[view.building].append(view)
    return CanvassView(
        **asdict(_build_summary(canvass, found, now)),
        counts=count_results(views, questions=questions),
        buildings=tuple(
            CanvassBuilding(
                code=each, name=names[each], counts=count_results(by_building[each], questions=questions)
            )
            for each in found.buildings
        ),
        targets=views,
    )


def _add_phone_flags(connection: Connection, views: Sequence[CanvassTargetView]) -> list[CanvassTargetView]:
    people = PersonStore.find(connection, {each.person.person_id for each in views if each.person})
    return [
        replace(each, has_phone=bool(each.person and people[each.person.person_id].phone)) for each in views
    ]


def add_diary_notes(
    connection: Connection, principal: Principal, canvass: Canvass, targets: Sequence[Target]
) -> list[Target]:
    """Replace the targets' notes with the current text of their diary entries.

    A note is left empty if the caller may not read it. A clerk may read the note of a failed check, unless
    the grid worker marked it confidential.
    """
    entries = Entries.find(connection, [recorded.entry_id for each in targets for recorded in each.answers])

    def note_of(target: Target, recorded: Answer) -> str:
        entry = entries.get(recorded.entry_id)
        if entry is None:
            return ""
        is_secret = target.is_marked_confidential(entry) if principal.has(Role.CLERK) else entry.confidential
        if is_secret and not may_read_confidential(principal, grid=entry.grid, author=entry.written_by):
            return ""
        latest = next(each for each in reversed(target.answers) if each.entry_id == recorded.entry_id)
        if recorded is not latest or entry.corrected_at is None:
            return recorded.note
        return entry.heard.removeprefix(describe_answer(canvass, target, replace(recorded, note=""))).strip()

    return [
        replace(
            each, answers=tuple(replace(recorded, note=note_of(each, recorded)) for recorded in each.answers)
        )
        for each in targets
    ]


def build_target_views(
    connection: Connection, found: Progress, *, targets: Sequence[Target], today: date
) -> tuple[CanvassTargetView, ...]:
    """Return the views of some targets, with masked names."""
    addresses = load_addresses(connection, {each.household or each.building for each in targets})
    people = residents.load_speakers(connection, (each.person_id for each in targets), today=today)
    authors = load_account_names(connection, {recorded.by for each in targets for recorded in each.answers})
    listed = {each.premises_id for _, each in repository.list_premises(connection, found.buildings)}
    results = {each.target_id: each.current.result for each in targets if each.current}
    results |= dict.fromkeys(repository.find_departed(connection, found), CanvassResult.GONE)
    return tuple(
        CanvassTargetView(
            target_id=each.target_id,
            building=each.building,
            household=each.household,
            address=addresses[each.household or each.building],
            person=people.get(each.person_id),
            premises=each.premises,
            is_unlisted=each.premises is not None and each.premises.premises_id not in listed,
            result=results.get(each.target_id),
            failed=each.failed,
            report=ReportedHome(case_id=each.report_id) if each.report_id else UNSET,
            needs_supplies=each.needs_supplies or UNSET,
            answers=tuple(
                _build_answer_view(recorded, authors.get(recorded.by, "")) for recorded in each.answers
            ),
        )
        for each in targets
    )


def _build_answer_view(recorded: Answer, author: str) -> CanvassAnswerView:
    return CanvassAnswerView(
        answer_id=recorded.answer_id,
        day=to_local_day(recorded.at),
        author=author,
        result=recorded.result,
        failed=recorded.failed,
        note=recorded.note,
        corrects=recorded.corrects,
        case_id=recorded.case_id,
        needs_supplies=recorded.needs_supplies or UNSET,
    )


QUERIES = (
    answer(ListCanvasses, list_canvasses),
    answer(GetCanvass, get_canvass),
    answer(ListRunningCanvasses, list_running),
    answer(DraftCanvassCase, draft_case),
)
