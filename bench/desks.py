"""`./qiaotou bench --desks`: measures every desk's list over HTTP and in a browser, with years of cases.

No time limit of the generated cases expires during the measurement, so no reminder is sent and no order is
offered again.
"""

import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from datetime import UTC, datetime
from functools import partial
from itertools import islice
from random import Random
from typing import Any

import msgspec
import sqlalchemy as sa

from bench.generated.messages import item_of, messages_of
from bench.generated.orders import OrderRecords, order_records_of
from bench.generated.reports import Reports
from bench.generated.timelines import CaseRecords, case_records_of
from bench.lists.search import Latency, latency
from bench.memory import ExportFigures
from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import the_system
from chassis.working_calendar import Calendar
from demo.http_client import Client
from ops.cell import Cell
from ops.ports import LOOPBACK
from ops.runtime.display import Display
from ops.runtime.status import components
from ops.servers.servers import Servers
from services.dispatch.deadline.repository import Ledger
from services.dispatch.work_order.repository import Cases, EventCounts, Orders, Results
from services.governance.meeting.repository import Items
from services.intake.case.repository import CaseStore, Seals, Timeline, WaitStore
from services.intake.triage.training_program import learn_all
from services.notify.message.repository import Outgoing
from services.registry.demo import PASSWORD
from services.registry.places import reference_data

CASES, REQUESTS, GOAL_MS = 100_000, 100, 300.0
_BATCH = 1000
_TABLE = "/api/v1/cases/table"
# Sorting out the tables of a hundred thousand cases takes minutes on a busy machine.
_TIMEOUT_S = 3600.0
_INTAKE = "cases, case_words, case_timeline, case_wait, case_seal, case_salt, archive_head, current_case"
_NOTIFY, _GOVERNANCE = "message, case_circle", "agenda_item"
_DISPATCH = "work_order, work_order_part, work_order_case, work_order_result, work_order_told, deadline"

# The figures have a benchmark of their own, and would be counted in the background for minutes.
_COUNTED = sa.text("UPDATE figure_cursor SET below = CAST(CAST(pg_current_xact_id() AS text) AS bigint)")
# What the people of each desk ask for while they work.
LISTS = {
    "dispatcher": (
        "/desks",
        "/desks/triage",
        "/desks/triage?order=due&limit=100",
        "/desks/approvals",
        "/conference/agenda",
        "/cases",
    ),
    "officer-cgj": ("/desks", "/department/orders?state=offered", "/department/orders?order=due"),
    "worker-c02-g03": ("/desks", "/desks/checks", "/messages"),
    "clerk-c01": ("/desks", "/desks/visits"),
    "archivist": ("/desks", "/desks/archive"),
}
_SEARCHES = ("路灯", "乱停车", "工地噪音", "桥头街的井盖坏了")
# Views of the table of cases; words are searched in the browser too.
VIEWS: dict[str, tuple[dict[str, Any], ...]] = {
    "dispatcher": (
        {},
        *({"sort": column} for column in ("due", "department", "place", "category", "step")),
        {"due": "late", "sort": "due"},
        {"community": "c01", "sort": "category"},
        *({"q": words, "related": True} for words in _SEARCHES),
        {"offset": 5_000},
    ),
    "officer-cgj": ({}, {"q": "路灯不亮", "related": True}),
    "clerk-c01": ({}, {"q": "路灯不亮", "related": True}),
}
_EXPORTING = ("gateway", "intake", "dispatch")


class DeskFigures(msgspec.Struct, frozen=True, kw_only=True):
    """The latency of each list, by user. `latencies` are measured over HTTP, and `waits` in a browser."""

    cases: int
    orders: int
    load_seconds: float
    latencies: tuple[Latency, ...]
    worst_p95_ms: float
    waits: tuple[Latency, ...]
    export: ExportFigures


