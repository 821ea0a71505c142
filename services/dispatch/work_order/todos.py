"""The orders that wait for a department or for the guidance centre, as to-dos."""

from collections.abc import Iterator
from datetime import datetime

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB, TIMESTAMP

from chassis.data.sql import Expression, Query, inline, is_one_of, json_at, text_at
from chassis.data.working_years import read_calendar
from chassis.features import SelectedTodos
from chassis.local_time import get_day_start, to_local_day
from chassis.principal import Principal
from contracts.procedures import Procedure
from contracts.todos import TodoKind
from contracts.vocabulary import Role, Urgency
from services.dispatch.responsibility.matrix import SANDBOX
from services.dispatch.work_order import reads
from services.dispatch.work_order.drafts.approvers import require_unit, select_approvers
from services.dispatch.work_order.lifecycle import Step
from services.dispatch.work_order.models import work_order_part, work_order_timeline
from services.dispatch.work_order.party import Waiting
from services.dispatch.work_order.unattended import is_unattended
from services.todos import NOW, select_todos

_part, _entry = work_order_part.c, work_order_timeline.c
_URGED = inline("$[*] ? (@.urged_at != null && @.department == $department)")
_PARTY = inline("$[*] ? (@.department == $department)")
_URGED_SINCE = sa.bindparam("urged_since", type_=TIMESTAMP(timezone=True))


def bind_urged_since(connection: Connection, now: datetime) -> dict[str, datetime]:
    """Return the parameter of `awaits_department`: one working day ago, or midnight if that is earlier."""
    calendar = read_calendar(connection)
    day_ago = calendar.find_moment(calendar.measure_work_until(now) - calendar.hours.length)
    return {_URGED_SINCE.key: min(day_ago, get_day_start(to_local_day(now)))}


def awaits_department(order: sa.FromClause) -> Expression:
    """Return the condition that the district has urged an order within a working day; never a danger."""
    is_urged = sa.exists().where(
        _entry.order_id == order.c.id,
        _entry.step == inline("urge"),
        _entry.at > _URGED_SINCE,
        is_one_of(text_at(_entry.detail, "role"), (Role.DISPATCHER, Role.INSPECTOR)),
    )
    return sa.and_(is_urged, ~order.c.danger)


def is_confidential(restriction: Expression) -> Expression:
    """Return whether the restriction of a case makes it confidential; NULL counts as false."""
    return sa.or_(
        json_at(restriction, "confidential") == inline("true"),
        text_at(restriction, "procedure") == inline(Procedure.COMPLAINT),
    )


def _select_orders(kind: TodoKind | Expression, orders: sa.Subquery, **columns: Expression) -> Query:
    order = orders.c
    department = columns.get("department", order.lead)
    of_department = sa.func.jsonb_build_object(inline("department"), department)
    usual = {
        **{name: order[name] for name in ("case_id", "number", "state", "category", "community", "grid")},
        "city_due_at": order.city_due_at,
        "subject_id": order.id,
        "order_id": order.id,
        "department": department,
        "since": order.offered_at,
        "danger": order.danger,
        "certain": sa.and_(order.danger, ~order.possible),
        "confidential": is_confidential(order.restriction),
        "urged": sa.func.jsonb_path_exists(order.parties, _URGED, of_department),
    }
    return select_todos(kind, **usual | columns).select_from(orders)


def _select_parts(kind: TodoKind, orders: sa.Subquery) -> Query:
    query = _select_orders(kind, orders, department=_part.department, due_at=_part.runs_to)
    return query.join(work_order_part, _part.order_id == orders.c.id)


