"""Query handlers for recurring problems and hot places."""

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from contracts.intake.recurring_queries import (
    GetRecurringProblem,
    ListHotPlaceCases,
    ListHotPlaces,
    ListRecurringProblems,
)
from contracts.intake.titles import build_headline
from contracts.intake.views.recurring import (
    HotPlaceCases,
    HotPlaces,
    ProblemCase,
    RecurringProblem,
    RecurringProblems,
)
from services.intake.case.access.authority import may_see_location
from services.intake.case.access.disclosure import may_read
from services.intake.case.model.case import Case
from services.intake.case.store.repository import CaseStore
from services.intake.recurring import course, hot_places, reads
from services.intake.recurring.repository import Problems, load_stored_marker


def list_problems(
    database: Database, principal: Principal, query: ListRecurringProblems
) -> RecurringProblems:
    """Return a page of the problems that the caller may see. Raises: Invalid."""
    with database.snapshot() as connection:
        found = reads.list_summaries(connection, principal, query)
        marker = load_stored_marker(connection)
    return RecurringProblems(
        items=tuple(found[: query.limit]), more=len(found) > query.limit, grouped_cases=marker.cases
    )


def get_problem(database: Database, principal: Principal, query: GetRecurringProblem) -> RecurringProblem:
    """Return a problem with the cases that the caller may see. Raises: NotFound."""
    with database.snapshot() as connection:
        summary = reads.get_summary(connection, principal, query.problem_id)
        now = cell_now(connection)
        problem = Problems.find(connection, [query.problem_id])[query.problem_id]
        cases = CaseStore.find(connection, summary.case_ids)
    reported = [each.report.reported_at for each in cases.values()]
    closed = [each.ending.closed_at for each in cases.values() if each.ending.closed_at]
    return RecurringProblem(
        summary=summary,
        cases=tuple(_build_case_view(cases[each], principal) for each in summary.case_ids),
        closed=len(closed),
        came_back=course.count_recurrences(reported, closed),
        effect=course.measure_effect(problem, reported, now=now),
        split_from=problem.split_from,
        decisions=problem.decisions,
        at=now,
    )


def list_hot_places(database: Database, principal: Principal, query: ListHotPlaces) -> HotPlaces:
    """Return the estates and villages with the most cases that the caller may see."""
    with database.snapshot() as connection:
        return hot_places.list_places(connection, principal, query)


def list_hot_place_cases(database: Database, principal: Principal, query: ListHotPlaceCases) -> HotPlaceCases:
    """Return a page of the cases that count for an estate or a village."""
    with database.snapshot() as connection:
        ids = hot_places.list_case_ids(connection, principal, query)
        cases = CaseStore.find(connection, ids)
    items = tuple(_build_case_view(cases[each], principal) for each in ids[: query.limit])
    return HotPlaceCases(items=items, more=len(ids) > query.limit)


def _build_case_view(case: Case, principal: Principal) -> ProblemCase:
    exactly = may_see_location(principal, case.access_scope)
    return ProblemCase(
        case_id=case.case_id,
        number=case.number,
        excerpt=build_headline(case.report.text) if may_read(principal, case) else "",
        state=case.state,
        reported_at=case.report.reported_at,
        closed_at=case.ending.closed_at,
        building=case.place.building if exactly else None,
        point=case.place.point if exactly else None,
    )


QUERIES = (
    answer(ListRecurringProblems, list_problems),
    answer(GetRecurringProblem, get_problem),
    answer(ListHotPlaces, list_hot_places),
    answer(ListHotPlaceCases, list_hot_place_cases),
)