def measure(cell: Cell, display: Display, *, cases: int) -> DeskFigures:
    """Fill a running cell, ask for every list one request after another, and open every desk in a browser."""
    # Only `./qiaotou bench --desks` installs what drives a browser.
    from bench import browser  # noqa: PLC0415
    from bench.export import measure_export  # noqa: PLC0415

    chromium = browser.find_chromium()
    databases, began = Servers(cell).databases, time.monotonic()
    with display.stage(f"{cases:,} cases are written"):
        orders = fill(databases.url, cases, until=datetime.now(UTC))
    loaded = time.monotonic() - began
    with (
        display.stage("every list was asked for"),
        closing(Client(LOOPBACK, cell.ports["gateway"])) as client,
    ):
        found = tuple(
            latency(f"{login} {path}", _time_requests(partial(client.get, f"/api/v1{path}", token=token)))
            for login, paths in LISTS.items()
            for token in [_sign_in(client, login)]
            for path in paths
        )
        found += tuple(
            latency(f"{login} table {view}", _time_requests(partial(client.post, _TABLE, view, token=token)))
            for login, views in VIEWS.items()
            for token in [_sign_in(client, login)]
            for view in views
        )
        middle = client.post(_TABLE, {"offset": cases // 2, "limit": 1}, token=_sign_in(client, "dispatcher"))
    base = f"http://{LOOPBACK}:{cell.ports['gateway']}"
    with display.stage("every desk was opened in a browser"):
        waits = browser.measure(chromium, base)
    with display.stage("half of the cases were exported"):
        pids = {
            each.name: each.pid for each in components(cell) if each.pid and each.name.startswith(_EXPORTING)
        }
        export = measure_export(chromium, base, since=middle["items"][0]["reported_at"][:10], pids=pids)
    return DeskFigures(
        cases=cases,
        orders=orders,
        load_seconds=round(loaded, 1),
        latencies=found,
        worst_p95_ms=max(each.p95_ms for each in found),
        waits=waits,
        export=export,
    )


def fill(url_of: Callable[[str], str], number: int, *, until: datetime) -> int:
    """Write a district's cases up to a time, in batches; return how many of them have a work order.

    `url_of` returns the URL of a service's database.
    """
    data, random, orders = reference_data.read(), Random(number), 0
    limits = {each.code: str(each.limit) for each in data.categories}
    calendar = Calendar.of(data.years)
    reports = iter(Reports(number, data, until=until))
    with (
        _empty_database(url_of("intake"), "intake", _INTAKE) as intake,
        _empty_database(url_of("dispatch"), "dispatch", _DISPATCH) as dispatch,
        _empty_database(url_of("notify"), "notify", _NOTIFY) as notify,
        _empty_database(url_of("governance"), "governance", _GOVERNANCE) as governance,
    ):
        while batch := list(islice(reports, _BATCH)):
            lives = [case_records_of(case, calendar, random, now=until) for case in batch]
            cases = [life.case for life in lives]
            tasks = [order_records_of(case, limits[case.category], random) for case in cases if case.category]
            handled = [task for task in tasks if task is not None]
            _save_in_transaction(intake, lives, _save_case)
            _save_in_transaction(dispatch, handled, _save_order)
            _save_in_transaction(notify, lives, _save_messages)
            _save_in_transaction(governance, lives, _save_agenda_item)
            orders += len(handled)
        _save_in_transaction(intake, [_COUNTED], lambda statement, uow: uow.connection.execute(statement))
        learn_all(intake)
    return orders


@contextmanager
def _empty_database(url: str, service: str, tables: str) -> Iterator[Database]:
    """Yield a service's database without cases; update PostgreSQL's statistics afterwards."""
    database = Database(url, source=service, timeout_s=_TIMEOUT_S)
    with closing(database), database.autocommitting() as connection:
        connection.execute(sa.text(f"TRUNCATE {tables} CASCADE"))
        yield database
        connection.execute(sa.text(f"VACUUM (ANALYZE) {tables}"))


def _save_in_transaction(
    database: Database, records: list[Any], save: Callable[[Any, UnitOfWork], object]
) -> None:
    with database.writing(Context(principal=the_system(), correlation_id="bench")) as uow:
        for record in records:
            save(record, uow)


def _save_case(life: CaseRecords, uow: UnitOfWork) -> None:
    uow.store(CaseStore).put(life.case.case_id, life.case)
    for entry in life.entries:
        uow.store(Timeline).append(entry)
    if life.wait is not None:
        uow.store(WaitStore).put(life.case.case_id, life.wait)
    if life.seal is not None:
        uow.store(Seals).append(life.seal)


def _save_messages(life: CaseRecords, uow: UnitOfWork) -> None:
    for message in messages_of(life):
        uow.store(Outgoing).append(message)


def _save_agenda_item(life: CaseRecords, uow: UnitOfWork) -> None:
    if item := item_of(life):
        uow.store(Items).put(item.id, item)


def _save_order(task: OrderRecords, uow: UnitOfWork) -> None:
    uow.store(Orders).put(task.order.id, task.order)
    uow.store(Cases).put(task.memory.case_id, task.memory)
    uow.store(EventCounts).put(task.memory.case_id, task.order.emitted)
    uow.store(Ledger).append(task.deadline)
    if task.result is not None:
        uow.store(Results).put(task.result.id, task.result)


def _sign_in(client: Client, login: str) -> str:
    return str(client.post("/api/v1/sessions", {"login": login, "password": PASSWORD})["token"])


def _time_requests(request: Callable[[], object]) -> list[float]:
    spent = []
    for _ in range(REQUESTS):
        began = time.perf_counter()
        request()
        spent.append(time.perf_counter() - began)
    return spent
