"""Bulk requests: the same step for many cases, with a command for each."""

from functools import partial
from typing import Any
from uuid import UUID

from flask import Response

from chassis.context import Context
from chassis.rpc_client import NoAnswer, RemoteRefusal, ServiceUnavailable
from contracts.intake.commands.cases import CaseCommand
from contracts.intake.views.cases import CaseReceipt
from contracts.vocabulary import Role
from gateway.answers import BulkDone, BulkOutcome
from gateway.app_services import TIMEOUT_S, Rpc, app_services, context, principal
from gateway.auth.access import only
from gateway.http.errors import build_refusal_document
from gateway.http.headers import command_id, derived_id
from gateway.http.responses import answer
from gateway.routing.routes import Routes
from gateway.schemas.bulk import COMMANDS, Bulk

routes = Routes("bulk", "One action on many cases at once.")

_OK = 200
_Outcome = CaseReceipt | RemoteRefusal | ServiceUnavailable | NoAnswer


@routes.view(
    "POST",
    "/cases/bulk",
    only(Role.DISPATCHER, Role.ARCHIVIST),
    body=Bulk,
    answer=BulkDone,
    example={
        "step": "classify",
        "items": [
            {
                "case_id": "6a0f4c1e-1f57-5a3d-9a67-2f8e1b0c7d42",
                "category": "0202",
                "lead": None,
                "co_handlers": [],
                "expected_version": 1,
            }
        ],
    },
)
def bulk(body: dict[str, Any]) -> Response:
    """Classify, refuse, merge, ask about or archive up to a hundred cases, in no particular order.

    The answer is 200 with a status and a receipt or a problem for each case. If one of them is `unavailable`
    or `unknown_outcome`, send the same request again: no step is carried out twice.
    """
    key = command_id(principal().subject)
    message = COMMANDS[body["step"]]
    commands = [
        message(command_id=derived_id(key, f"item {index}"), **item)
        for index, item in enumerate(body["items"])
    ]
    carry_out = partial(_try_command, app_services().rpc, context())
    outcomes = app_services().thread_pool.map(carry_out, commands)
    items = [_to_outcome(command.case_id, each) for command, each in zip(commands, outcomes, strict=True)]
    return answer(BulkDone(items=tuple(items)))


def _try_command(rpc: Rpc, request_context: Context, command: CaseCommand) -> _Outcome:
    try:
        return rpc.call(command, context=request_context, timeout_s=TIMEOUT_S)
    except (RemoteRefusal, ServiceUnavailable, NoAnswer) as error:
        return error


def _to_outcome(case_id: UUID, outcome: _Outcome) -> BulkOutcome:
    if isinstance(outcome, CaseReceipt):
        return BulkOutcome(case_id=case_id, status=_OK, receipt=outcome)
    problem = build_refusal_document(outcome)
    return BulkOutcome(case_id=case_id, status=problem.status, problem=problem)
