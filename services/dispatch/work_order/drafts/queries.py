"""Queries for the terms of passing an order down, and for a unit's approvers."""

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.working_years import read_calendar
from chassis.principal import Principal
from chassis.processing.queries import answer
from contracts.dispatch.drafts import Approvers, GetApprovers, GetPassingTerms, PassingTerms
from services.dispatch.deadline.deadline import Clock
from services.dispatch.responsibility.repository import Departments
from services.dispatch.work_order import reads
from services.dispatch.work_order.decision import compute_community_due
from services.dispatch.work_order.drafts.approvers import list_approvers, require_unit
from services.dispatch.work_order.drafts.steps import find_passing_refusal
from services.dispatch.work_order.work_order import require_party
from services.vacancies import KEY, Vacancies, VacancyStore


def get_passing_terms(database: Database, principal: Principal, query: GetPassingTerms) -> PassingTerms:
    """Return the terms on which the caller could pass an order down. Raises: Forbidden, UnknownOrder."""
    with database.reading() as connection:
        found = reads.find_order(connection, query.order_id)
        order, code = require_party(found.order if found else None, principal)
        office = Departments.find(connection, [code]).get(code)
        vacancies = VacancyStore.find(connection, [KEY]).get(KEY) or Vacancies()
        clock = Clock(cell_now(connection), read_calendar(connection))
    return PassingTerms(
        streets=office.streets if office else (),
        vacant=vacancies.units,
        answer_by=compute_community_due(order, order.parties[0].term.due_at, clock),
        refusal=find_passing_refusal(order),
    )


def get_approvers(database: Database, principal: Principal, _query: GetApprovers) -> Approvers:
    """Return the approvers of the caller's unit. Raises: Forbidden."""
    with database.reading() as connection:
        return Approvers(accounts=list_approvers(connection, require_unit(principal)))


QUERIES = (answer(GetPassingTerms, get_passing_terms), answer(GetApprovers, get_approvers))
