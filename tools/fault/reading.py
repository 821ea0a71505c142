"""Reads the final state of a cell from its public HTTP API, as a dispatcher.

Orders and seals come from lists; the text and timeline of each case are read one by one, in parallel.
"""

import http.client
import threading
import time
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from typing import Any
from urllib.parse import urlencode, urlsplit

import msgspec

from tools.fault.final_state import TAIL_LENGTH, FinalCase, FinalLeaf, FinalOrder, FinalState, Line

CONNECTIONS = 16
RETRY_FOR_S = 120.0
_TIMEOUT_S, _PAUSE_S = 30.0, 0.5
_PAGE, _LEAVES = 100, 1000
_RETRIED = frozenset({429, 502, 503, 504})
# How often a case is read at most if it changes meanwhile.
_READINGS = 5

OnProgress = Callable[[int, int], None]


class _CaseListItem(msgspec.Struct, frozen=True):
    case_id: str


class _CasePage(msgspec.Struct, frozen=True):
    items: tuple[_CaseListItem, ...]
    next_cursor: str | None


class _Case(msgspec.Struct, frozen=True):
    """The fields of the API's case view that the checks need."""

    case_id: str
    number: str
    state: str
    version: int
    text: str
    seal: str | None = None


class _Timeline(msgspec.Struct, frozen=True):
    entries: tuple[Line, ...]


class _OrderPage(msgspec.Struct, frozen=True):
    items: tuple[FinalOrder, ...]
    next_cursor: str | None


class _LeafPage(msgspec.Struct, frozen=True):
    items: tuple[FinalLeaf, ...]
    next_index: int | None


# Created before any thread needs one: msgspec crashes if several threads decode a type for the first time.
_DECODERS: dict[type, msgspec.json.Decoder[Any]] = {
    kind: msgspec.json.Decoder(kind) for kind in (_Case, _CasePage, _LeafPage, _OrderPage, _Timeline)
}


class UnreadableError(RuntimeError):
    """The final state cannot be read, so the run cannot be checked."""


class Api:
    """A client for several threads, each with its own connection.

    A request that is answered 429, 502, 503 or 504, or not at all, is repeated for up to `retry_for_s`.
    """

    def __init__(self, base: str, token: str, *, retry_for_s: float) -> None:
        address = urlsplit(base)
        self._host, self._port = address.hostname or "", address.port
        self._headers = {"Accept": "application/json", "Authorization": f"Bearer {token}"}
        self._retry_for_s = retry_for_s
        self._own = threading.local()
        self._all: list[http.client.HTTPConnection] = []

    def get[T](self, path: str, kind: type[T], **query: str | int) -> T | None:
        """Return the resource at a path, None if there is none. Raises: UnreadableError."""
        whole = f"/api/v1{path}?{urlencode(query)}" if query else f"/api/v1{path}"
        until = time.monotonic() + self._retry_for_s
        while True:
            try:
                status, content = self._get_once(whole)
            except (http.client.HTTPException, OSError) as error:
                status, content = 0, type(error).__name__.encode()
            if status == http.HTTPStatus.OK:
                decoder: msgspec.json.Decoder[T] = _DECODERS[kind]
                return decoder.decode(content)
            if status == http.HTTPStatus.NOT_FOUND:
                return None
            if (status and status not in _RETRIED) or time.monotonic() > until:
                raise UnreadableError(f"{path}: {status} {content[:200]!r}")
            time.sleep(_PAUSE_S)

    def close(self) -> None:
        """Close every connection; no request may be running."""
        for connection in self._all:
            connection.close()

    def _get_once(self, path: str) -> tuple[int, bytes]:
        connection: http.client.HTTPConnection | None = getattr(self._own, "connection", None)
        if connection is None:
            connection = http.client.HTTPConnection(self._host, self._port, timeout=_TIMEOUT_S)
            self._own.connection = connection
            self._all.append(connection)
        try:
            connection.request("GET", path, headers=self._headers)
            response = connection.getresponse()
            return response.status, response.read()
        except http.client.HTTPException, OSError:
            connection.close()
            raise


def read(
    base: str,
    token: str,
    *,
    named: Iterable[str] = (),
    connections: int = CONNECTIONS,
    retry_for_s: float = RETRY_FOR_S,
    on_progress: OnProgress = lambda _done, _total: None,
) -> FinalState:
    """Read every case, order and seal from the API.

    `named` are case ids from responses; these cases are read even if no list shows them. `on_progress(done,
    total)` is called after each case. Raises: UnreadableError.
    """
    with closing(Api(base, token, retry_for_s=retry_for_s)) as api:
        listed = dict.fromkeys(_list_case_ids(api))
        wanted = [*listed, *dict.fromkeys(each for each in named if each not in listed)]
        cases: list[FinalCase] = []
        with ThreadPoolExecutor(connections, thread_name_prefix="reading") as pool:
            found = pool.map(lambda case_id: _read_case(api, case_id, listed=case_id in listed), wanted)
            for done, case in enumerate(found, start=1):
                on_progress(done, len(wanted))
                if case is not None:
                    cases.append(case)
        return FinalState(tuple(cases), tuple(_read_orders(api)), tuple(_read_log_leaves(api)))


def _list_case_ids(api: Api) -> Iterator[str]:
    cursor: str | None = ""
    while cursor is not None:
        position = {"cursor": cursor} if cursor else {}
        page = _require_page(api.get("/cases", _CasePage, order="oldest", limit=_PAGE, **position))
        yield from (each.case_id for each in page.items)
        cursor = page.next_cursor


def _read_case(api: Api, case_id: str, *, listed: bool, readings: int = _READINGS) -> FinalCase | None:
    """Read a case and its timeline; None if it does not exist.

    If the case changes between the two requests, they are repeated, up to `readings` times in all.
    """
    case = api.get(f"/cases/{case_id}", _Case)
    timeline = api.get(f"/cases/{case_id}/timeline", _Timeline)
    if case is None or timeline is None:
        return None
    if case.version != len(timeline.entries) and readings > 1:
        return _read_case(api, case_id, listed=listed, readings=readings - 1)
    return FinalCase(
        case_id=case.case_id,
        number=case.number,
        state=case.state,
        version=case.version,
        tail=case.text[-TAIL_LENGTH:],
        seal=case.seal,
        life=timeline.entries,
        listed=listed,
    )


def _read_orders(api: Api) -> Iterator[FinalOrder]:
    cursor: str | None = ""
    while cursor is not None:
        position = {"cursor": cursor} if cursor else {}
        page = _require_page(api.get("/orders", _OrderPage, order="oldest", limit=_PAGE, **position))
        yield from (each for each in page.items if not each.sandbox)
        cursor = page.next_cursor


def _read_log_leaves(api: Api) -> Iterator[FinalLeaf]:
    since: int | None = 0
    while since is not None:
        page = _require_page(api.get("/archive/log/leaves", _LeafPage, since=since, limit=_LEAVES))
        yield from page.items
        since = page.next_index


def _require_page[T](page: T | None) -> T:
    if page is None:
        raise UnreadableError("a list does not exist")
    return page
