"""The caller of a work order step, and its authorization. Pure."""

from typing import NamedTuple

from chassis.principal import Principal
from chassis.refusal import Forbidden
from services.dispatch.work_order.lifecycle import By, State, Step, roles_of


class Caller(NamedTuple):
    """The role and department of whoever takes a step."""

    role: By
    department: str = ""

    @property
    def name(self) -> str:
        """The name under which a step is recorded."""
        return self.department if self.role is By.DEPARTMENT else self.role


INTAKE, CENTRE, SYSTEM = Caller(By.INTAKE), Caller(By.DISPATCHER), Caller(By.SYSTEM)


def authorize_step(principal: Principal, step: Step, state: State | None) -> Caller:
    """Authorize the principal for a step and return it as a caller. Raises: Forbidden."""
    department = principal.department or ""
    for role in sorted(roles_of(step, state)):
        if department if role is By.DEPARTMENT else principal.has(role):
            return Caller(role, department)
    raise Forbidden(f"you may not take the step {step}")


def require_department(principal: Principal) -> str:
    """Return the code of the caller's department; a community's staff have none. Raises: Forbidden."""
    code = principal.scope.get("department")
    if code is None or not principal.has(By.DEPARTMENT):
        raise Forbidden("only a department may do this")
    return code
