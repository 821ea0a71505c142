"""Maps each command to its handler and to the data that a batch preloads."""

from collections.abc import Callable, Iterable
from typing import Any

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from chassis.processing.loading import Load
from contracts.dispatch import commands
from contracts.dispatch.views import OrderReceipt
from services.dispatch.responsibility.repository import Departments, Responsibilities
from services.dispatch.work_order import department_handlers, dispatcher_handlers, proceedings, sandbox
from services.dispatch.work_order.repository import Orders, Results, Statements

Handler = Callable[[Any, UnitOfWork], OrderReceipt]

_ORDER: Load = (Orders, lambda each: each.order_id)
_RESULT: Load = (Results, lambda each: each.result_id)
_STATEMENT: Load = (Statements, lambda each: each.statement_id)

# Steps that an officer takes through the HTTP API, or the department's software by a message on the bus.
DEPARTMENT_STEPS: dict[type[commands.OrderCommand], tuple[Handler, tuple[Load, ...]]] = {
    commands.SignOrder: (department_handlers.sign_order, (_ORDER,)),
    commands.ReturnOrder: (
        department_handlers.return_order,
        (_ORDER, _STATEMENT, (Departments, lambda each: _keep_safe_codes(each.suggested))),
    ),
    commands.AskExtension: (department_handlers.ask_extension, (_ORDER, _STATEMENT)),
    commands.AskSuspension: (department_handlers.ask_suspension, (_ORDER, _STATEMENT)),
    commands.CompletePart: (department_handlers.complete_part, (_ORDER, _RESULT)),
    commands.CompleteOrder: (department_handlers.complete_order, (_ORDER, _RESULT)),
}


def _keep_safe_codes(*codes: str | None) -> list[str]:
    """Return the codes that are safe to look up: neither None nor containing NUL."""
    return [code for code in codes if code is not None and "\0" not in code]


def _with_sandbox_approval(handler: Handler) -> Handler:
    """Wrap a handler so that a request made on a sandbox order is granted at once."""

    def handle(each: Any, uow: UnitOfWork) -> OrderReceipt:
        receipt = handler(each, uow)
        sandbox.grant_requests(receipt, uow)
        return receipt

    return handle


def _build_officer_routes() -> Iterable[CommandRoute]:
    for message, (handler, loads) in DEPARTMENT_STEPS.items():
        yield command(message, _with_sandbox_approval(handler), loads=loads)


COMMANDS: tuple[CommandRoute, ...] = (
    command(commands.HandInResult, department_handlers.hand_in_result, loads=(_ORDER, _RESULT)),
    command(commands.HandInStatement, department_handlers.hand_in_statement, loads=(_ORDER, _STATEMENT)),
    *_build_officer_routes(),
    command(commands.ConcludeOrder, proceedings.conclude_order, loads=(_ORDER,)),
    command(
        commands.RedirectOrder,
        dispatcher_handlers.redirect_order,
        loads=(_ORDER, (Departments, lambda each: _keep_safe_codes(each.department))),
    ),
    command(commands.RecallOrder, dispatcher_handlers.recall_order, loads=(_ORDER,)),
    command(commands.GrantExtension, dispatcher_handlers.grant_extension, loads=(_ORDER,)),
    command(commands.DenyExtension, dispatcher_handlers.deny_extension, loads=(_ORDER,)),
    command(commands.GrantSuspension, dispatcher_handlers.grant_suspension, loads=(_ORDER,)),
    command(commands.DenySuspension, dispatcher_handlers.deny_suspension, loads=(_ORDER,)),
    command(commands.ResumeOrder, dispatcher_handlers.resume_order, loads=(_ORDER,)),
    command(commands.AnswerForUnit, dispatcher_handlers.answer_for_unit, loads=(_ORDER,)),
    command(commands.ExcusePart, dispatcher_handlers.excuse_part, loads=(_ORDER,)),
    command(
        commands.MakeSandboxOrder,
        sandbox.make_sandbox_order,
        loads=(_ORDER, (Responsibilities, lambda each: _keep_safe_codes(each.category))),
    ),
)
