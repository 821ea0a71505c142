"""Counts of the work orders that are open in each grid and department."""

import sqlalchemy as sa

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Forbidden
from contracts.dispatch.queries import (
    CountDepartmentOrders,
    CountOpenOrders,
    DepartmentOrders,
    OpenOrders,
)
from contracts.vocabulary import Role

_OF_GRIDS = sa.text(
    "SELECT grid, count(*) FROM work_order WHERE state IN ('offered', 'signed', 'suspended') GROUP BY grid"
)
_OF_DEPARTMENTS = sa.text("""
SELECT p.department, count(*) FROM work_order_part p JOIN work_order o ON o.id = p.order_id
WHERE p.open AND NOT o.sandbox GROUP BY p.department
""")


def count_open_orders(database: Database, principal: Principal, _query: CountOpenOrders) -> OpenOrders:
    """Return how many orders are open in each grid. Raises: Forbidden."""
    if not principal.has(Role.DISPATCHER, Role.INSPECTOR):
        raise Forbidden
    with database.reading() as connection:
        return OpenOrders(grids=dict(connection.execute(_OF_GRIDS).all()))


def count_department_orders(
    database: Database, principal: Principal, _query: CountDepartmentOrders
) -> DepartmentOrders:
    """Return on how many orders each department has work to do. Raises: Forbidden."""
    if not principal.has(Role.OPERATOR, Role.DISPATCHER, Role.INSPECTOR):
        raise Forbidden
    with database.reading() as connection:
        return DepartmentOrders(departments=dict(connection.execute(_OF_DEPARTMENTS).all()))


QUERIES = (
    answer(CountOpenOrders, count_open_orders),
    answer(CountDepartmentOrders, count_department_orders),
)
