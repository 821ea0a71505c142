"""The steps of a department's officer 经办人. A department's software uses the bus instead.

The body of a step may contain its statement or result. That is submitted first, with ids derived from the
same idempotency key, so that a retry repeats nothing.
"""

from collections.abc import Callable
from typing import Any
from uuid import UUID

from flask import Response
from marshmallow import Schema

from contracts.dispatch import commands
from contracts.dispatch.commands import StatementKind
from contracts.dispatch.views import OrderReceipt
from gateway.app_services import principal, send_command
from gateway.auth.access import HANDLERS
from gateway.http.headers import command_id, derived_id, expected_version
from gateway.http.responses import answer
from gateway.routes import evidence
from gateway.routes.common import WORDS
from gateway.routes.dispatch.department import ORDER
from gateway.routes.dispatch.results import RESULT
from gateway.routing.routes import Routes
from gateway.schemas import department as schemas

routes = Routes("officer", "What a department's officer does with a work order.")

_STEP = ("unknown_order", "illegal_transition", "stale_version", "key_reused")
_LEADS = (*_STEP, "not_the_lead")
_STATEMENT = (*WORDS, "unknown_statement", "statement_differs")
_RESULT = (*WORDS, "unknown_result", "result_differs", "unknown_media", "evidence_missing")

# Hands in the reason or the result of a body, and returns the fields of the step that refer to it.
HandIn = Callable[[dict[str, Any], UUID, UUID], dict[str, Any]]


def _make_statement_submitter(kind: StatementKind) -> HandIn:
    """Return a function that submits the statement in a request body and returns its id and hash."""

    def hand_in(body: dict[str, Any], order_id: UUID, command: UUID) -> dict[str, Any]:
        if "text" not in body:
            return {}
        receipt = send_command(
            commands.HandInStatement(
                command_id=command,
                statement_id=derived_id(command, "statement"),
                order_id=order_id,
                kind=kind,
                text=body["text"],
                legal_basis=body.get("legal_basis", ""),
            )
        )
        return {"statement_id": receipt.statement_id, "statement_sha256": receipt.sha256}

    return hand_in


def _submit_result(body: dict[str, Any], order_id: UUID, command: UUID) -> dict[str, Any]:
    """Store the result in a request body, and return its id and hash.

    If the body refers to an existing result instead, nothing is stored or returned.
    """
    if "result_id" in body:
        return {}
    receipt = send_command(
        commands.HandInResult(
            command_id=command,
            result_id=derived_id(command, "result"),
            order_id=order_id,
            text=body["text"],
            contact=body["contact"],
            evidence=evidence.from_own_uploads(body["evidence"]),
        )
    )
    return {"result_id": receipt.result_id, "result_sha256": receipt.sha256}


def _declare_step(
    step: str,
    message: type[commands.OrderCommand],
    body: type[Schema],
    hand_in: HandIn,
    *,
    problems: tuple[str, ...],
    example: dict[str, Any],
) -> None:
    """Declare the route of an officer's step, which first submits any statement or result in the body."""

    def view(body: dict[str, Any], order_id: UUID) -> Response:
        command = command_id(principal().subject)
        version = expected_version()
        named = hand_in(body, order_id, derived_id(command, "hand in"))
        params = {name: value for name, value in body.items() if name in message.__struct_fields__}
        params |= {**named, "command_id": command, "order_id": order_id, "expected_version": version}
        return answer(send_command(message(**params)))

    view.__name__, view.__doc__ = message.method, message.__doc__
    routes.view(
        "POST",
        f"{ORDER}/{step}",
        HANDLERS,
        public_api=True,
        body=body,
        answer=OrderReceipt,
        versioned=True,
        problems=problems,
        example=example,
    )(view)


routes.command(
    f"{ORDER}/signature",
    commands.SignOrder,
    HANDLERS,
    public_api=True,
    problems=_LEADS,
    example={"done_at": "2026-03-03T10:15:00+08:00"},
)
_declare_step(
    "return",
    commands.ReturnOrder,
    schemas.OrderReturn,
    _make_statement_submitter(StatementKind.RETURN),
    problems=(*_LEADS, *_STATEMENT, "designated", "returned_before", "unknown_department"),
    example={
        "text": "该路段路灯由供电公司维护, 不属我局职责。",
        "legal_basis": "部门职责清单第三条",
        "suggested": "GDS",
    },
)
_declare_step(
    "extension",
    commands.AskExtension,
    schemas.Extension,
    _make_statement_submitter(StatementKind.EXTENSION),
    problems=(*_LEADS, *_STATEMENT, "never_extended", "past_due", "asked_before", "too_many_days"),
    example={"days": 2, "text": "配件须从外地调运, 申请延期两个工作日。"},
)
_declare_step(
    "suspension",
    commands.AskSuspension,
    schemas.Suspension,
    _make_statement_submitter(StatementKind.SUSPENSION),
    problems=(*_LEADS, *_STATEMENT, "asked_before", "review_too_far"),
    example={"reason": "season", "review_on": "2026-03-20", "text": "沥青须在气温回升后铺设, 申请挂起。"},
)
_declare_step(
    "parts",
    commands.CompletePart,
    schemas.Completion,
    _submit_result,
    problems=(*_STEP, *_RESULT, "not_a_co_handler", "part_not_open"),
    example=RESULT,
)
_declare_step(
    "completion",
    commands.CompleteOrder,
    schemas.Completion,
    _submit_result,
    problems=(*_LEADS, *_RESULT, "parts_open", "person_absent", "conflict"),
    example=RESULT,
)
