"""Finds the orders that nobody in their unit can see."""

import sqlalchemy as sa

from chassis.data.sql import Condition, Expression, has_key, inline
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import COMMUNITY_WORK
from services.dispatch.responsibility.repository import department
from services.dispatch.work_order.models import BY_SOFTWARE, work_order_timeline
from services.dispatch.work_order.work_order import WorkOrder
from services.vacancies import vacancies


def lacks_account(unit: Expression) -> Condition:
    """Return the condition that no account handles the orders of a department or a community."""
    return has_key(sa.select(vacancies.c.units).scalar_subquery(), unit).is_(True)


def is_unattended(code: Expression, community: Expression) -> Condition:
    """Return the condition that the department `code` has neither an account nor software to answer with.

    All communities share one code, so for that code the accounts of `community` count. A queue does not prove
    that there is software, since every built-in department has one. A department therefore has software only
    once that software has taken a step on some order.
    """
    unit = sa.case((code == inline(COMMUNITY_WORK), community), else_=code)
    steps = work_order_timeline.alias("by_software")
    has_answered = sa.exists().where(steps.c.by == department.c.code, BY_SOFTWARE)
    with_software = sa.select(department.c.code).where(
        ~department.c.browser_only, ~department.c.removed, has_answered
    )
    return sa.and_(lacks_account(unit), code.not_in(with_software))


def has_unattended_lead(order: WorkOrder, uow: UnitOfWork) -> bool:
    """Return whether an order's lead has neither an account nor software with which to answer."""
    lead, community = (sa.literal(each, sa.Text) for each in (order.lead, order.community))
    return bool(uow.connection.scalar(sa.select(is_unattended(lead, community))))
