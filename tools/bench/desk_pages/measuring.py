"""Measures the pages in a browser, and the searches and counts over HTTP, in a running cell."""

import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import closing
from functools import partial
from itertools import cycle, islice
from typing import Any

from demo.http_client import Client
from ops.cell import Cell
from ops.errors import OperatorError
from ops.ports import LOOPBACK
from ops.runtime.status import list_components
from services.registry.demo import PASSWORD
from tools.bench import cpu
from tools.bench.benchmark import summarise_latency
from tools.bench.browser.chromium import launch_browser, open_window
from tools.bench.browser.drawing import WINDOW, time_openings
from tools.bench.desk_pages.plan import (
    CLERK,
    GOAL_SEARCH_MS,
    TODO_USERS,
    Result,
    Search,
    list_openings,
    list_searches,
)
from tools.bench.generated.residents import Residents


class Measuring:
    """Times pages, searches and counts, each `rounds` times in a row. Its methods raise OperatorError."""

    def __init__(self, cell: Cell, residents: Residents, *, rounds: int) -> None:
        self._port, self._residents, self._rounds = cell.ports["gateway"], residents, rounds
        self._pids = {each.name: each.pid for each in list_components(cell) if each.pid}

    def open_pages(self, chromium: str) -> Iterator[Result]:
        """Yield the times from a click until a page's rows are drawn."""
        with launch_browser(chromium) as browser:
            for each in list_openings(self._residents):
                base = f"http://{LOOPBACK}:{self._port}"
                with open_window(browser, base, each.login, viewport=WINDOW) as page:
                    run = partial(time_openings, page, self._repeat(each.addresses), each.rows)
                    yield self._measure(each.name, run, each.goal_ms)

    def search(self) -> Iterator[Result]:
        """Yield the times in which the clerk's searches are answered."""
        with closing(self._sign_in(CLERK)) as client:
            numbers = [each["number"] for each in client.get("/api/v1/cases?order=oldest&limit=10")["items"]]
            for each in list_searches(self._residents, numbers):
                run = partial(_time_each, partial(_search, client, each), self._repeat(each.texts))
                yield self._measure(f"search for {each.name}", run, GOAL_SEARCH_MS)

    def count_todos(self) -> Iterator[Result]:
        """Yield the times in which the sidebar gets its count."""
        for login in TODO_USERS:
            with closing(self._sign_in(login)) as client:
                paths = self._repeat(["/api/v1/desks/todos?limit=0"])
                run = partial(_time_each, partial(_count, client), paths)
                yield self._measure(f"count of 待办 of {login}", run, None)

    def _repeat[T](self, items: Iterable[T]) -> Iterator[T]:
        return islice(cycle(items), self._rounds)

    def _sign_in(self, login: str) -> Client:
        client = Client(LOOPBACK, self._port)
        client.token = client.post("/api/v1/sessions", {"login": login, "password": PASSWORD})["token"]
        return client

    def _measure(self, name: str, run: Callable[[], list[float]], goal_ms: int | None) -> Result:
        """Call `run`, which returns the seconds of each round; add the cell's CPU time per round."""
        before = self._read_cpu_s()
        spent = run()
        cpu_ms = (self._read_cpu_s() - before) * 1000 / len(spent)
        return Result(summarise_latency(name, spent), cpu_ms, goal_ms)

    def _read_cpu_s(self) -> float:
        spent = cpu.measure_seconds(self._pids)
        return sum(spent[name] for name in self._pids)


def _time_each(send: Callable[[str], None], texts: Iterable[str]) -> list[float]:
    spent = []
    for text in texts:
        began = time.perf_counter()
        send(text)
        spent.append(time.perf_counter() - began)
    return spent


def _search(client: Client, search: Search, text: str) -> None:
    found = _require_complete(client.post("/api/v1/search", {"q": text}))
    if search.group is not None and not found[search.group]:
        raise OperatorError(f"The search for {search.name} has found no {search.group}: {text}")


def _count(client: Client, path: str) -> None:
    _require_complete(client.get(path))


def _require_complete(answer: dict[str, Any]) -> dict[str, Any]:
    """Return an answer, unless it lacks the part of some service. Raises: OperatorError."""
    if answer["missing"]:
        raise OperatorError(f"No answer from {', '.join(answer['missing'])}.")
    return answer