def _select_own(principal: Principal) -> Iterator[Query]:
    """Select the to-dos for the orders of the caller's unit.

    A street also sees the orders that it has passed down. Only approvers see an order whose draft waits.
    """
    if (department := principal.department) is None:
        return
    orders = reads.select_visible(principal, department, drills=department == SANDBOX)
    of_part = sa.func.jsonb_build_object(inline("department"), _part.department)
    party = sa.func.jsonb_path_query_first(orders.c.parties, _PARTY, of_part, type_=JSONB)
    is_own = _part.department == department
    is_sent_back = text_at(party, "draft", "reason").is_not(None)
    is_drafted = text_at(party, "draft", "result_id").is_not(None) & ~is_sent_back
    answer_by = sa.cast(text_at(party, "passing", "answer_by"), TIMESTAMP(timezone=True))
    query = _select_orders(
        sa.case((is_drafted, inline(TodoKind.REVIEW)), else_=inline(TodoKind.ORDER)),
        orders,
        department=_part.department,
        due_at=sa.case((is_own | _part.runs_to.is_(None), _part.runs_to), else_=answer_by),
        assignee=sa.case((is_own, text_at(party, "assignee"))),
        crew=sa.case((is_own, text_at(party, "crew"))),
        passed_to=sa.case((is_own & reads.is_public(orders.c.restriction), _part.passed_to)),
        rework=(orders.c.cycle > inline(1)) | is_sent_back,
    )
    yield query.join(work_order_part, _part.order_id == orders.c.id).where(
        _part.open,
        reads.is_work_of(principal, orders, work_order_part),
        ~is_drafted | (is_own & _may_approve(principal, orders)),
    )


def _may_approve(principal: Principal, orders: sa.Subquery) -> Expression:
    """Build the condition that the caller may approve drafts: the opposite of `needs_approval`."""
    approvers = select_approvers(require_unit(principal))
    is_emergency = orders.c.danger | (orders.c.urgency == inline(Urgency.URGENT))
    return is_emergency | ~approvers.exists() | sa.literal(principal.account, sa.Uuid).in_(approvers)


def _select_to_decide(principal: Principal) -> sa.Subquery:
    """Select the orders for which the caller does the dispatcher's work.

    A dispatcher gets all visible orders. An inspector stands in on those whose case accuses the dispatchers.
    """
    orders = reads.select_visible(principal)
    if principal.has(Role.DISPATCHER):
        return orders
    stands_in = text_at(orders.c.restriction, "accused_role") == inline(Role.DISPATCHER)
    return sa.select(orders).where(stands_in).subquery()


def _select_requests(principal: Principal) -> Iterator[Query]:
    orders = _select_to_decide(principal)
    due_at = sa.select(sa.func.min(_part.runs_to)).where(_part.order_id == orders.c.id).scalar_subquery()
    asked_at = sa.cast(text_at(orders.c.request, "asked_at"), TIMESTAMP(timezone=True))
    query = _select_orders(TodoKind.APPROVAL, orders, since=asked_at, due_at=due_at)
    yield query.where(orders.c.waits == inline(Waiting.APPROVAL))


def _select_unattended(principal: Principal) -> Iterator[Query]:
    """Select a to-do for each open part whose unit has neither an account nor software to answer with."""
    orders = _select_to_decide(principal)
    query = _select_parts(TodoKind.UNATTENDED, orders)
    yield query.where(_part.open, is_unattended(_part.department, orders.c.community))


def _select_late(principal: Principal) -> Iterator[Query]:
    orders = reads.select_visible(principal)
    # An order is offered again for the first time when the time to sign for it has passed.
    sign_by = sa.select(sa.func.min(_entry.at)).where(
        _entry.order_id == orders.c.id, _entry.step == inline(Step.OFFER_AGAIN)
    )
    unsigned = _select_orders(TodoKind.UNSIGNED, orders, due_at=sign_by.scalar_subquery())
    yield unsigned.where(orders.c.waits == inline(Waiting.SIGNATURE), ~awaits_department(orders))
    late = _select_parts(TodoKind.OVERDUE, orders).where(~awaits_department(orders))
    yield late.where(_part.runs_to < NOW)
    yield late.where(
        orders.c.ended_at.is_(None), orders.c.city_due_at < NOW, _part.department == orders.c.lead
    )


TODOS = (
    SelectedTodos(
        (TodoKind.REVIEW, TodoKind.ORDER), (Role.DEPARTMENT, Role.CLERK, Role.COMMITTEE), _select_own
    ),
    SelectedTodos((TodoKind.APPROVAL,), (Role.DISPATCHER, Role.INSPECTOR), _select_requests),
    SelectedTodos((TodoKind.UNATTENDED,), (Role.DISPATCHER, Role.INSPECTOR), _select_unattended),
    SelectedTodos(
        (TodoKind.UNSIGNED, TodoKind.OVERDUE),
        (Role.DISPATCHER, Role.INSPECTOR),
        _select_late,
        bind_urged_since,
    ),
)
