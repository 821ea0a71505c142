"""Adding, removing and bringing back departments, for operators."""

from flask import Response
from msgspec.structs import replace

from contracts.dispatch.queries import CountDepartmentOrders
from contracts.registry.commands.departments import (
    AddDepartment,
    MoveCategories,
    RemoveDepartment,
    RestoreDepartment,
    SetDepartmentRemit,
)
from contracts.registry.queries.reference import ListDepartmentUses
from contracts.registry.views.reference import DepartmentUses, DepartmentView
from gateway.app_services import app_services, principal, send_command, send_query
from gateway.auth.access import OPERATOR
from gateway.http.headers import command_id
from gateway.http.parsing import check_path_code
from gateway.http.responses import answer
from gateway.routing.routes import Routes

routes = Routes("departments", "Adding, removing and restoring departments.")

_DEPARTMENT = "/departments/<code>"
_PROBLEMS = ("unknown_department", "unfit_reference", "key_reused")

routes.command(
    "/departments", AddDepartment, OPERATOR, status=201, problems=_PROBLEMS[1:], example={"name_zh": "林业局"}
)
routes.command(f"{_DEPARTMENT}/restoration", RestoreDepartment, OPERATOR, problems=_PROBLEMS, example={})
routes.command(
    f"{_DEPARTMENT}/categories/move",
    MoveCategories,
    OPERATOR,
    problems=_PROBLEMS,
    example={"department": "ZJJ"},
)
routes.command(
    f"{_DEPARTMENT}/remit",
    SetDepartmentRemit,
    OPERATOR,
    problems=_PROBLEMS,
    example={
        "remit": {"kind": "property", "supervisor": "ZJJ", "places": ["c01-g01"], "categories": ["0202"]}
    },
)


@routes.view("GET", "/departments", OPERATOR, answer=DepartmentUses)
def department_uses() -> Response:
    """Return the departments, including removed ones, with the categories and open orders that name them."""
    found = send_query(ListDepartmentUses())
    orders = send_query(CountDepartmentOrders()).departments
    items = (replace(each, open_orders=orders.get(each.department.code, 0)) for each in found.items)
    return answer(replace(found, items=tuple(items)))


@routes.view(
    "POST", f"{_DEPARTMENT}/removal", OPERATOR, answer=DepartmentView, problems=(*_PROBLEMS, "not_found")
)
def remove_department(code: str) -> Response:
    """Remove a department that no category, open order or appointment names. It gets no new orders.

    Its past work is kept, and its software's token is revoked.
    """
    command = command_id(principal().subject)
    code = check_path_code(code)
    orders = send_query(CountDepartmentOrders()).departments.get(code, 0)
    removed = send_command(RemoveDepartment(command_id=command, code=code, open_orders=orders))
    app_services().sessions.revoke_at(code)
    return answer(removed)
