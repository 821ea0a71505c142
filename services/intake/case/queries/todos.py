"""The cases that wait for a member of staff, as to-dos."""

from collections.abc import Iterator

import sqlalchemy as sa

from chassis.data.sql import Expression, Query, inline, is_one_of
from chassis.features import SelectedTodos
from chassis.principal import Principal
from contracts.procedures import Procedure
from contracts.todos import TodoKind
from contracts.vocabulary import Role
from services.intake.case.access.conditions import is_visible
from services.intake.case.lists import conditions
from services.intake.case.lists.desks import COLLEAGUES, Desk, build_listing, list_desks, narrow_to_role
from services.intake.case.lists.filters import Filters
from services.intake.case.lists.listing import Listing
from services.intake.case.model.expressions import (
    IS_CONFIDENTIAL,
    IS_CURRENT_WAIT,
    IS_DENIED_DANGER,
    IS_OPEN,
    IS_POSSIBLE_DANGER,
    IS_UNANSWERED_DANGER,
    NEXT_DUE_AT,
    PROCEDURE,
)
from services.intake.case.model.states import UNRESOLVED, State
from services.intake.case.model.tables import cases, waits
from services.todos import select_todos
from services.visibility import get_visibility

c = cases.c
# A danger that has been dealt with is no more urgent than other work.
_IS_DANGER = sa.and_(c.danger, is_one_of(c.state, UNRESOLVED))
_KIND_OF_STATE = {
    State.REPORTED: TodoKind.TRIAGE,
    State.AWAITING_REPORTER: TodoKind.QUESTION,
    # While its order is returned or recalled. Intake keeps the time limit, and the gateway adds the order.
    State.CLASSIFIED: TodoKind.REDIRECT,
    State.AWAITING_CONFERENCE: TodoKind.CONFERENCE,
}
# What follows a mediation is a call on its parties, not a check.
_IS_VISIT = sa.or_(c.state == inline(State.CHECKED), inline(Procedure.DISPUTE) == PROCEDURE)
_FOLLOW_UP = sa.case((_IS_VISIT, inline(TodoKind.VISIT)), else_=inline(TodoKind.CHECK))
_REDACTION = sa.case((IS_CONFIDENTIAL, inline(TodoKind.REDACTION)), else_=inline(TodoKind.RELEASE))


def select_cases(kind: TodoKind | Expression, listing: Listing, **columns: Expression) -> Query:
    """Select the cases of a list as to-dos. The gateway adds what the caller may read of their words."""
    usual = {
        **{name: c[name] for name in ("case_id", "number", "state", "community", "grid")},
        "subject_id": c.case_id,
        "department": c.lead,
        "since": c.state_since,
        "due_at": NEXT_DUE_AT,
        "city_due_at": c.city_due_at,
        "danger": _IS_DANGER,
        "certain": sa.and_(_IS_DANGER, IS_POSSIBLE_DANGER.is_not(sa.true())),
        "danger_denied": sa.and_(_IS_DANGER, IS_DENIED_DANGER),
        "resembles_danger": c.resembles_danger,
        "confidential": IS_CONFIDENTIAL,
    }
    return (
        select_todos(kind, **usual | columns)
        .outerjoin_from(cases, waits, IS_CURRENT_WAIT)
        .where(is_visible(listing.seen), conditions.passes_filters(listing))
    )


def _select_for_dispatcher(principal: Principal) -> Iterator[Query]:
    def select(kind: TodoKind | Expression, filters: Filters, **columns: Expression) -> Query:
        return select_cases(kind, build_listing(get_visibility(principal), filters), **columns)

    # One scan of the open cases finds all that wait in one of these states.
    kind = sa.case(*((c.state == inline(state), inline(each)) for state, each in _KIND_OF_STATE.items()))
    since = sa.case(
        (c.state == inline(State.REPORTED), c.reported_at),
        else_=sa.func.coalesce(waits.c.since, c.state_since),
    )
    due_at = sa.func.least(sa.case((IS_UNANSWERED_DANGER, c.danger_due_at)), NEXT_DUE_AT)
    yield select(kind, Filters(unfinished=True, at_window=False), since=since, due_at=due_at).where(
        is_one_of(c.state, _KIND_OF_STATE), sa.or_(c.state != inline(State.CLASSIFIED), c.returned)
    )
    yield select(TodoKind.DANGER, Filters(), due_at=c.danger_due_at).where(IS_UNANSWERED_DANGER)
    yield select(TodoKind.UNHEARD, Filters(unheard=True), due_at=sa.func.coalesce(c.listen_by, NEXT_DUE_AT))
    yield select(_REDACTION, Filters(to_redact=True))
    yield select(TodoKind.TIME_CLAIM, Filters(time_claimed=True), due_at=sa.null())


def _select_follow_ups(principal: Principal) -> Iterator[Query]:
    desks = list_desks(principal)
    listings = [desks[each] for each in (Desk.CHECKS, Desk.VISITS) if each in desks]
    for role in (Role.COMMITTEE, Role.DISPATCHER):
        if principal.has(role):
            visibility = narrow_to_role(role, get_visibility(principal))
            listings.append(build_listing(visibility, Filters(follow_up=principal.account)))
    attempts = sa.func.nullif(sa.func.jsonb_array_length(c.attempts), inline(0))
    return (select_cases(_FOLLOW_UP, each, count=attempts) for each in listings)


def _select_applications(principal: Principal) -> Iterator[Query]:
    yield select_cases(TodoKind.APPLICATION, list_desks(principal)[Desk.WINDOW])


def _select_archivable(principal: Principal) -> Iterator[Query]:
    yield select_cases(TodoKind.ARCHIVE, list_desks(principal)[Desk.ARCHIVE])


def _select_handed_over(principal: Principal) -> Iterator[Query]:
    yield select_cases(TodoKind.HANDED_OVER, list_desks(principal)[Desk.HANDED_OVER]).where(IS_OPEN)


TODOS = (
    SelectedTodos(
        (
            *(TodoKind.TRIAGE, TodoKind.CONFERENCE, TodoKind.DANGER, TodoKind.UNHEARD, TodoKind.REDACTION),
            *(TodoKind.RELEASE, TodoKind.TIME_CLAIM, TodoKind.QUESTION, TodoKind.REDIRECT),
        ),
        (Role.DISPATCHER,),
        _select_for_dispatcher,
    ),
    SelectedTodos(
        (TodoKind.CHECK, TodoKind.VISIT),
        (Role.GRID_WORKER, Role.CLERK, Role.COMMITTEE, Role.DISPATCHER, Role.INSPECTOR),
        _select_follow_ups,
    ),
    SelectedTodos((TodoKind.APPLICATION,), (Role.CLERK,), _select_applications),
    SelectedTodos((TodoKind.ARCHIVE,), (Role.ARCHIVIST,), _select_archivable),
    SelectedTodos((TodoKind.HANDED_OVER,), COLLEAGUES, _select_handed_over),
)
