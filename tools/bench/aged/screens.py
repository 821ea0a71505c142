"""Sends what the screens ask for: each GET that needs no parameter, and the desks' views and searches."""

import json
from collections.abc import Iterator
from contextlib import closing
from datetime import date, timedelta
from functools import partial
from http import HTTPStatus
from typing import Any

from demo.http_client import Client
from gateway.openapi import describe_all_routes
from ops.cell import Cell
from ops.ports import LOOPBACK
from services.registry.demo import PASSWORD
from tools.bench.aged.timing import Timing, time_work
from tools.bench.lists.desks import DESKS, ListRequest, list_requests

API = "/api/v1"
_LOGINS = (*DESKS, "resident")
# What is slower is sent again, since the machine may have been busy.
_REPEAT_ABOVE_S = 0.2


def measure(cell: Cell, *, today: date) -> list[Timing]:
    """Time each request for each user who may send it."""
    with closing(Client(LOOPBACK, cell.ports["gateway"])) as client:
        tokens = {login: sign_in(client, login) for login in _LOGINS}
        requests = (*_list_plain_requests(today), *list_requests(()))
        return [timing for each in requests for timing in _time_request(client, each, tokens[each.login])]


def sign_in(client: Client, login: str) -> str:
    """Return a token of one of the demo's users."""
    return str(client.post(f"{API}/sessions", {"login": login, "password": PASSWORD})["token"])


def _list_plain_requests(today: date) -> Iterator[ListRequest]:
    for path, item in describe_all_routes()["paths"].items():
        if path.startswith(API) and "{" not in path and _is_plain(item.get("get")):
            logins = _LOGINS if item["get"]["security"] else _LOGINS[:1]
            yield from (ListRequest(login=login, path=path.removeprefix(API)) for login in logins)
    year = f"since={today - timedelta(days=364)}&until={today}"
    for page in ("", "/ranking", "/grids", "/procedures", "/bulletin", "/workload"):
        yield ListRequest(login="inspector", path=f"/figures{page}?{year}")


def _is_plain(operation: dict[str, Any] | None) -> bool:
    """Return whether an operation needs no parameter, and answers with JSON."""
    if operation is None or any(each.get("required") for each in operation.get("parameters", ())):
        return False
    return "application/json" in operation["responses"].get("200", {}).get("content", {})


def _time_request(client: Client, request: ListRequest, token: str) -> Iterator[Timing]:
    """Yield the time of a request, unless it is not for this user."""
    name, path = f"{request.login} {request.path} {request.body or ''}".strip(), API + request.path
    send = partial(client.post, path, json.loads(request.body)) if request.body else partial(client.get, path)
    client.status = 0
    timing = time_work(name, partial(send, token=token))
    if HTTPStatus.BAD_REQUEST <= client.status < HTTPStatus.INTERNAL_SERVER_ERROR:
        return
    if timing.seconds > _REPEAT_ABOVE_S and not timing.error:
        timing = min(timing, time_work(name, partial(send, token=token)), key=lambda each: each.seconds)
    yield timing
