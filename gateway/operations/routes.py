"""The routes of the operations page and of the runbook."""

from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any

import msgspec
from flask import Response

from chassis.context import Context
from chassis.refusal import NotFound
from chassis.rpc_client import NoAnswer, RemoteRefusal, ServiceUnavailable
from contracts.parked import ListParked, ReplayParked, ReplayReceipt, to
from contracts.streams import STREAMS
from gateway.app_services import Rpc, app_services, context, principal, send_command
from gateway.auth.access import OPERATOR, PUBLIC
from gateway.http.headers import command_id
from gateway.http.responses import answer
from gateway.operations.answers import Operations, ParkedView, ParkedViews
from gateway.operations.graphs import Graphs, GraphsQuery, read_graphs
from gateway.operations.probes import parse_targets
from gateway.operations.traces import CaseMessages, Tracer
from gateway.operations.watch import fetch_state
from gateway.operations.words import explain_reason
from gateway.routing.routes import Routes
from gateway.schemas.derived import body_of, query_of
from gateway.settings import GatewaySettings

routes = Routes("operations", "System health, for operators.")

RUNBOOK = Path(__file__).parents[2] / "docs" / "runbook"
_MARKDOWN = "text/markdown"
_TIMEOUT_S = 3.0
_FIRST = "gateway"
_EVERYWHERE = "0.0.0.0"  # noqa: S104 - an address that is compared


@routes.view("GET", "/operations", OPERATOR, public_api=True, answer=Operations, problems=("unavailable",))
def operations() -> Response:
    """Return the system's current problems with advice, and the state of each of its parts.

    The data is at most half a minute old. It is unavailable while the database is down, because sessions
    cannot be checked.
    """
    found = _fetch_cell_state(app_services().settings)
    names = {**(app_services().names.get() or {}), **found.names}
    codes = {each.code for each in found.departments} | found.names.keys()
    return answer(
        msgspec.structs.replace(found, names={code: names[code] for code in codes if code in names})
    )


@routes.view("GET", "/operations/graphs", OPERATOR, query=query_of(GraphsQuery), answer=Graphs)
def operations_graphs(query: dict[str, Any]) -> Response:
    """Return an hour, a day or a week of the system's graphs, from Prometheus.

    Without Prometheus there are none, and `state` says why. Rates are estimates, not official figures.
    """
    services = app_services()
    return answer(read_graphs(services.settings, GraphsQuery(**query), names=services.names.get() or {}))


@routes.view("GET", "/operations/parked", OPERATOR, answer=ParkedViews)
def parked_messages() -> Response:
    """Return the messages that services could not handle, each with the reason."""
    ask = partial(_list_parked, app_services().rpc, context(_TIMEOUT_S))
    found = dict(zip(STREAMS, app_services().thread_pool.map(ask, list(STREAMS)), strict=True))
    items = [each for parked in found.values() for each in parked or ()]
    return answer(
        ParkedViews(
            items=tuple(sorted(items, key=lambda each: each.parked_at)),
            silent=tuple(service for service, parked in found.items() if parked is None),
        )
    )


@routes.view(
    "POST",
    "/operations/parked/<service>/<key>/replay",
    OPERATOR,
    body=body_of(ReplayParked, without={"command_id", "key"}),
    answer=ReplayReceipt,
    problems=("not_found", "illegal_transition", "key_reused"),
    example={"because": "已修复工单程序"},
)
def replay_parked(body: dict[str, Any], service: str, key: str) -> Response:
    """Replay a parked message once its cause is fixed. The caller and the reason are recorded.

    It takes some seconds; if it fails again, the message is parked again.
    """
    if service not in STREAMS:
        raise NotFound
    command = to(service, ReplayParked)(command_id=command_id(principal().subject), key=key, **body)
    return answer(send_command(command))


@routes.view(
    "GET", "/operations/cases/<number>/messages", OPERATOR, answer=CaseMessages, problems=("not_found",)
)
def case_messages(number: str) -> Response:
    """Trace a case through services and queues: each message, its time, and the number of attempts.

    The contents of the messages are left out. They are deleted a day after every service has handled them.
    """
    services = app_services()
    return answer(Tracer(services.rpc, services.thread_pool, context(_TIMEOUT_S)).trace(number))


@routes.view("GET", "/operations/runbook/<page>", PUBLIC, binary=(_MARKDOWN,), problems=("not_found",))
def runbook(page: str) -> Response:
    """Return a page of the runbook. It needs no session, so it works while sign-in is down."""
    pages = {each.stem: each for each in RUNBOOK.glob("*.md")}
    if page not in pages:
        raise NotFound
    return Response(pages[page].read_bytes(), content_type=f"{_MARKDOWN}; charset=utf-8")


def _list_parked(rpc: Rpc, request_context: Context, service: str) -> list[ParkedView] | None:
    """Return a service's parked messages, or None if it does not answer."""
    try:
        found = rpc.query(to(service, ListParked)(), context=request_context, timeout_s=_TIMEOUT_S)
    except RemoteRefusal, ServiceUnavailable, NoAnswer:
        return None
    return [
        ParkedView(**msgspec.structs.asdict(each), service=service, title=explain_reason(each.reason))
        for each in found.items
    ]


def _fetch_cell_state(settings: GatewaySettings) -> Operations:
    """Fetch the cell's state from the first gateway's master, falling back to this gateway's.

    The first gateway sends the alert e-mails, and the page should not depend on which gateway serves it.
    Raises: ServiceUnavailable just after startup.
    """
    host = "127.0.0.1" if settings.metrics_host == _EVERYWHERE else settings.metrics_host
    known = {each.process: (each.host, each.port) for each in parse_targets(settings.observed)}
    own = (host, settings.metrics_port)
    if settings.process and known.get(_FIRST, own) != own:
        with suppress(ServiceUnavailable):
            return fetch_state(*known[_FIRST], timeout_s=_TIMEOUT_S)
    return fetch_state(*own, timeout_s=_TIMEOUT_S)
